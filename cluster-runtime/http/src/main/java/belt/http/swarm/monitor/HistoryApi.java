package belt.http.swarm.monitor;

import belt.core.Words;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.model.Deployment;
import belt.model.Edit;
import belt.model.PastChange;
import belt.model.state.StackReleases;
import belt.spec.ApiError;
import belt.spec.json.ClusterSpecJson;
import belt.spec.json.EchoMarkers;
import belt.spec.json.JsonWriter;
import belt.spec.json.NetworkSpecJson;
import belt.spec.json.NodeSpecJson;
import belt.spec.json.ServiceSpecJson;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// `GET /belt/v1/history`: the latest changes that somebody asked for, the oldest first. Specs have the form in which
/// they are sent to change the object.
public final class HistoryApi {
    private final LeaderGate gate;

    public HistoryApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(
                Permission.READ,
                "GET",
                "/belt/v1/history",
                gate.onLeader((exchange, _, leading) -> list(exchange, leading)));
        router.on(
                Permission.DEPLOY,
                "POST",
                "/belt/v1/history/failures",
                gate.onLeader((exchange, _, leading) -> recordFailure(exchange, leading)));
    }

    /// For failures that only the client sees, such as that of a build.
    private static void recordFailure(Exchange exchange, LocalNode.Standing.Leading leading)
            throws IOException {
        if (Optional.ofNullable(exchange.header(Deployment.HEADER))
                .flatMap(Deployment::find)
                .isEmpty()) {
            throw ApiError.badRequest(
                    "the header " + Deployment.HEADER + " must name a deployment");
        }
        leading.control().recordFailure();
        exchange.empty(200);
    }

    private static void list(Exchange exchange, LocalNode.Standing.Leading leading)
            throws IOException {
        List<PastChange> changes = leading.store().read(view -> List.copyOf(view.history()));
        Set<String> unfinished =
                leading
                        .store()
                        .read(view -> List.copyOf(view.resources(StackReleases.KIND)))
                        .stream()
                        .map(StackReleases.KIND::decode)
                        .filter(StackReleases::isUnfinished)
                        .map(StackReleases::deployment)
                        .collect(Collectors.toSet());
        exchange.longJson(
                200,
                json ->
                        json.array(
                                changes, (w, each) -> w.object(o -> write(o, each, unfinished))));
    }

    /// @param unfinished the ids of the deployments that have not executed all their steps
    private static void write(JsonWriter o, PastChange change, Set<String> unfinished) {
        o.number("Number", change.number());
        o.time("At", change.at());
        o.text("Author", change.author());
        o.text("Command", change.command());
        Optional.ofNullable(change.deployment())
                .ifPresent(deployment -> {
                    o.text("Deployment", deployment.text());
                    if (!deployment.revision().commit().isEmpty()) {
                        o.text("Commit", deployment.revision().commit());
                        o.text("Tree", Words.lower(deployment.revision().tree()));
                    }
                    if (unfinished.contains(deployment.id())) {
                        o.flag("Unfinished", true);
                    }
                });
        switch (change.edit()) {
            case Edit.OfService(var id, var before, var after) -> {
                String name = after != null ? after.name() : before == null ? "" : before.name();
                object(o, "service", id.value(), name);
                spec(o, "Before", before, (w, spec) -> ServiceSpecJson.members(w, spec, after));
                spec(o, "After", after, ServiceSpecJson::members);
            }
            case Edit.OfNode(var id, var hostname, var before, var after) -> {
                object(o, "node", id.value(), hostname);
                spec(o, "Before", before, NodeSpecJson::members);
                spec(o, "After", after, NodeSpecJson::members);
            }
            case Edit.OfNetwork(var id, var before, var after) -> {
                String name = after != null ? after.name() : before == null ? "" : before.name();
                object(o, "network", id, name);
                spec(o, "Before", before, NetworkSpecJson::members);
                spec(o, "After", after, NetworkSpecJson::members);
            }
            case Edit.OfFile(var kind, var id, var name, var before, var after) -> {
                object(o, kind.toString(), id, name);
                spec(o, "Before", before, (w, labels) -> file(w, name, labels, after));
                spec(o, "After", after, (w, labels) -> file(w, name, labels, after));
            }
            case Edit.OfCluster(var before, var after) -> {
                object(o, "cluster", "", after.name());
                spec(o, "Before", before, ClusterSpecJson::members);
                spec(o, "After", after, ClusterSpecJson::members);
            }
            case Edit.OfLarge(var kind, var name) -> object(o, kind, "", name);
        }
    }

    private static void object(JsonWriter o, String kind, String id, String name) {
        o.text("Kind", kind);
        o.textIfAny("ID", id);
        o.text("Name", name);
    }

    private interface SpecWriter<T> {
        void write(JsonWriter out, T spec);
    }

    private static <T> void spec(
            JsonWriter o, String name, @Nullable T spec, SpecWriter<T> writer) {
        if (spec != null) {
            Consumer<JsonWriter> members = w -> writer.write(w, spec);
            o.object(name, members);
        }
    }

    private static void file(
            JsonWriter o, String name, Edit.Labels labels, Edit.@Nullable Labels after) {
        o.text("Name", name);
        o.texts(
                "Labels",
                after == null
                        ? labels.values()
                        : EchoMarkers.mark(labels.values(), after.values()));
    }
}

package belt.client;

import belt.core.json.JsonObject;
import belt.model.AccessEvent;
import belt.model.Deployment;
import belt.model.Edit;
import belt.model.FileKind;
import belt.model.NodeId;
import belt.model.Revision;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.spec.json.EchoMarkers;
import belt.spec.json.SpecCodec;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A change of the cluster that somebody asked for.
///
/// @param number rises by one with each of them
/// @param author who asked for it
/// @param command the command line, or the request
/// @param kind of the object: `service`, `node`, `network`, `secret`, `config`, `cluster`
/// @param id of the object; empty if it is not kept
/// @param name of the object
/// @param edit the specs before and after; {@link Edit.OfLarge} also for a kind that this version does not know
/// @param document the API's whole object
public record HistoryEntry(
        long number,
        Instant at,
        String author,
        String command,
        String kind,
        String id,
        String name,
        Edit edit,
        JsonObject document) {
    static HistoryEntry of(JsonObject entry) {
        return new HistoryEntry(
                entry.number("Number"),
                Instant.parse(entry.text("At")),
                entry.text("Author"),
                entry.text("Command"),
                entry.text("Kind"),
                entry.text("ID"),
                entry.text("Name"),
                edit(entry),
                entry);
    }

    private static Edit edit(JsonObject entry) {
        String kind = entry.text("Kind");
        String id = entry.text("ID");
        String name = entry.text("Name");
        if (!entry.has("Before") && !entry.has("After")) {
            return new Edit.OfLarge(kind, name);
        }
        return switch (kind) {
            case "service" ->
                    new Edit.OfService(
                            new ServiceId(id),
                            spec(SpecCodec.SERVICE, entry, "Before"),
                            spec(SpecCodec.SERVICE, entry, "After"));
            case "node" ->
                    new Edit.OfNode(
                            new NodeId(id),
                            name,
                            spec(SpecCodec.NODE, entry, "Before"),
                            spec(SpecCodec.NODE, entry, "After"));
            case "network" ->
                    new Edit.OfNetwork(
                            id,
                            spec(SpecCodec.NETWORK, entry, "Before"),
                            spec(SpecCodec.NETWORK, entry, "After"));
            case "secret", "config" ->
                    new Edit.OfFile(
                            kind.equals("secret") ? FileKind.SECRET : FileKind.CONFIG,
                            id,
                            name,
                            labels(entry, "Before"),
                            labels(entry, "After"));
            case "cluster" ->
                    new Edit.OfCluster(
                            Specs.decode(SpecCodec.CLUSTER, entry.object("Before")),
                            Specs.decode(SpecCodec.CLUSTER, entry.object("After")));
            default -> new Edit.OfLarge(kind, name);
        };
    }

    private static <T> @Nullable T spec(SpecCodec<T> codec, JsonObject entry, String member) {
        return entry.has(member) ? Specs.decode(codec, entry.object(member)) : null;
    }

    private static Edit.@Nullable Labels labels(JsonObject entry, String member) {
        return entry.has(member)
                ? new Edit.Labels(EchoMarkers.unmark(entry.textMap(member, "Labels")))
                : null;
    }

    public Optional<AccessEvent> accessEvent() {
        return AccessEvent.find(kind);
    }

    /// Whether it switches a project's maintenance page on or off.
    public boolean isMaintenance() {
        return kind.equals(Edit.MAINTENANCE_ON) || kind.equals(Edit.MAINTENANCE_OFF);
    }

    /// Whether it only marks its deployment as failed.
    public boolean isFailure() {
        return kind.equals(Deployment.FAILURE);
    }

    /// Whether its deployment is the latest of its stack, and has not succeeded.
    public boolean isUnfinished() {
        return document.flag("Unfinished");
    }

    public boolean isCreation() {
        return !document.has("Before") && document.has("After");
    }

    public boolean isRemoval() {
        return document.has("Before") && !document.has("After");
    }

    /// Older managers also recorded requests that changed nothing.
    public boolean isUnchanged() {
        return document.has("Before")
                && Objects.equals(document.find("Before"), document.find("After"));
    }

    /// Whether a service still has the spec that this change stored, including members that this version does not know.
    /// The replicas of an autoscaled service are ignored.
    public boolean isCurrent(ServiceSummary service) {
        if (!(edit instanceof Edit.OfService(_, _, ServiceSpec after)) || after == null) {
            return false;
        }
        return document.object("After")
                .equals(
                        Specs.update(
                                SpecCodec.SERVICE,
                                service.storedSpec(),
                                now ->
                                        now.replicas() > 0 && now.autoscale().isPresent()
                                                ? now.withReplicas(after.replicas())
                                                : now));
    }

    /// The specs as the API sent them, under `before` and `after`, for structured output.
    public Map<String, Object> specsAsData() {
        var data = new LinkedHashMap<String, Object>();
        for (String member : List.of("Before", "After")) {
            if (document.has(member)) {
                data.put(member.toLowerCase(Locale.ROOT), document.object(member).members());
            }
        }
        return data;
    }

    /// `create`, `update`, `remove`.
    public String action() {
        return isCreation() || isFailure() || accessEvent().isPresent()
                ? "create"
                : isRemoval() ? "remove" : "update";
    }

    /// That of the release which its deployment has deployed or restored.
    public Revision revision() {
        return new Revision(
                document.text("Commit"),
                switch (document.text("Tree")) {
                    case "clean" -> Revision.Tree.CLEAN;
                    case "dirty" -> Revision.Tree.DIRTY;
                    default -> Revision.Tree.UNCHECKED;
                });
    }

    /// The deployment or rollback that this change is part of.
    public Optional<Deployment> deployment() {
        return Deployment.find(document.text("Deployment"));
    }
}

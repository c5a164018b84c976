package belt.operations.diagnosis.history;

import belt.client.ClusterClient;
import belt.client.HistoryEntry;
import belt.client.JsonObject;
import belt.client.NetworkSummary;
import belt.client.ServiceDocument;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.operations.access.api.SpecDiff;
import belt.operations.workspace.plan.PlannedChange;
import belt.spec.json.SpecCodec;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// What takes a change back. Refused if the object was changed since, or if the cluster does not keep what is needed.
///
/// @param entry the change
public record Undo(HistoryEntry entry) {
    /// A change of the history.
    ///
    /// @param number 0 for the latest that changed something
    /// @throws BeltException.NotFound if it is not kept
    public static Undo of(List<HistoryEntry> history, long number) {
        return new Undo(
                history.reversed().stream()
                        .filter(each -> number == 0 ? changes(each) : each.number() == number)
                        .findFirst()
                        .orElseThrow(() ->
                                new BeltException.NotFound(
                                                HistoryProblem.UNKNOWN,
                                                number == 0
                                                        ? "nothing was changed yet"
                                                        : "change "
                                                                + number
                                                                + " is not in the history")
                                        .withRemedy("belt history")));
    }

    /// Older managers also recorded requests that left their object as it was.
    private static boolean changes(HistoryEntry entry) {
        return entry.before() == null || !Objects.equals(entry.before(), entry.after());
    }

    private String what() {
        return entry.kind() + " " + entry.name();
    }

    /// The plan, a line for the object and one for each difference.
    ///
    /// @throws BeltException.Conflict if the object was changed since
    /// @throws BeltException.Refused if it cannot be undone
    public PlannedChange plan(ClusterClient client) {
        requireKept();
        Optional<JsonObject> now = present(client).map(this::unscaled);
        if (!now.equals(Optional.ofNullable(entry.after()))) {
            throw new BeltException.Conflict(
                            HistoryProblem.CHANGED_SINCE,
                            what() + " was changed since change " + entry.number())
                    .withDetail("undo the later change first")
                    .withRemedy("belt history");
        }
        JsonObject before = entry.before();
        String kind = what().replaceFirst(" .*", "");
        String name = what().substring(kind.length()).strip();
        if (before == null) {
            return PlannedChange.remove(kind, name, "");
        }
        return now.map(after ->
                        PlannedChange.update(kind, name, "").with(SpecDiff.lines(after, before)))
                .orElse(PlannedChange.create(kind, name, ""));
    }

    private void requireKept() {
        String why =
                entry.before() == null && entry.after() == null
                        ? "its specs were too large to be kept"
                        : entry.after() != null
                                ? ""
                                : switch (entry.kind()) {
                                    case "node" -> "a removed node has to join again";
                                    case "secret", "config" ->
                                            "the content of a removed "
                                                    + entry.kind()
                                                    + " is not kept";
                                    default -> "";
                                };
        if (!why.isEmpty()) {
            throw new BeltException.Refused(
                            HistoryProblem.IRREVERSIBLE,
                            "change "
                                    + entry.number()
                                    + " of "
                                    + what()
                                    + " cannot be undone: "
                                    + why)
                    .withRemedy("belt history");
        }
    }

    /// The object's spec as it is now; empty if there is none.
    private Optional<JsonObject> present(ClusterClient client) {
        return switch (entry.kind()) {
            case "service" -> client.services().find(entry.name()).map(each -> each.spec());
            case "node" ->
                    Optional.of(
                            SpecMarks.without(client.documents().node(entry.id()).object("Spec")));
            case "cluster" ->
                    Optional.of(SpecMarks.without(client.documents().cluster().object("Spec")));
            case "network" ->
                    network(client).isPresent()
                            ? Optional.ofNullable(entry.after())
                            : Optional.empty();
            default ->
                    file(client)
                            .map(each ->
                                    JsonObject.empty()
                                            .put(each.name(), "Name")
                                            .put(JsonObject.of(each.labels()), "Labels"));
        };
    }

    private Optional<NetworkSummary> network(ClusterClient client) {
        return client.networks().list().stream()
                .filter(each -> each.id().equals(entry.id()))
                .findFirst();
    }

    private Optional<SharedFile> file(ClusterClient client) {
        return client.files().list(kind()).stream()
                .filter(each -> each.id().equals(entry.id()))
                .findFirst();
    }

    private SharedFile.Kind kind() {
        return entry.kind().equals("secret") ? SharedFile.Kind.SECRET : SharedFile.Kind.CONFIG;
    }

    /// Takes the change back.
    public void run(ClusterClient changes) {
        JsonObject before = entry.before();
        switch (entry.kind()) {
            case "service" -> service(changes, before);
            case "node" -> changes.nodes().change(entry.id(), restoring(SpecCodec.NODE));
            case "cluster" -> changes.cluster().change(restoring(SpecCodec.CLUSTER));
            case "network" -> {
                if (before == null) {
                    changes.networks().remove(entry.id());
                } else {
                    changes.networks().create(before);
                }
            }
            default -> {
                if (before == null) {
                    changes.files().remove(kind(), entry.id());
                } else {
                    changes.files().update(file(changes).orElseThrow(), before);
                }
            }
        }
    }

    private void service(ClusterClient changes, @Nullable JsonObject before) {
        if (before == null) {
            changes.services().remove(entry.name());
        } else if (entry.after() == null) {
            changes.services().create(before);
        } else {
            changes.services().change(entry.name(), unchanged(before));
        }
    }

    /// Puts the former spec in the place of the one that the change left, and of no other.
    private UnaryOperator<JsonObject> unchanged(@Nullable JsonObject before) {
        return now -> {
            if (before == null || !unscaled(now).equals(entry.after())) {
                throw new BeltException.Conflict(
                        HistoryProblem.CHANGED_SINCE,
                        what() + " is being changed by somebody else");
            }
            return now.equals(entry.after())
                    ? before
                    : new ServiceDocument(before)
                            .keepingScaled(new ServiceDocument(now).replicas())
                            .json();
        };
    }

    /// A spec with the replicas that the change left, if they follow the load: that is nobody's change.
    private JsonObject unscaled(JsonObject now) {
        JsonObject after = entry.after();
        var service = new ServiceDocument(now);
        return after == null
                        || !entry.kind().equals("service")
                        || service.replicas() == 0
                        || service.autoscale().isEmpty()
                ? now
                : service.withReplicas(new ServiceDocument(after).replicas()).json();
    }

    private <T> UnaryOperator<T> restoring(SpecCodec<T> codec) {
        return spec ->
                codec.decode(
                        SpecMarks.around(unchanged(entry.before()))
                                .apply(JsonObject.of(codec.encode(spec)))
                                .members());
    }
}

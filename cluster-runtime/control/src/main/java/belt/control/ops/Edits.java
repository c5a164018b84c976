package belt.control.ops;

import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.Edit;
import belt.model.Network;
import belt.model.Node;
import belt.model.NodeSpec;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.TaskRuntime;
import belt.model.backup.RepositoryRequest;
import belt.store.Action;
import belt.store.View;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What a transaction changes for people, for the cluster's history. Pure functions.
final class Edits {
    private Edits() {}

    /// The first change of an object; empty if it leaves every spec as it is.
    ///
    /// @param view before the transaction
    static Optional<Edit> of(View view, List<Action> actions) {
        return actions.stream()
                .flatMap(each -> of(view, each).stream())
                .filter(Edits::changes)
                .findFirst();
    }

    /// Each deployment of a stack sends its secrets and configs again, for one.
    private static boolean changes(Edit edit) {
        return switch (edit) {
            case Edit.OfService(_, var before, var after) ->
                    !Objects.equals(before, after)
                            && !(isAbsentOrInternal(before) && isAbsentOrInternal(after));
            case Edit.OfNode(_, _, var before, var after) -> !Objects.equals(before, after);
            case Edit.OfNetwork(_, var before, var after) -> !Objects.equals(before, after);
            case Edit.OfFile(_, _, _, var before, var after) -> !Objects.equals(before, after);
            case Edit.OfCluster(var before, var after) -> !before.equals(after);
            case Edit.OfLarge _ -> true;
        };
    }

    /// The job that opens a backup repository for a command is not what the operator has asked for.
    private static boolean isAbsentOrInternal(@Nullable ServiceSpec spec) {
        return spec == null
                || (RepositoryRequest.isJob(spec) && spec.task().runtime() == TaskRuntime.EXEC);
    }

    private static Optional<Edit> of(View view, Action action) {
        return switch (action) {
            case Action.PutService(var service, _) -> {
                ServiceSpec before =
                        view.service(service.id())
                                .map(Service::spec)
                                .map(Edits::shown)
                                .orElse(null);
                yield Optional.of(new Edit.OfService(service.id(), before, shown(service.spec())));
            }
            case Action.RemoveService(var id) ->
                    view.service(id).map(each -> new Edit.OfService(id, shown(each.spec()), null));
            case Action.SetNodeSpec(var id, var spec, _) ->
                    view.node(id).map(each -> node(each, spec));
            case Action.RemoveNode(var id) -> view.node(id).map(each -> node(each, null));
            case Action.PutNetwork(var network, _) when !network.spec().ingress() ->
                    Optional.of(
                            new Edit.OfNetwork(
                                    network.id(),
                                    view.network(network.id()).map(Network::spec).orElse(null),
                                    network.spec()));
            case Action.RemoveNetwork(var id) ->
                    view.network(id).map(each -> new Edit.OfNetwork(id, each.spec(), null));
            case Action.PutFile(var file, _) ->
                    Optional.of(
                            file(
                                    file,
                                    view.file(file.id()).map(Edits::labels).orElse(null),
                                    labels(file)));
            case Action.RemoveFile(var id) ->
                    view.file(id).map(each -> file(each, labels(each), null));
            case Action.PutCluster(var cluster, _) -> cluster(view.cluster(), cluster);
            // A restore or a move gives the volume another copy of its data.
            case Action.PutClaim(var claim, _) ->
                    view.claim(claim.volume())
                            .filter(before ->
                                    !before.node().equals(claim.node())
                                            || !Objects.equals(before.identity(), claim.identity()))
                            .map(_ -> new Edit.OfLarge("volume", claim.volume()));
            default -> Optional.empty();
        };
    }

    private static ServiceSpec shown(ServiceSpec spec) {
        return spec.withRegistryAuth(null);
    }

    /// What belt's commands mark nodes with while they work is nobody's change.
    static Edit node(Node node, @Nullable NodeSpec after) {
        NodeSpec before = shown(node.spec());
        NodeSpec shown = after == null ? null : shown(after);
        return new Edit.OfNode(node.id(), node.description().hostname(), before, shown);
    }

    private static NodeSpec shown(NodeSpec spec) {
        return new NodeSpec(
                spec.name(), without("belt.", spec.labels()), spec.role(), spec.availability());
    }

    /// Without the records of belt's operations, and without the address for metrics, which may have a password.
    private static ClusterSpec shown(ClusterSpec spec) {
        return spec.withLabels(without("belt.", spec.labels()));
    }

    private static Map<String, String> without(String prefix, Map<String, String> labels) {
        var others = new HashMap<>(labels);
        others.keySet().removeIf(each -> each.startsWith(prefix));
        return others;
    }

    private static Edit.Labels labels(StoredFile file) {
        return new Edit.Labels(file.labels());
    }

    private static Edit file(
            StoredFile file, Edit.@Nullable Labels before, Edit.@Nullable Labels after) {
        return new Edit.OfFile(file.kind(), file.id(), file.name(), before, after);
    }

    private static Optional<Edit> cluster(@Nullable Cluster before, Cluster after) {
        if (before == null) {
            return Optional.empty();
        }
        return Optional.of(new Edit.OfCluster(shown(before.spec()), shown(after.spec())));
    }

    /// Only what it was about.
    static Edit withoutSpecs(Edit edit) {
        return switch (edit) {
            case Edit.OfService(_, var before, var after) ->
                    new Edit.OfLarge("service", name(before, after));
            case Edit.OfNode(_, var hostname, _, _) -> new Edit.OfLarge("node", hostname);
            case Edit.OfNetwork(_, var before, var after) ->
                    new Edit.OfLarge(
                            "network",
                            after != null ? after.name() : before == null ? "" : before.name());
            case Edit.OfFile(var kind, _, var name, _, _) ->
                    new Edit.OfLarge(kind.toString(), name);
            case Edit.OfCluster _ -> new Edit.OfLarge("cluster", "");
            case Edit.OfLarge large -> large;
        };
    }

    private static String name(@Nullable ServiceSpec before, @Nullable ServiceSpec after) {
        return after != null ? after.name() : before == null ? "" : before.name();
    }
}

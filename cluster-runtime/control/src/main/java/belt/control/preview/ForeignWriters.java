package belt.control.preview;

import belt.control.update.WriterCheck;
import belt.core.ClaimLabel;
import belt.core.StackLabel;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.VolumeWriter;
import belt.model.VolumeWriters;
import belt.model.preview.Finding;
import belt.model.preview.Proposal;
import belt.model.preview.ServiceChanges;
import belt.store.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/// Refuses a change before it stops or starts a task that its node would reject under the rule of {@link VolumeWriters}. Only the
/// constructor reads the store.
final class ForeignWriters {
    /// Up to this number of nodes, all are asked about a volume without a claim. In larger clusters, only those that have reported it.
    private static final int MAX_SURVEYED = 100;

    /// @param starts false if it gets no new task, so that another writer causes only a warning
    /// @param affected the volumes that the change concerns
    private record User(ServiceVolumes volumes, boolean starts, Predicate<String> affected) {}

    private final ServiceChanges changes;
    private final List<User> users = new ArrayList<>();
    private final Map<String, NodeId> claims = new HashMap<>();
    private final Set<NodeId> nodes = new HashSet<>();

    ForeignWriters(View view, Proposal proposal, ServiceChanges changes) {
        this.changes = changes;
        view.claims().forEach(claim -> claims.put(claim.volume(), claim.node()));
        changes.stored().forEach(spec -> add(spec, startsTasks(spec), _ -> true));
        changes.background().unchanged().forEach(spec -> add(spec, false, _ -> true));
        if (!users.stream()
                .allMatch(each -> claims.keySet().containsAll(each.volumes().listed()))) {
            addPossibleHolders(view);
        }
        for (Proposal.Step step : proposal.steps()) {
            if (step instanceof Proposal.Step.MoveVolume(var volume, var node)) {
                claims.put(volume, node);
                changes.current().values().stream()
                        .filter(spec -> new ServiceVolumes(spec).uses(volume))
                        .forEach(spec -> add(spec, true, volume::equals));
            }
        }
        claims.forEach((volume, node) -> {
            if (users.stream()
                    .anyMatch(
                            each -> each.volumes().uses(volume) && each.affected().test(volume))) {
                nodes.add(node);
            }
        });
    }

    private void add(ServiceSpec spec, boolean starts, Predicate<String> affected) {
        var volumes = new ServiceVolumes(spec);
        if (volumes.maxTasks() > 0 && !volumes.used().isEmpty()) {
            users.add(new User(volumes, starts, affected));
        }
    }

    private boolean startsTasks(ServiceSpec wanted) {
        ServiceSpec live = changes.current().get(wanted.name());
        return live == null
                || !live.task().equals(wanted.withImageOf(live).withRestartOf(live).task())
                || live.stopped()
                || wanted.runState().isStartOf(live.runState())
                || new ServiceVolumes(live).maxTasks() < new ServiceVolumes(wanted).maxTasks();
    }

    /// Reports lag behind, and a node that has just joined has sent none.
    private void addPossibleHolders(View view) {
        boolean few = view.nodes().size() <= MAX_SURVEYED;
        view.nodes().stream()
                .map(Node::id)
                .filter(id -> few || view.resource(NodeVolumes.KIND, id.value()).isEmpty())
                .forEach(nodes::add);
        users.stream()
                .flatMap(each -> each.volumes().used().stream())
                .forEach(volume -> nodes.addAll(view.copies(volume).keySet()));
    }

    /// Those that have, or may get, a claim of the services.
    Set<NodeId> nodes() {
        return nodes;
    }

    List<Finding> find(Node node, VolumeWriters writers) {
        var findings = new ArrayList<Finding>();
        for (User user : nodes.contains(node.id()) ? users : List.<User>of()) {
            ServiceVolumes service = user.volumes();
            for (VolumeWriter writer :
                    writers.foreignTo(
                            service,
                            volume ->
                                    service.needs(volume)
                                            && user.affected().test(volume)
                                            && isClaimedOn(volume, node.id()))) {
                if (!isStopped(writer)
                        && WriterCheck.excludesOthers(
                                changes.current().values().stream(), writer)) {
                    findings.add(
                            describe(
                                    user,
                                    writer,
                                    node.description().hostname(),
                                    writers.sharedBefore(service, writer)));
                }
            }
        }
        return findings;
    }

    private boolean isClaimedOn(String volume, NodeId node) {
        return claims.containsKey(volume)
                ? Objects.equals(claims.get(volume), node)
                : users.stream().anyMatch(each -> each.volumes().lists(volume));
    }

    private boolean isStopped(VolumeWriter writer) {
        return writer.task()
                ? changes.removed().contains(writer.service())
                : changes.background().stopped().contains(writer.container());
    }

    /// @param tolerated whether the node starts the service's tasks nevertheless
    private static Finding describe(
            User user, VolumeWriter writer, String node, boolean tolerated) {
        String service = user.volumes().service();
        if (tolerated || !user.starts()) {
            return Finding.warning(
                    "%s, which can corrupt the data of %s%s; see belt help volume.foreign-writer"
                            .formatted(
                                    writer.describe(node),
                                    service,
                                    tolerated ? "" : " and prevents its next start"));
        }
        String allowance =
                user.volumes().spec().labels().containsKey(StackLabel.NAME)
                        ? "set x-belt: {overlap: true} on the volume"
                        : "add the label "
                                + ClaimLabel.OVERLAP
                                + "="
                                + writer.source()
                                + " to the service";
        return Finding.refusal(
                Finding.Kind.FOREIGN_WRITER,
                "service " + service + " cannot start: " + writer.describe(node),
                "two writers can corrupt a database. Stop that container first, or make its mount read-only"
                        + (writer.isBind()
                                ? ""
                                : ". Only if the files tolerate several writers, " + allowance),
                writer.task()
                        ? "belt service ps " + writer.service()
                        : "belt --host " + node + " docker stop " + writer.container());
    }
}

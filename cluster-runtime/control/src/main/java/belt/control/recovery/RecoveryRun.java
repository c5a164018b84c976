package belt.control.recovery;

import belt.control.ops.ClaimOps;
import belt.core.RandomId;
import belt.core.Sha256;
import belt.core.StackLabel;
import belt.model.Availability;
import belt.model.ClaimChange;
import belt.model.FileReference;
import belt.model.Meta;
import belt.model.Node;
import belt.model.NodeState;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.StoredResource;
import belt.model.Task;
import belt.model.TaskOption;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.backup.RecoveryGroup;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.VolumeRecovery;
import belt.store.Action;
import belt.store.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides the next transaction of a recovery that is fetching. One job per repository stages the snapshots on the target. When all jobs are
/// complete, one transaction changes all claims.
///
/// @param stored the resource that contains the recovery
record RecoveryRun(View view, StoredResource stored, VolumeRecovery recovery) {
    static final String JOB_PREFIX = "belt-recover-";

    private static final List<String> FEATURES =
            List.of("container." + TaskOption.REPOSITORY_REQUEST.word());

    static boolean supports(Node node) {
        return node.description().features().containsAll(FEATURES);
    }

    String jobPrefix() {
        return JOB_PREFIX + recovery.id() + "-";
    }

    /// Empty while the jobs are running.
    List<Action> next() {
        NodeData data =
                view.node(recovery.node()).map(node -> new NodeData(view, node)).orElse(null);
        if (data == null || !data.findConfirmation().equals(Optional.of(recovery.confirmation()))) {
            return fail(
                    "node " + recovery.hostname() + " has reconnected, or was changed or removed");
        }
        RecoveryGroup group =
                data.groups().stream()
                        .filter(each -> each.parts().equals(recovery.parts()))
                        .findFirst()
                        .orElse(null);
        if (group == null) {
            return fail("the claims or the backups of the volumes have changed");
        }
        // An older client requests a recovery without this check.
        Optional<String> inconsistency =
                group.members().stream()
                        .flatMap(each -> each.findInconsistency().stream())
                        .findFirst();
        if (inconsistency.isPresent()) {
            return fail(inconsistency.get());
        }
        Node target = view.node(recovery.target()).orElse(null);
        if (target == null
                || target.status().state() == NodeState.DOWN
                || target.spec().availability() != Availability.ACTIVE) {
            return fail("the target node is not available");
        }
        if (!supports(target) || !view.managers().stream().allMatch(RecoveryRun::supports)) {
            return fail("the target node or a manager needs belt upgrade");
        }
        return fetch(data, group, target);
    }

    private List<Action> fetch(NodeData data, RecoveryGroup group, Node target) {
        Map<String, List<RecoveryGroup.Member>> byJob =
                group.members().stream()
                        .filter(member -> member.part().snapshot() != null)
                        .collect(
                                Collectors.groupingBy(member ->
                                        jobPrefix()
                                                + Sha256.ofText(
                                                                backupJob(member)
                                                                        .backup()
                                                                        .orElseThrow()
                                                                        .repository())
                                                        .substring(0, 8)));
        var copies = new HashMap<String, VolumeIdentity>();
        boolean complete = true;
        for (Map.Entry<String, List<RecoveryGroup.Member>> each : byJob.entrySet()) {
            Service job = view.serviceByName(each.getKey()).orElse(null);
            if (job == null) {
                return createJob(each.getKey(), each.getValue());
            }
            Task ended =
                    view.tasksOf(job.id()).stream()
                            .filter(task -> task.state().terminal())
                            .findFirst()
                            .orElse(null);
            if (ended != null && ended.state() != TaskState.COMPLETE) {
                return fail(
                        target.description().hostname()
                                + ": "
                                + (ended.status().error().isEmpty()
                                        ? "the download was stopped"
                                        : ended.status().error()));
            }
            complete &= ended != null;
            view.find(RepositoryRequest.KIND, job.id().value()).stream()
                    .flatMap(request -> request.fetches().stream())
                    .forEach(fetch -> copies.put(fetch.snapshot().volume(), fetch.identity()));
        }
        return complete ? commit(data, copies) : List.of();
    }

    private static ServiceSpec backupJob(RecoveryGroup.Member member) {
        return Objects.requireNonNull(member.job());
    }

    /// The job belongs to no stack, so that a deployment does not remove it.
    private List<Action> createJob(String name, List<RecoveryGroup.Member> members) {
        ServiceSpec backup = backupJob(members.getFirst());
        ServiceSpec spec =
                TaskOption.REPOSITORY_REQUEST.addTo(
                        backup.withName(name)
                                .withLabels(Map.of())
                                .withConstraints(List.of("node.id==" + recovery.target().value())));
        var id = new ServiceId(RandomId.next());
        var request =
                new RepositoryRequest(
                        backup.backup().orElseThrow(),
                        RepositoryRequest.Operation.FETCH,
                        members.stream().map(this::fetchOf).toList(),
                        "");
        return List.of(
                new Action.PutService(
                        new Service(id, Meta.NEW, spec, 0, null, 0, List.of(), null, 0), 0),
                new Action.RequireFiles(
                        spec.container().secrets().stream().map(FileReference::id).toList()),
                new Action.PutResource(RepositoryRequest.KIND.encode(id.value(), request), 0));
    }

    private RepositoryRequest.Fetch fetchOf(RecoveryGroup.Member member) {
        var labels = new HashMap<>(backupJob(member).labels());
        labels.keySet().retainAll(Set.of(StackLabel.NAME));
        return new RepositoryRequest.Fetch(
                Objects.requireNonNull(member.part().snapshot()),
                Objects.requireNonNull(member.part().lost())
                        .nextCopy()
                        .after(
                                view.copies(member.volume()).values().stream()
                                        .flatMap(copy -> Stream.ofNullable(copy.identity()))),
                labels);
    }

    private List<Action> commit(NodeData data, Map<String, VolumeIdentity> copies) {
        var actions = new ArrayList<>(data.requireUnchanged(recovery.confirmation()));
        for (VolumeRecovery.Part part : recovery.parts()) {
            VolumeClaim claim = view.claim(part.volume()).orElseThrow();
            VolumeIdentity copy = copies.get(part.volume());
            if (claim.moving()) {
                return List.of(); // another command holds the claim
            }
            if (copy == null && part.snapshot() != null) {
                return fail("the snapshot of " + part.volume() + " was not fetched");
            }
            ClaimOps.actions(
                            view,
                            new ClaimChange(
                                    part.volume(),
                                    claim.meta().version(),
                                    recovery.target(),
                                    false,
                                    copy,
                                    copy == null))
                    .forEach(actions::add);
        }
        actions.add(put(recovery.committed()));
        return actions;
    }

    private List<Action> fail(String reason) {
        return List.of(put(recovery.failed(reason)));
    }

    private Action put(VolumeRecovery changed) {
        return new Action.PutResource(
                VolumeRecovery.KIND.encode(stored.name(), changed), stored.meta().version());
    }
}

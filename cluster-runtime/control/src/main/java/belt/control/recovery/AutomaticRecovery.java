package belt.control.recovery;

import belt.control.scheduler.PlacementReport;
import belt.control.volume.VolumeLocations;
import belt.core.Durations;
import belt.model.ClusterRestore;
import belt.model.Meta;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.Role;
import belt.model.ServiceSpec;
import belt.model.TypedResource;
import belt.model.VolumeClaim;
import belt.model.backup.PowerOff;
import belt.model.backup.RecoveryGroup;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeSnapshot;
import belt.model.setting.RecoveryPolicy;
import belt.store.Action;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides whether a group of volumes is recovered without an operator, and on which node.
public record AutomaticRecovery(NodeData data, RecoveryGroup group, Instant now) {
    /// Doubles with each failed attempt.
    private static final Duration FIRST_RETRY = Duration.ofSeconds(30);

    private static final int MAX_DOUBLINGS = 7;

    /// One for each group in which a volume has a policy. A trial cluster has none.
    public static List<AutomaticRecovery> list(NodeData data, Instant now) {
        return data.view().restore().filter(ClusterRestore::trial).isPresent()
                ? List.of()
                : data.groups().stream()
                        .filter(group ->
                                group.services().stream()
                                        .anyMatch(each -> each.settings().recovery().isPresent()))
                        .map(group -> new AutomaticRecovery(data, group, now))
                        .toList();
    }

    /// Why the group would not be recovered if its node lost power now.
    public Optional<String> findDataObstacle() {
        return group.findObstacle()
                .or(() ->
                        group.members().stream()
                                .flatMap(member -> findObstacle(member).stream())
                                .findFirst());
    }

    private Optional<String> findObstacle(RecoveryGroup.Member member) {
        VolumeSnapshot snapshot = member.part().snapshot();
        if (snapshot == null) {
            return Optional.of(member.volume() + " has no snapshot")
                    .filter(_ -> member.unprotected());
        }
        RecoveryPolicy policy = member.policy().orElse(null);
        if (policy == null) {
            return Optional.of("the backup of " + member.volume() + " has no recover setting");
        }
        if (Duration.between(snapshot.time(), now).compareTo(policy.maxAge()) > 0) {
            return Optional.of(
                    "the last snapshot of %s is older than max_age (%s)"
                            .formatted(member.volume(), Durations.text(policy.maxAge())));
        }
        return data.view()
                .claim(member.volume())
                .flatMap(claim -> VolumeLocations.findConflict(data.view(), claim));
    }

    public boolean isPlannedOutage() {
        return data.isPlannedOutage();
    }

    /// Whether the recovery would begin now if the machine were off.
    boolean awaitsPowerOff() {
        return !isPlannedOutage()
                && isDue()
                && findDataObstacle().isEmpty()
                && !isOnOwnDisk()
                && !targets().isEmpty();
    }

    /// Whether a snapshot is lost together with the machine.
    private boolean isOnOwnDisk() {
        return group.parts().stream()
                .flatMap(part -> Stream.ofNullable(part.snapshot()))
                .flatMap(snapshot -> Stream.ofNullable(snapshot.conditions()))
                .anyMatch(VolumeSnapshot.Conditions::ownDisk);
    }

    public boolean isConfirmedOff() {
        return data.findConfirmation().isPresent();
    }

    /// The latest attempt during this outage.
    public Optional<TypedResource<VolumeHandover>> findAttempt() {
        return data.view()
                .resource(VolumeHandover.KIND, name())
                .map(VolumeHandover.KIND::typed)
                .filter(each ->
                        each.value().isRecovery()
                                && data.findConfirmation()
                                        .equals(Optional.ofNullable(each.value().confirmation())));
    }

    private String name() {
        return VolumeHandover.nameOf(data.node().id(), group.parts());
    }

    /// The action that begins an attempt, if one is due.
    Optional<Action> findStart() {
        PowerOff confirmation = data.findConfirmation().orElse(null);
        if (confirmation == null
                || isPlannedOutage()
                || !isDue()
                || findDataObstacle().isPresent()) {
            return Optional.empty();
        }
        int failures = findAttempt().map(each -> each.value().attempt()).orElse(0);
        List<NodeId> targets = targets();
        if (targets.isEmpty()) {
            return Optional.empty();
        }
        // The cause of a failure may be the target, such as a full disk.
        var recovery =
                VolumeHandover.recovery(
                        data.node().id(),
                        data.hostname(),
                        confirmation,
                        targets.get(failures % targets.size()),
                        group.parts(),
                        failures + 1);
        return Optional.of(
                new Action.PutResource(
                        VolumeHandover.KIND.encode(name(), recovery),
                        data.view()
                                .resource(VolumeHandover.KIND, name())
                                .map(stored -> stored.meta().version())
                                .orElse(0L)));
    }

    private boolean isDue() {
        return findAttempt()
                .map(last ->
                        last.value().state() == VolumeHandover.State.FAILED
                                && hasPassed(
                                        FIRST_RETRY.multipliedBy(
                                                1L
                                                        << Math.clamp(
                                                                last.value().attempt() - 1L,
                                                                0,
                                                                MAX_DOUBLINGS)),
                                        last.meta()))
                .orElseGet(() ->
                        group.members().stream()
                                .flatMap(member -> member.policy().stream())
                                .allMatch(policy -> hasPassed(policy.after(), data.node().meta())));
    }

    private boolean hasPassed(Duration time, Meta since) {
        return Duration.between(since.updatedAt(), now).compareTo(time) >= 0;
    }

    /// The nodes that can run all services and have no other data under the volumes' names, the best first.
    public List<NodeId> targets() {
        View view = data.view();
        var unfit = new HashSet<NodeId>();
        for (ServiceSpec spec : group.services()) {
            PlacementReport.of(view, view.serviceByName(spec.name()).orElseThrow(), now).stream()
                    .filter(fit ->
                            fit.obstacles().stream().anyMatch(each -> each.volume().isEmpty()))
                    .forEach(fit -> unfit.add(fit.node()));
        }
        // A copy from an earlier failure may be the only one of its last writes, and expires once
        // it is replaced.
        var withCopy = new HashSet<NodeId>();
        for (String volume : group.volumes()) {
            view.copies(volume)
                    .forEach((node, copy) -> {
                        withCopy.add(node);
                        if (copy.hasCurrentData() && !copy.hasOnlyShippedFiles()) {
                            unfit.add(node);
                        }
                    });
        }
        Map<NodeId, Long> claims =
                Stream.concat(
                                view.claims().stream().map(VolumeClaim::node),
                                view.resources(VolumeHandover.KIND).stream()
                                        .map(VolumeHandover.KIND::decode)
                                        .filter(VolumeHandover::isUndecided)
                                        .map(VolumeHandover::target))
                        .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
        return view.nodes().stream()
                .filter(node -> !unfit.contains(node.id()) && SnapshotJobs.canRunOn(node))
                .sorted(
                        Comparator.comparing((Node node) -> withCopy.contains(node.id()))
                                .thenComparing(node -> claims.getOrDefault(node.id(), 0L))
                                .thenComparing(node -> node.role() == Role.MANAGER)
                                .thenComparingLong(Node::number))
                .map(Node::id)
                .toList();
    }
}

package belt.control.health;

import belt.control.recovery.AutomaticRecovery;
import belt.control.recovery.Fencing;
import belt.control.recovery.NodeData;
import belt.model.Availability;
import belt.model.Node;
import belt.model.Role;
import belt.model.TypedResource;
import belt.model.VolumeClaim;
import belt.model.backup.PowerCoverage;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeSnapshot;
import belt.model.group.GroupLabels;
import belt.model.health.ProblemKind;
import belt.model.placement.Candidate;
import belt.model.placement.Requirements;
import belt.model.state.GroupStatus;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The conditions of automatic volume recovery: what one has lost, and what prevents one.
record RecoveryRules(View view, Instant now, Consumer<Condition> found) {
    private static final String NO_TARGET = "no other node can run its services";

    void check() {
        view.resources(VolumeHandover.KIND).stream()
                .map(VolumeHandover.KIND::decode)
                .filter(each -> each.automatic() && each.state() == VolumeHandover.State.COMMITTED)
                .forEach(this::reportLoss);
        view.services().stream()
                .map(service -> service.spec().settings())
                .filter(settings -> settings.recovery().isPresent())
                .flatMap(settings -> settings.backupVolume().flatMap(view::claim).stream())
                .map(VolumeClaim::node)
                .distinct()
                .flatMap(id -> view.node(id).stream())
                .flatMap(node -> AutomaticRecovery.list(new NodeData(view, node), now).stream())
                .forEach(this::reportObstacle);
    }

    private void reportLoss(VolumeHandover recovery) {
        String target =
                view.node(recovery.target())
                        .map(node -> node.description().hostname())
                        .orElse("another node");
        for (VolumeHandover.Part part : recovery.parts()) {
            VolumeSnapshot snapshot = part.snapshot();
            if (snapshot != null) {
                // The subject is unique, so that a second loss sends a second alert.
                found.accept(
                        Condition.of(
                                        ProblemKind.VOLUME_RECOVERED,
                                        "%s:%.8s".formatted(part.volume(), recovery.id()),
                                        recovery.hostname(),
                                        "volume %s was restored on %s from snapshot %s; writes after %s are lost, except on the disk of %s"
                                                .formatted(
                                                        part.volume(),
                                                        target,
                                                        snapshot.shortId(),
                                                        snapshot.time()
                                                                .truncatedTo(ChronoUnit.SECONDS),
                                                        recovery.hostname()))
                                .withCommand("belt help backups")
                                .after(Duration.ZERO));
            }
        }
    }

    private void reportObstacle(AutomaticRecovery recovery) {
        List<String> volumes = recovery.group().volumes();
        String node = recovery.data().hostname();
        boolean down = recovery.data().isDown();
        (down ? findCause(recovery) : forecastObstacle(recovery))
                .ifPresent(reason ->
                        found.accept(
                                Condition.of(
                                                ProblemKind.RECOVERY_BLOCKED,
                                                volumes.getFirst(),
                                                node,
                                                (down
                                                                ? "volume %s is not being recovered from %s: %s"
                                                                : "volume %s would not be recovered if %s failed: %s")
                                                        .formatted(
                                                                String.join(", ", volumes),
                                                                node,
                                                                reason))
                                        .withCommand("belt help backups")
                                        .after(
                                                down && !recovery.isPlannedOutage()
                                                        ? Condition.NORMAL
                                                        : Condition.SLOW)));
    }

    /// What would prevent the recovery if the healthy node lost power now.
    private Optional<String> forecastObstacle(AutomaticRecovery recovery) {
        Node node = recovery.data().node();
        if (node.role() == Role.MANAGER && view.managers().size() < 3) {
            return Optional.of(
                    "the cluster has fewer than three managers, and would lose its quorum");
        }
        return recovery.findDataObstacle()
                .or(this::findAbsentAutoscaler)
                .or(() ->
                        view.find(PowerCoverage.KIND, PowerCoverage.NAME)
                                .filter(coverage -> coverage.unknown().contains(node.id().value()))
                                .map(_ ->
                                        "the autoscaler cannot get the machine's power state from its provider"))
                .or(() -> findStrandedAutoscaler(node))
                .or(() -> Optional.of(NO_TARGET).filter(_ -> !fitsElsewhere(recovery)));
    }

    private Optional<String> findStrandedAutoscaler(Node node) {
        return view.serviceByName(GroupLabels.SERVICE)
                .filter(_ ->
                        view.managers().stream()
                                .noneMatch(other ->
                                        !other.id().equals(node.id())
                                                && other.spec().availability()
                                                        == Availability.ACTIVE
                                                && other.spec()
                                                        .labels()
                                                        .containsKey(GroupLabels.PROGRAM)))
                .map(_ -> "no other manager can run the autoscaler");
    }

    /// Ignores free capacity, which changes all the time and is costly to compute.
    private boolean fitsElsewhere(AutomaticRecovery recovery) {
        List<Requirements> needs =
                recovery.group().services().stream().map(Requirements::of).toList();
        return view.nodes().stream()
                .filter(node -> !node.id().equals(recovery.data().node().id()))
                .map(Candidate::of)
                .anyMatch(node -> needs.stream().allMatch(each -> each.permits(node)));
    }

    private Optional<String> findCause(AutomaticRecovery recovery) {
        Optional<VolumeHandover> attempt = recovery.findAttempt().map(TypedResource::value);
        if (attempt.filter(each -> each.state() == VolumeHandover.State.FETCHING).isPresent()) {
            return Optional.empty();
        }
        if (recovery.isPlannedOutage()) {
            return Optional.of("the node was shut down or is under maintenance");
        }
        return recovery.findDataObstacle()
                .or(() -> attempt.map(VolumeHandover::error))
                .or(() -> Optional.of(NO_TARGET).filter(_ -> recovery.targets().isEmpty()))
                .or(() ->
                        recovery.isConfirmedOff()
                                ? Optional.empty()
                                : Optional.of(explainPower(recovery)));
    }

    private String explainPower(AutomaticRecovery recovery) {
        return findAbsentAutoscaler()
                .or(new Fencing(recovery.data(), now)::findObstacle)
                .orElse("the provider has not confirmed that the machine is off");
    }

    private Optional<String> findAbsentAutoscaler() {
        return view.find(GroupStatus.KIND, GroupStatus.NAME).orElse(GroupStatus.NONE).runs(now)
                ? Optional.empty()
                : Optional.of(
                        "the autoscaler, which confirms that a machine is off, is not running");
    }
}

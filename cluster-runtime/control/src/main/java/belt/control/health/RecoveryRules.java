package belt.control.health;

import belt.control.recovery.AutomaticRecovery;
import belt.control.recovery.NodeData;
import belt.model.TypedResource;
import belt.model.VolumeClaim;
import belt.model.backup.VolumeRecovery;
import belt.model.backup.VolumeSnapshot;
import belt.model.health.ProblemKind;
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
    void check() {
        view.resources(VolumeRecovery.KIND).stream()
                .map(VolumeRecovery.KIND::decode)
                .filter(each -> each.automatic() && each.state() == VolumeRecovery.State.COMMITTED)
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

    private void reportLoss(VolumeRecovery recovery) {
        String target =
                view.node(recovery.target())
                        .map(node -> node.description().hostname())
                        .orElse("another node");
        for (VolumeRecovery.Part part : recovery.parts()) {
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
        (down ? findCause(recovery) : recovery.findDataObstacle().or(this::findAbsentAutoscaler))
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

    private Optional<String> findCause(AutomaticRecovery recovery) {
        Optional<VolumeRecovery> attempt = recovery.findAttempt().map(TypedResource::value);
        if (attempt.filter(each -> each.state() == VolumeRecovery.State.FETCHING).isPresent()) {
            return Optional.empty();
        }
        if (recovery.isPlannedOutage()) {
            return Optional.of("the node was shut down or is under maintenance");
        }
        return recovery.findDataObstacle()
                .or(() ->
                        recovery.isConfirmedOff()
                                ? attempt.map(VolumeRecovery::error)
                                        .or(() ->
                                                Optional.of("no other node can run its services")
                                                        .filter(_ -> recovery.targets().isEmpty()))
                                : Optional.of(
                                        findAbsentAutoscaler()
                                                .orElse(
                                                        "the provider has not confirmed that the machine is off")));
    }

    private Optional<String> findAbsentAutoscaler() {
        return view.find(GroupStatus.KIND, GroupStatus.NAME).orElse(GroupStatus.NONE).runs(now)
                ? Optional.empty()
                : Optional.of(
                        "the autoscaler, which confirms that a machine is off, is not running");
    }
}

package belt.control.recovery;

import belt.control.volume.VolumeLocations;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.backup.VolumeHandover;
import belt.store.Action;
import belt.store.View;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The claims that a handover holds, and the tasks that must stop for it. The store places no task on a held claim.
record HeldClaims(View view, VolumeHandover handover) {
    /// Ends the holds that belong to none of these handovers, such as those of an earlier release.
    static List<Action> releaseOrphans(View view, List<VolumeHandover> handovers) {
        return view.claims().stream()
                .filter(VolumeClaim::moving)
                .filter(claim ->
                        handovers.stream()
                                .filter(VolumeHandover::holdsClaims)
                                .noneMatch(each -> each.volumes().contains(claim.volume())))
                .map(claim -> mark(claim, false))
                .toList();
    }

    private static Action mark(VolumeClaim claim, boolean held) {
        return new Action.PutClaim(claim.withMoving(held), claim.meta().version());
    }

    private List<VolumeClaim> claims() {
        return handover.volumes().stream().flatMap(volume -> view.claim(volume).stream()).toList();
    }

    /// Why the claims are no longer those that the operator has decided about. Their versions may change while snapshots are fetched.
    Optional<String> findChange() {
        for (VolumeHandover.Part part : handover.parts()) {
            VolumeClaim claim = view.claim(part.volume()).orElse(null);
            if (claim == null ? part.holder() != null : !isExpected(claim, part)) {
                return Optional.of(
                        "volume " + part.volume() + " was moved or restored by another command");
            }
            if (claim != null && claim.moving() != handover.holdsClaims()) {
                return Optional.of(
                        "the claim on volume " + part.volume() + " was changed by another command");
            }
        }
        return Optional.empty();
    }

    private static boolean isExpected(VolumeClaim claim, VolumeHandover.Part part) {
        return claim.node().equals(part.holder())
                && (part.replaced() == null || part.replaced().equals(claim.identity()));
    }

    List<Action> take() {
        return Stream.concat(
                        claims().stream().map(claim -> mark(claim, true)), stopTasks().stream())
                .toList();
    }

    List<Action> release() {
        return claims().stream()
                .filter(claim -> handover.holdsClaims() && claim.moving())
                .map(claim -> mark(claim, false))
                .toList();
    }

    /// Empty once all tasks have been told to stop.
    List<Action> stopTasks() {
        List<Long> live =
                claims().stream()
                        .flatMap(this::users)
                        .filter(VolumeLocations::isLive)
                        .map(Task::number)
                        .distinct()
                        .toList();
        return live.isEmpty()
                ? List.of()
                : List.of(new Action.DesireTasks(live, TaskState.SHUTDOWN));
    }

    /// A volume that a task still uses. The tasks of a node that is down are not waited for.
    Optional<String> findBusy() {
        return claims().stream()
                .filter(claim -> HandoverRun.isUp(view, claim.node()))
                .filter(claim -> users(claim).findAny().isPresent())
                .map(VolumeClaim::volume)
                .findFirst();
    }

    /// The longest time that a service of the volumes may take to stop.
    Duration stopGracePeriod() {
        return handover.volumes().stream()
                .flatMap(this::services)
                .flatMap(spec -> Stream.ofNullable(spec.container().stopGracePeriod()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    Stream<ServiceSpec> services(String volume) {
        return view.services().stream()
                .map(Service::spec)
                .filter(spec -> VolumeClaim.holds(volume, spec));
    }

    private Stream<Task> users(VolumeClaim claim) {
        return view.tasksOn(claim.node()).stream()
                .filter(task -> task.number() != 0 && !task.state().terminal())
                .filter(task ->
                        VolumeLocations.volumesOf(view, task).stream()
                                        .anyMatch(each -> each.name().equals(claim.volume()))
                                || view.service(task.serviceId())
                                        .filter(service ->
                                                service.spec()
                                                        .claims(task.slot())
                                                        .contains(claim.volume()))
                                        .isPresent());
    }
}

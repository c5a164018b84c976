package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.control.volume.VolumeLocations;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.model.Node;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskVolume;
import belt.model.scale.Autoscale;
import belt.store.Action;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The claims that are created or released together with a change of a service.
final class ServiceClaims {
    private ServiceClaims() {}

    /// Claims each newly listed volume on the node where it has been used. The scheduler claims all others.
    ///
    /// @throws BeltException.Conflict if several nodes have data in one of them
    static List<Action> created(View view, Service service) {
        if (!service.spec().hasClaims()) {
            return List.of();
        }
        Optional<ServiceSpec> before = view.service(service.id()).map(Service::spec);
        List<String> added =
                Stream.concat(Stream.of(1L), view.tasksOf(service.id()).stream().map(Task::slot))
                        .distinct()
                        .flatMap(slot -> service.spec().claims(slot).stream())
                        .distinct()
                        .filter(volume ->
                                view.claim(volume).isEmpty()
                                        && before.filter(spec -> lists(spec, volume)).isEmpty())
                        .toList();
        var actions = new ArrayList<Action>();
        for (String volume : added) {
            List<Node> holders = VolumeLocations.holders(view, volume);
            if (holders.size() > 1) {
                throw new BeltException.Conflict(
                        ControlProblem.SEVERAL_COPIES,
                        VolumeLocations.severalCopies(volume, holders));
            }
            if (before.isPresent() && !holders.isEmpty()) {
                actions.add(new Action.ClaimVolume(volume, holders.getFirst().id()));
            }
        }
        return actions;
    }

    /// Releases the volumes that a service still mounts but no longer lists, unless another service lists them. A volume that is no longer
    /// mounted keeps its claim, as it does when the service is removed.
    static List<Action> released(View view, Service service) {
        ServiceSpec before = view.service(service.id()).map(Service::spec).orElse(null);
        if (before == null || !before.hasClaims()) {
            return List.of();
        }

        return view.claims().stream()
                .filter(claim ->
                        lists(before, claim.volume())
                                && !lists(service.spec(), claim.volume())
                                && TaskVolume.isMounted(service.spec(), claim.volume()))
                .filter(claim ->
                        view.services().stream()
                                .noneMatch(other ->
                                        !other.id().equals(service.id())
                                                && lists(other.spec(), claim.volume())))
                .<Action>map(
                        claim -> new Action.RemoveClaim(claim.volume(), claim.meta().version()))
                .toList();
    }

    /// A claim keeps all replicas on one node, so scaling a database would run two servers on the same files. Services from before default
    /// claims may scale as they always could, and so may those that already share the volume with another writer.
    ///
    /// @throws BeltException.Conflict if the only writer of a claimed volume is to get more replicas
    static void requireSingleWriter(View view, Service before, ServiceSpec spec) {
        ServiceSpec lastRun =
                before.spec().replicas() == 0 && before.previousSpec() != null
                        ? before.previousSpec()
                        : before.spec();
        if (!spec.labels().containsKey(ClaimLabel.STACK_MARK)
                || maxReplicas(spec) <= 1
                || maxReplicas(lastRun) > 1) {
            return;
        }
        for (TaskVolume volume : TaskVolume.of(spec, 1)) {
            if (volume.requestsClaim()
                    && volume.isExclusive()
                    && TaskVolume.of(spec, 2).contains(volume)
                    && view.services().stream()
                            .noneMatch(other ->
                                    !other.id().equals(before.id())
                                            && writes(other.spec(), volume.name()))) {
                throw new BeltException.Conflict(
                        ControlProblem.SEVERAL_WRITERS,
                        "several replicas of %s would write volume %s at the same time, which corrupts a database; if they may share it, add the label %s=%2$s"
                                .formatted(spec.name(), volume.name(), ClaimLabel.OVERLAP));
            }
        }
    }

    private static long maxReplicas(ServiceSpec spec) {
        return spec.autoscale().map(Autoscale::max).orElse(spec.replicas());
    }

    private static boolean writes(ServiceSpec spec, String volume) {
        return !spec.mode().isJob()
                && TaskVolume.of(spec, 1).stream()
                        .anyMatch(each -> each.writable() && each.name().equals(volume));
    }

    private static boolean lists(ServiceSpec spec, String volume) {
        return spec.hasClaims() && ClaimLabel.names(spec.labels(), spec.name(), volume);
    }
}

package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.control.volume.VolumeLocations;
import belt.core.BeltException;
import belt.model.Node;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.SingleWriterRule;
import belt.model.Task;
import belt.store.Action;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The claims that are created or released together with a change of a service.
public final class ServiceClaims {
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
    public static List<Action.RemoveClaim> released(View view, Service service) {
        ServiceSpec before = view.service(service.id()).map(Service::spec).orElse(null);
        if (before == null || !before.hasClaims()) {
            return List.of();
        }

        return view.claims().stream()
                .filter(claim ->
                        lists(before, claim.volume())
                                && !lists(service.spec(), claim.volume())
                                && new ServiceVolumes(service.spec()).follows(claim.volume()))
                .filter(claim ->
                        view.services().stream()
                                .noneMatch(other ->
                                        !other.id().equals(service.id())
                                                && lists(other.spec(), claim.volume())))
                .map(claim -> new Action.RemoveClaim(claim.volume(), claim.meta().version()))
                .toList();
    }

    /// Applies the {@link SingleWriterRule}. A stack is deployed one service at a time, so only its plan can tell whether a service that newly
    /// mounts a volume will be its only writer.
    ///
    /// @param released the claims that end with this change
    /// @throws BeltException.Conflict if a claimed volume would get several writers
    static void requireSingleWriter(View view, Service service, List<Action.RemoveClaim> released) {
        var wanted = new ServiceVolumes(service.spec());
        var rule =
                new SingleWriterRule(
                        wanted,
                        view.service(service.id())
                                .map(before ->
                                        SingleWriterRule.lastRun(
                                                before.spec(), before.previousSpec()))
                                .orElse(null),
                        () ->
                                view.services().stream()
                                        .map(other -> new ServiceVolumes(other.spec())),
                        volume ->
                                view.claim(volume).isPresent()
                                        && released.stream()
                                                .noneMatch(claim -> claim.volume().equals(volume)));
        Optional<String> volume =
                wanted.claimsByDefault() ? rule.findScaledUp() : rule.findViolation();
        if (volume.isPresent()) {
            throw new BeltException.Conflict(
                    ControlProblem.SEVERAL_WRITERS,
                    rule.describe(volume.get())
                            + "; if they may share it, add the label "
                            + rule.overlapLabel(volume.get()));
        }
    }

    private static boolean lists(ServiceSpec spec, String volume) {
        return new ServiceVolumes(spec).lists(volume);
    }
}

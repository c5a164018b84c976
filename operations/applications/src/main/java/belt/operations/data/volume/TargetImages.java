package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.model.TaskRuntime;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import java.util.List;
import java.util.stream.Stream;

/// Brings images to the target of a handover while the tasks still run on the source.
record TargetImages(Apis apis, Polling polling, NodeSummary target) {
    /// Services that are down anyway do not hold up the handover.
    ///
    /// @throws BeltException.Refused if the target cannot get an image
    void require(List<ClaimedVolume> volumes) throws InterruptedException {
        if (!target.ready() || !target.keepsImages()) {
            return;
        }
        ClusterClient manager = apis.manager().client();
        List<ServiceSummary> services =
                volumes.stream()
                        .filter(each ->
                                each.reachable() && !each.claim().nodeId().equals(target.id()))
                        .flatMap(each ->
                                Stream.concat(
                                        each.services().stream(),
                                        VolumeMove.followers(manager, each)))
                        .filter(each -> !each.isJob() && each.running() > 0)
                        .filter(each -> each.spec().task().runtime() != TaskRuntime.EXEC)
                        .distinct()
                        .toList();
        for (ServiceSummary service : services) {
            // A pull that fails between two requests goes unnoticed and starts again.
            polling.withoutBackoff()
                    .require(
                            target.hostname() + " has the image of " + service.name(),
                            CoreProblem.DEADLINE,
                            () -> prefetch(service));
        }
    }

    private boolean prefetch(ServiceSummary service) throws InterruptedException {
        try {
            return apis.manager().client().images().prefetch(service.id(), target.id());
        } catch (BeltException.NotFound _) {
            return true; // the service was removed
        } catch (BeltException.Conflict e) {
            throw new BeltException.Refused(
                            VolumeProblem.CANNOT_MOVE,
                            "%s cannot get the image of %s; no task was stopped"
                                    .formatted(target.hostname(), service.name()))
                    .withDetail(String.valueOf(e.getMessage()))
                    .withRemedy("belt help images");
        }
    }
}

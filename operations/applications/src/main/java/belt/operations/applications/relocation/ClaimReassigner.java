package belt.operations.applications.relocation;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.ClaimChange;
import belt.model.NodeId;
import belt.model.drain.Drain;
import belt.model.preview.Preview;
import belt.operations.access.api.Apis;
import belt.operations.applications.service.Convergence;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.workspace.invocation.Reporter;
import java.util.List;

/// Assigns default claims to other nodes without their data, after the operator has accepted the loss. If a command is interrupted before
/// this step, the tasks wait for their old node.
public record ClaimReassigner(Apis apis, Reporter out, Convergence convergence) {
    public void run(List<Preview.Reassignment> reassignments) throws InterruptedException {
        for (Preview.Reassignment each : reassignments) {
            String volumes = String.join(", ", each.volumes());
            try {
                apis.changeThroughElections(
                        "volume " + volumes + " is claimed on " + each.to(),
                        manager -> reassign(manager, each));
            } catch (BeltException e) {
                throw e.withRemedy(
                        "belt volume move --no-copy "
                                + each.volumes().getFirst()
                                + " "
                                + each.to());
            }
        }
    }

    /// Also waits until the services run again.
    public void runAndWait(List<Preview.Reassignment> reassignments) throws InterruptedException {
        run(reassignments);
        awaitServices(reassignments);
    }

    /// The same reassignments, for the leader to carry out at the end of a drain.
    public List<Drain.Reassignment> forDrain(List<Preview.Reassignment> reassignments)
            throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        return reassignments.stream()
                .map(each ->
                        new Drain.Reassignment(
                                each.volumes(),
                                each.fromId(),
                                new NodeId(target(manager, each).id())))
                .toList();
    }

    /// Reports the reassignments that a drain has carried out, and waits until the services run again.
    public void awaitAfterDrain(List<Preview.Reassignment> reassignments)
            throws InterruptedException {
        for (Preview.Reassignment each : reassignments) {
            apis.manager().client().volumes().claims().stream()
                    .filter(claim ->
                            each.volumes().contains(claim.volume())
                                    && claim.hostname().equals(each.to()))
                    .forEach(claim -> sayReassigned(claim.volume(), claim.hostname(), each.from()));
        }
        awaitServices(reassignments);
    }

    private void awaitServices(List<Preview.Reassignment> reassignments)
            throws InterruptedException {
        List<String> services =
                reassignments.stream()
                        .flatMap(each -> each.services().stream())
                        .distinct()
                        .toList();
        if (!services.isEmpty()) {
            convergence.awaitRestart(services);
        }
    }

    private void reassign(ClusterClient manager, Preview.Reassignment reassignment) {
        // a volume that has moved since the plan keeps its data
        List<ClaimSummary> claims =
                manager.volumes().claims().stream()
                        .filter(claim -> reassignment.volumes().contains(claim.volume()))
                        .filter(claim -> claim.nodeId().equals(reassignment.fromId().value()))
                        .toList();
        if (claims.isEmpty()) {
            return;
        }
        if (claims.stream().anyMatch(ClaimSummary::moving)) {
            throw new BeltException.Conflict(
                    ServiceProblem.VOLUME_MOVING,
                    "volume " + claims.getFirst().volume() + " is being moved by another command");
        }
        NodeSummary target = target(manager, reassignment);
        manager.volumes()
                .putClaims(
                        claims.stream()
                                .map(claim ->
                                        new ClaimChange(
                                                claim.volume(),
                                                claim.version(),
                                                new NodeId(target.id()),
                                                null,
                                                true))
                                .toList());

        claims.forEach(claim -> sayReassigned(claim.volume(), target.hostname(), claim.hostname()));
    }

    private NodeSummary target(ClusterClient manager, Preview.Reassignment reassignment) {
        return apis.machineNodes(manager.nodes().list())
                .find(reassignment.to())
                .orElseGet(() -> manager.nodes().require(reassignment.to()));
    }

    private void sayReassigned(String volume, String to, String from) {
        out.say(
                "volume %s is now claimed on %s, without the data from %s"
                        .formatted(volume, to, from));
    }
}

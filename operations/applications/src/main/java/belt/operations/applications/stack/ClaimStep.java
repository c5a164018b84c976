package belt.operations.applications.stack;

import belt.client.ClaimSummary;
import belt.client.NodeSummary;
import belt.model.NodeId;
import belt.model.ServiceVolumes;
import belt.model.deploy.request.DeploymentStep;
import belt.model.placement.VolumeGroup;
import belt.model.preview.Preview;
import belt.operations.applications.relocation.Forecast;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.Optional;

/// Steps that concern the claims of a stack's volumes.
public sealed interface ClaimStep extends StackStep {
    /// A volume that becomes claimed.
    record Claim(String volume, Phrase effect, VolumeGroup group) implements ClaimStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create("claim", volume, effect);
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            Optional<NodeSummary> shared = Optional.empty();
            for (ServiceVolumes service : group.services()) {
                shared = shared.isPresent() ? shared : run.findFirstNode(service.spec());
            }
            run.reservations()
                    .add(run.manager(), this, shared)
                    .ifPresent(node ->
                            run.send(
                                    new DeploymentStep.ReserveClaim(
                                            volume, new NodeId(node.id()), false)));
        }
    }

    record ReleaseClaim(ClaimSummary claim) implements ClaimStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove(
                    "claim",
                    claim.volume(),
                    Phrase.of(
                            "claim.release",
                            "the data stays on {0}, and tasks may start elsewhere",
                            claim.hostname()));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.send(new DeploymentStep.ReleaseClaim(claim.volume()));
        }

        @Override
        public void applyTo(Forecast forecast) {
            forecast.releaseClaim(claim.volume());
        }
    }

    record ReassignClaims(Preview.Reassignment reassignment) implements ClaimStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "claim",
                    String.join(", ", reassignment.volumes()),
                    Phrase.of(
                            "claim.reassign", "moves to {0} without its data", reassignment.to()));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.send(
                    new DeploymentStep.ReassignClaims(
                            reassignment.volumes(),
                            reassignment.fromId(),
                            run.idOfNode(reassignment.to())));
        }
    }

    /// States that a claim overrides a service's update order.
    record StopFirst(String service, String volume) implements ClaimStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.keep(
                    "order",
                    service,
                    "stop-first instead of start-first: volume "
                            + volume
                            + " is claimed and does not allow overlap");
        }

        @Override
        public void execute(StackRun run) {}
    }
}

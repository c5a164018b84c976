package belt.operations.applications.stack.plan;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.model.NodeId;
import belt.model.ProjectMount;
import belt.model.ServiceVolumes;
import belt.model.deploy.request.DeploymentStep;
import belt.model.placement.VolumeGroup;
import belt.model.preview.Preview;
import belt.operations.applications.relocation.PlannedNode;
import belt.operations.applications.stack.VolumeState;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;
import java.util.Optional;

/// Steps that concern the claims of a stack's volumes.
public sealed interface ClaimStep extends StackStep {
    /// A volume that becomes claimed.
    record Claim(String volume, Phrase effect, VolumeGroup group) implements ClaimStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create("claim", volume, effect);
        }

        /// The scheduler could pick a node that suits only the first of the services.
        @Override
        public List<DeploymentStep> proposed() {
            return group.dependsOnOrder() && !ServiceVolumes.isPerSlot(volume)
                    ? List.of(new DeploymentStep.PlaceClaim(volume))
                    : List.of();
        }

        /// The leader finds existing volumes, but not the node whose path the services already use.
        @Override
        public void execute(StackRun run) throws InterruptedException {
            if (ProjectMount.isNodePath(volume)) {
                ClusterClient manager = run.manager();
                VolumeState state =
                        VolumeState.read(
                                manager,
                                manager.services().list(),
                                group.services().stream().map(ServiceVolumes::spec).toList());
                if (!state.holders(volume).isEmpty()) {
                    findHolder(state)
                            .ifPresent(node ->
                                    run.send(
                                            new DeploymentStep.ReserveClaim(
                                                    volume, new NodeId(node.key()), false)));
                    return;
                }
            }
            proposed().forEach(run::send);
        }

        private Optional<PlannedNode> findHolder(VolumeState state) {
            return state.isClaimed(volume)
                            || state.services().stream().anyMatch(each -> each.mounts(volume))
                    ? Optional.empty()
                    : group.volumes().stream()
                            .flatMap(each -> state.holders(each).stream())
                            .findFirst();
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
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.ReleaseClaim(claim.volume()));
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
    }
}

package belt.model.preview;

import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.Role;
import belt.model.ServiceSpec;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.placement.HostFacts;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Changes of services, claims and nodes, in the order in which a command would make them. Components and kinds of steps are only added
/// at the end.
///
/// @param movesVolumes whether the claimed volumes of evacuated nodes go along with their tasks
/// @param reassignsClaims whether default claims go to another node, without their data, although their tasks could wait. The removal of
///     a node always has this effect
/// @param dryRun whether it is for `--plan`: the client's role then causes only a warning, and the new tasks are placed too
/// @param provisional whether the command first changes nodes or settings in ways that no step describes. What that may mend is not
///     refused until the deployment is submitted
public record Proposal(
        List<Step> steps,
        boolean movesVolumes,
        boolean reassignsClaims,
        Intent intent,
        Background background,
        boolean dryRun,
        boolean provisional) {
    public Proposal {
        steps = List.copyOf(steps);
    }

    /// A change that is about to be made.
    public static Proposal of(List<Step> steps, boolean reverts, Background background) {
        return new Proposal(
                steps,
                false,
                false,
                reverts ? Intent.REVERT : Intent.CHANGE,
                background,
                false,
                false);
    }

    public Proposal withSteps(List<Step> others) {
        return new Proposal(
                others, movesVolumes, reassignsClaims, intent, background, dryRun, provisional);
    }

    /// The specs that its steps store.
    public Stream<ServiceSpec> specs() {
        return steps.stream()
                .flatMap(step ->
                        switch (step) {
                            case Step.PutService(var spec, _) -> Stream.of(spec);
                            case Step.Deploy deploy ->
                                    deploy.steps().stream()
                                            .flatMap(each -> each.deployed().stream());
                            default -> Stream.<ServiceSpec>empty();
                        });
    }

    /// How the steps for services are judged.
    public enum Intent {
        /// Only their effect on tasks counts. They may refer to networks and files that do not exist yet.
        PLACEMENT,
        /// They are refused as the requests would be, and their risks are named. Only tasks with data move.
        CHANGE,
        /// The same for a return to earlier specs.
        REVERT
    }

    public sealed interface Step {
        record PutService(ServiceSpec spec, Write write) implements Step {}

        record RemoveService(String name) implements Step {}

        record ReleaseClaim(String volume) implements Step {}

        /// A claimed volume is restored from a backup on another node.
        record RestoreVolume(String volume) implements Step {}

        record SetNode(NodeId id, NodeSpec spec) implements Step {}

        record Join(String name, Role role, Map<String, String> labels, HostFacts host)
                implements Step {
            public Join {
                labels = Map.copyOf(labels);
            }
        }

        /// A node loses all its tasks.
        record Evacuate(NodeId id, Fate fate) implements Step {}

        /// The tasks move for the steps so far, before the next ones are made.
        record Settle() implements Step {}

        /// The steps of a {@link DeploymentRequest}, as far as they are known before its images are built.
        ///
        /// @param basis null if the steps are valid for any state
        record Deploy(
                String stack, DeploymentRequest.@Nullable Basis basis, List<DeploymentStep> steps)
                implements Step {
            public Deploy {
                steps = List.copyOf(steps);
            }
        }

        /// A claimed volume goes to another node with its data. Only the other writers there are checked.
        record MoveVolume(String volume, NodeId node) implements Step {}
    }

    /// The request that stores a spec.
    public enum Write {
        /// Replaces the spec of the service of this name, or creates it if there is none.
        UPDATE,
        CREATE,
        /// The spec is the service's previous one. Unlike an update, this releases no claims.
        ROLLBACK
    }

    /// What becomes of an evacuated node.
    public enum Fate {
        DRAINED,
        /// It is active again after the next {@link Step.Settle}.
        RETURNS,
        /// Unlike a drain, this lets other nodes recreate unchanged bind-mounted files.
        STOPPED,
        REMOVED,
        /// It is removed, and its disk is gone.
        DELETED;

        public boolean leavesCluster() {
            return this == REMOVED || this == DELETED;
        }
    }
}

package belt.model.deploy.request;

import belt.model.deploy.DeploymentKind;
import belt.model.deploy.Expectation;
import belt.model.deploy.TimeLimit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The confirmed changes of a stack, which the leader carries out whether or not the client stays connected.
///
/// @param id chosen by the client, so that a repeated submission has no effect
/// @param stack empty for objects that belong to no stack
/// @param basis null if the steps are valid for any state
/// @param migrations the jobs that must not be running when the first step begins
/// @param verification what must hold after the steps for the deployment to succeed
public record DeploymentRequest(
        String id,
        String stack,
        DeploymentKind kind,
        @Nullable Basis basis,
        List<String> migrations,
        List<DeploymentStep> steps,
        List<Expectation> verification,
        TimeLimit limit) {

    /// The feature of a node that takes part in deployments.
    public static final String FEATURE = "deployments";

    public static final int MAX_BYTES = 32 << 20;

    /// The state of a stack from which a plan was made.
    ///
    /// @param releases the version of its releases; 0 if it had none
    /// @param services the versions of its services by ID, without one-off containers
    public record Basis(long releases, Map<String, Long> services) {
        public static final Basis NOTHING = new Basis(0, Map.of());

        public Basis {
            services = Map.copyOf(services);
        }
    }

    public DeploymentRequest {
        migrations = List.copyOf(migrations);
        steps = List.copyOf(steps);
        verification = List.copyOf(verification);
    }

    public DeploymentRequest withSteps(List<DeploymentStep> others) {
        return new DeploymentRequest(
                id, stack, kind, basis, migrations, others, verification, limit);
    }

    /// A request that only waits for its turn, and then fails as outdated.
    public DeploymentRequest outdated() {
        return new DeploymentRequest(
                id, stack, kind, new Basis(-1, Map.of()), migrations, List.of(), List.of(), limit);
    }
}

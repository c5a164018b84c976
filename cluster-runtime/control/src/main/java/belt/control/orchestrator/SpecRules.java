package belt.control.orchestrator;

import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.core.Constraint;
import belt.model.ServiceSpec;

/// The requirements of the control loops for a spec; to be checked before it is stored.
public final class SpecRules {
    private SpecRules() {}

    /// @throws belt.core.BeltException.InvalidInput if a constraint cannot be parsed, with Swarm's text
    public static void check(ServiceSpec spec) {
        try {
            spec.constraints().forEach(Constraint::parse);
        } catch (IllegalArgumentException e) {
            throw new BeltException.InvalidInput(
                    ControlProblem.BAD_CONSTRAINT, String.valueOf(e.getMessage()), e);
        }
    }
}

package belt.control.orchestrator;

import belt.control.constraint.Constraints;
import belt.model.ServiceSpec;

/// The requirements of the control loops for a spec; to be checked before it is stored.
public final class SpecRules {
    private SpecRules() {}

    /// @throws belt.core.BeltException.InvalidInput if a constraint cannot be parsed, with Swarm's text
    public static void check(ServiceSpec spec) {
        Constraints.parse(spec.task().placement().constraints());
    }
}

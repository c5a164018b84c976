package belt.control.constraint;

import belt.control.orchestrator.SpecRules;
import belt.core.BeltException;
import belt.core.Constraint;
import belt.core.codec.RecordCodec;
import belt.core.testkit.Fuzz;
import belt.model.Node;
import belt.model.ServiceSpec;
import belt.model.placement.Candidate;
import belt.model.placement.Constraints;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConstraintFuzzTest {
    @Test
    void constraints() throws Exception {
        Node node = RecordCodec.of(Node.class).decode(new byte[0]);
        Fuzz.texts(
                        List.of(
                                "node.labels.zone==a",
                                "node.ip != 10.0.0.0/8",
                                "node.role == manager",
                                "engine.labels.x==1"),
                        List.of("==", "!=", "/99", ".", "node.platform.os==", "999"),
                        BeltException.InvalidInput.class)
                .read(text -> {
                    SpecRules.check(
                            ServiceSpec.ofImage("web", "hello").withConstraints(List.of(text)));
                    Constraints.matches(Constraint.parse(text), Candidate.of(node));
                });
    }
}

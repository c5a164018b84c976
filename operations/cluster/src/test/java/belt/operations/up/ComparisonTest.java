package belt.operations.up;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    @Test
    void imageChecksWaitForEngineSettingsThatMayMakeARegistryReachable() {
        var step =
                new UpStep.ConfigureEngines(
                        List.of("node1"), "{}", "{\"insecure-registries\":[\"registry.test\"]}");
        var plan =
                new Comparison(
                        CurrentState.NOTHING,
                        List.of(step),
                        List.of(),
                        false,
                        List.of(),
                        true,
                        UpRisks.NONE);

        assertThat(plan.nodes().change()).isTrue();
    }
}

package belt.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ContainerSpecBuilderTest {
    /// All components of the same type have different values.
    private static final ContainerSpec SPEC =
            ContainerSpec.builder()
                    .image("image")
                    .labels(Map.of("label", "1"))
                    .command(List.of("command"))
                    .args(List.of("args"))
                    .hostname("hostname")
                    .env(List.of("env=1"))
                    .dir("dir")
                    .user("user")
                    .groups(List.of("groups"))
                    .tty(true)
                    .readOnly(true)
                    .stopSignal("SIGINT")
                    .stopGracePeriod(Duration.ofSeconds(3))
                    .init(true)
                    .hosts(List.of("hosts"))
                    .secrets(List.of(new FileReference("secret", "x", "x", "0", "0", 0444)))
                    .configs(List.of(new FileReference("config", "x", "x", "0", "0", 0444)))
                    .dns(new ContainerSpec.Dns(List.of("10.0.0.1"), List.of(), List.of()))
                    .sysctls(Map.of("sysctl", "1"))
                    .capabilityAdd(List.of("add"))
                    .capabilityDrop(List.of("drop"))
                    .ulimits(List.of("ulimits"))
                    .isolation("isolation")
                    .oomScoreAdj(5)
                    .build();

    @Test
    void whatIsNotChangedStays() {
        assertThat(SPEC.change().build()).isEqualTo(SPEC);
    }

    @Test
    void changesWhatItIsTold() {
        ContainerSpec changed = SPEC.change().hostname("other").ulimits(List.of()).build();
        assertThat(changed.hostname()).isEqualTo("other");
        assertThat(changed.ulimits()).isEmpty();
        assertThat(changed.change().hostname("hostname").ulimits(SPEC.ulimits()).build())
                .isEqualTo(SPEC);
    }
}

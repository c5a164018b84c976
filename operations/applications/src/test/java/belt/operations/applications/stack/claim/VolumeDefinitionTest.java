package belt.operations.applications.stack.claim;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.VolumeSummary;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VolumeDefinitionTest {
    private static final Map<String, String> OWN =
            Map.of("com.docker.stack.namespace", "wiki", "tier", "a");
    private static final Map<String, String> SHARE = Map.of("type", "nfs", "o", "addr=192.0.2.1");
    private static final VolumeDefinition PLAIN = new VolumeDefinition("", Map.of(), OWN);

    private static VolumeSummary volume(Map<String, String> labels, Map<String, String> options) {
        return new VolumeSummary("local", "/", labels, options);
    }

    @Test
    void namesTheKeysThatAnExistingVolumeDoesNotMeet() {
        var moved =
                new VolumeDefinition(
                        "local", Map.of("type", "nfs", "o", "addr=192.0.2.2"), Map.of());

        assertThat(moved.unmetBy(volume(OWN, SHARE), true))
                .containsExactly("driver_opts.o", "labels.tier");
        assertThat(moved.unmetBy(volume(OWN, SHARE), false)).containsExactly("driver_opts.o");
        assertThat(PLAIN.unmetBy(volume(OWN, SHARE), true))
                .containsExactly("driver_opts.o", "driver_opts.type");
        assertThat(PLAIN.unmetBy(volume(OWN, Map.of()), true)).isEmpty();
        assertThat(
                        new VolumeDefinition("plugin", Map.of(), OWN)
                                .unmetBy(volume(OWN, Map.of()), true))
                .containsExactly("driver");
    }

    @Test
    void aVolumeThatOthersCreatedNeedsOnlyTheOptionsThatTheFileGives() {
        assertThat(PLAIN.unmetBy(volume(Map.of(), SHARE), true)).isEmpty();
        assertThat(new VolumeDefinition("", SHARE, OWN).unmetBy(volume(Map.of(), SHARE), true))
                .isEmpty();
        assertThat(new VolumeDefinition("", SHARE, OWN).unmetBy(volume(Map.of(), Map.of()), true))
                .isNotEmpty();
    }
}

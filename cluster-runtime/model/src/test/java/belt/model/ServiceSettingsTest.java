package belt.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.codec.RecordCodec;
import belt.model.setting.Claims;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ServiceSettingsTest {
    private static final ServiceSpec WEB = ServiceSpec.ofImage("web", "hello");

    /// The first components of a spec in version 0.3.0.
    record ReleasedSpec(String name, Map<String, String> labels, TaskSpec task, ServiceMode mode) {}

    @Test
    void anyLabelsOfAnEarlierVersionAreDecodedAndEncodedToTheSameBytes() {
        List<String> keys =
                List.of(
                        """
                        claims claims.overlap claims.default route.1.host route.1.port route.x.y acme.email schedule schedule.timezone
                        autoscale.max autoscale.cpus autoscale.memory autoscale.up_after backup-of backup.repository backup.keep other
                        """
                                .split("\\s"));
        List<String> values =
                List.of(
                        "",
                        "3",
                        "50%",
                        " b, a,,a",
                        "Shop.Test",
                        "@daily",
                        "9".repeat(30) + "G",
                        "9".repeat(30) + "h",
                        "ü\n");
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            var labels = new HashMap<String, String>();
            for (int n = random.nextInt(10); n > 0; n--) {
                labels.put(
                        "belt." + keys.get(random.nextInt(keys.size())),
                        values.get(random.nextInt(values.size())));
            }
            byte[] stored =
                    RecordCodec.of(ReleasedSpec.class)
                            .encode(new ReleasedSpec("web", labels, WEB.task(), WEB.mode()));

            ServiceSpec spec = RecordCodec.of(ServiceSpec.class).decode(stored);

            assertThat(spec.withClaims(spec.claims()).labels()).isEqualTo(labels);
            assertThat(RecordCodec.of(ServiceSpec.class).encode(spec))
                    .as("%s", labels)
                    .isEqualTo(stored);
        }
    }

    @Test
    void aMalformedSettingHasNoEffectAndLeavesTheOthersIntact() {
        ServiceSpec spec =
                WEB.withLabels(
                        Map.of(
                                "belt.route.1.host",
                                "no host",
                                "belt.autoscale.max",
                                "many",
                                "belt.claims",
                                "data-{{.Task.Slot}}"));

        assertThat(spec.routes()).isEmpty();
        assertThat(spec.autoscale()).isEmpty();
        assertThat(spec.claims(2)).containsExactly("data-2");
        assertThatThrownBy(spec::checkRoutes)
                .hasMessageContaining("belt.route.1.host is 'no host'");
        assertThatThrownBy(spec::checkAutoscale).hasMessageContaining("belt.autoscale.");
    }

    @Test
    void changedClaimsAreShownAsLabels() {
        ServiceSpec spec =
                WEB.withClaims(
                        Claims.NONE.withVolumes(List.of("a", "b")).withDefaults(List.of("b")));

        assertThat(spec.labels())
                .isEqualTo(Map.of("belt.claims", "a,b", "belt.claims.default", "b"));
        assertThat(spec.withClaims(Claims.NONE.declaring(List.of())).labels())
                .isEqualTo(Map.of("belt.claims", ""));
        assertThat(spec.withClaims(Claims.NONE)).isEqualTo(WEB);
    }
}

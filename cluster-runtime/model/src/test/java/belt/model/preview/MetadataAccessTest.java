package belt.model.preview;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.Meta;
import belt.model.Network;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetadataAccessTest {
    private static ServiceSpec on(String network) {
        var attachment = new NetworkAttachmentConfig(network, List.of(), Map.of());
        return ServiceSpec.ofImage("probe", "probe")
                .changeTask(task -> task.withNetworks(List.of(attachment)));
    }

    private static NetworkSpec spec(String name, String driver) {
        return new NetworkSpec(
                name, Map.of(), driver, Map.of(), false, false, false, false, "default", Map.of(),
                List.of(), "");
    }

    private static Network network(String name, String driver) {
        return new Network("id-" + name, Meta.NEW, spec(name, driver), 0, List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "'', host, 1",
        "back, lan, 1",
        "edited, edited, 1",
        "host, host, 0",
        "id-lan, lan, 0",
        "host, back, 0",
        "'', bridge, 0"
    })
    void onlyAServiceThatNewlyBypassesTheNodeNeedsConsent(String from, String to, int count) {
        var changes =
                new ServiceChanges(
                        from.isEmpty() ? Map.of() : Map.of("probe", on(from)),
                        List.of(new ServiceChanges.Entry("probe", on(to))),
                        List.of(spec("edited", "ipvlan")),
                        false,
                        Background.NONE);

        assertThat(
                        Exposures.of(
                                changes,
                                List.of(
                                        network("lan", "macvlan"),
                                        network("back", "overlay"),
                                        network("edited", "overlay"))))
                .hasSize(count);
    }
}

package belt.operations.applications.stack;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.NetworkAttachmentConfig;
import belt.model.ServiceSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetadataAccessTest {
    private static final Map<String, String> BEFORE =
            Map.of("id7", "macvlan", "lan", "macvlan", "back", "overlay", "edited", "overlay");
    private static final Map<String, String> AFTER =
            Map.of("lan", "macvlan", "back", "overlay", "edited", "ipvlan");

    private static List<ServiceSpec> on(String network) {
        var attachment = new NetworkAttachmentConfig(network, List.of(), Map.of());
        return network.isEmpty()
                ? List.of()
                : List.of(
                        ServiceSpec.ofImage("probe", "probe")
                                .changeTask(task -> task.withNetworks(List.of(attachment))));
    }

    @ParameterizedTest
    @CsvSource({
        "'', host, 1",
        "back, lan, 1",
        "edited, edited, 1",
        "host, host, 0",
        "id7, lan, 0",
        "host, back, 0",
        "'', bridge, 0"
    })
    void onlyAServiceThatNewlyBypassesTheNodeNeedsConsent(String from, String to, int count) {
        assertThat(MetadataAccess.opened(on(from), BEFORE, on(to), AFTER)).hasSize(count);
    }
}

package belt.operations.machines.node;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.spot.SpotLabels;
import belt.operations.workspace.cluster.MachineLabels;
import belt.provider.Machine;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeLabelsTest {
    private static List<String> at(String provider) {
        Map<String, String> labels =
                Map.of(
                        "zone",
                        "a",
                        MachineLabels.CREATOR,
                        "ada",
                        SpotLabels.NOTICES,
                        "http://127.0.0.1:1338");
        return NodeProvisioning.nodeLabels(
                Machine.named("a", "1", provider, "demo").labels(labels).build());
    }

    @Test
    void onlyAMachineAtEc2AsksForSpotNotices() {
        assertThat(at("aws")).containsExactly("zone=a", "belt.spot-notices=http://127.0.0.1:1338");
        assertThat(at("hetzner")).containsExactly("zone=a");
    }
}

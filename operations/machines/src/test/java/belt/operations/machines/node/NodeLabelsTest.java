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
                        SpotLabels.METADATA,
                        "http://127.0.0.1:1338",
                        SpotLabels.NOTICES,
                        "http://127.0.0.1:1338");
        return NodeProvisioning.nodeLabels(
                Machine.named("a", "1", provider, "demo").labels(labels).build());
    }

    @Test
    void onlyAMachineAtEc2AsksTheMetadataService() {
        assertThat(at("aws"))
                .containsExactly(
                        "zone=a",
                        "belt.ec2-metadata=http://127.0.0.1:1338",
                        "belt.spot-notices=http://127.0.0.1:1338");
        assertThat(at("hetzner")).containsExactly("zone=a");
    }
}

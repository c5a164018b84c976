package belt.daemon.join;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.ca.ClusterTls;
import belt.http.swarm.node.LocalNode;
import belt.model.Availability;
import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.EngineDescription;
import belt.model.ManagerPeer;
import belt.model.NodeDescription;
import belt.model.Platform;
import belt.model.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterBirthTest {
    private static ClusterBirth born(int dataPathPort, List<String> pools, int subnetSize) {
        var request =
                new LocalNode.InitRequest(
                        "",
                        "",
                        "",
                        dataPathPort,
                        pools,
                        subnetSize,
                        0,
                        false,
                        ClusterSpec.DEFAULT,
                        Availability.ACTIVE);
        var node =
                new NodeDescription(
                        "web1",
                        new Platform("x86_64", "linux"),
                        new Resources(1, 1, 1, List.of()),
                        new EngineDescription("", Map.of(), List.of(), ""),
                        new NodeDescription.TlsInfo("", "", ""),
                        "0.1.0");
        return ClusterBirth.of(
                request,
                node,
                "10.0.0.5",
                new ManagerPeer("10.0.0.5:2378", "10.0.0.5:2377", ""),
                Instant::now);
    }

    @Test
    void keepsWhatTheClusterWasAskedFor() {
        Cluster cluster = born(7789, List.of("10.64.0.0/12", "192.168.0.0/16"), 26).cluster();

        assertThat(cluster.addressPool()).containsExactly("10.64.0.0/12", "192.168.0.0/16");
        assertThat(cluster.subnetSize()).isEqualTo(26);
        assertThat(cluster.dataPathPort()).isEqualTo(7789);
    }

    @Test
    void itsFirstNodeNeedsNoOtherCertificate() {
        ClusterBirth birth = born(0, List.of(), 0);

        assertThat(ClusterTls.of(birth.cluster()).isFollowedBy(birth.node())).isTrue();
    }

    @Test
    void hasSwarmsDefaults() {
        Cluster cluster = born(0, List.of(), 0).cluster();

        assertThat(cluster.addressPool()).containsExactly("10.0.0.0/8");
        assertThat(cluster.subnetSize()).isEqualTo(24);
        assertThat(cluster.dataPathPort()).isEqualTo(4789);
    }
}

package belt.operations.workspace.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSitesTest {
    private static final Machine DROPLET =
            machine(
                    "d",
                    "digitalocean",
                    "203.0.113.1",
                    new MachineNetwork("digitalocean/ams3", "10.110.0.2", "203.0.113.1"));
    private static final Machine INSTANCE =
            machine(
                    "i",
                    "aws",
                    "203.0.113.2",
                    new MachineNetwork("aws/eu-west-1", "172.31.0.2", "203.0.113.2"));

    @TempDir Path folder;

    private static Machine machine(
            String name, String provider, String address, MachineNetwork network) {
        return Machine.named(name, "id-" + name, provider, "demo")
                .addresses(List.of(address))
                .network(network)
                .build();
    }

    private ClusterState cluster() {
        return new ClusterState(folder, Access.READ_WRITE);
    }

    private ClusterSites after(Machine added) {
        ClusterSites.begin(cluster());
        cluster().inventory().put(List.of(added));
        return ClusterSites.of(cluster());
    }

    @Test
    void aNewClusterHasTheSitesOfItsProviders() {
        assertThat(after(DROPLET).several()).isFalse();
        ClusterSites sites = after(INSTANCE);
        assertThat(sites.names()).containsExactly("aws/eu-west-1", "digitalocean/ams3");
        assertThat(sites.clusterAddress(DROPLET)).contains("10.110.0.2");
        assertThat(sites.publicAddress(INSTANCE)).contains("203.0.113.2");
    }

    @Test
    void aClusterOfAnEarlierVersionStaysFlatWhenItGrows() {
        cluster().inventory().put(List.of(DROPLET));
        ClusterSites sites = after(INSTANCE);
        assertThat(sites.several()).isFalse();
        assertThat(sites.network(INSTANCE)).isEqualTo(MachineNetwork.UNKNOWN);
        assertThat(sites.clusterAddress(DROPLET)).contains("203.0.113.1");
        assertThat(
                        after(
                                        machine(
                                                "own",
                                                "generic",
                                                "192.168.1.9",
                                                new MachineNetwork("home", "", "")))
                                .names())
                .containsExactly("", "home");
    }

    @Test
    void aRoutersAddressIsNoPublicAddressOfTheServerBehindIt() {
        Machine server = machine("own", "generic", "203.0.113.3", MachineNetwork.UNKNOWN);
        ClusterSites sites = after(server);
        assertThat(sites.publicAddress(server)).contains("203.0.113.3");
        new TranslatedServers(cluster()).record(server, Optional.of("192.168.1.10"));
        assertThat(sites.publicAddress(server)).isEmpty();
        assertThat(sites.clusterAddress(server)).contains("192.168.1.10");
        new TranslatedServers(cluster()).record(server, Optional.empty());
        assertThat(sites.clusterAddress(server)).contains("203.0.113.3");
    }
}

package belt.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage.MeshPort;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.model.Meta;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.Protocol;
import belt.model.ServiceId;
import belt.model.TaskId;
import belt.overlay.table.NetworkTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableFileTest {
    private static NetworkUpdate ports(MeshPort... ports) {
        return new NetworkUpdate(
                true,
                7,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(ports),
                List.of(),
                List.of(),
                List.of());
    }

    @Test
    void givesBackWhatWasWritten(@TempDir Path folder) throws IOException {
        var file = new TableFile(folder.resolve("agent/networks"));
        assertThat(file.read()).isEmpty();

        NetworkUpdate all = ports(meshPort());
        file.write(all);
        assertThat(file.read()).contains(all);

        Files.write(file.file(), new byte[] {9, 1, 2});
        assertThat(file.read()).as("another format").isEmpty();
        Files.write(file.file(), new byte[] {1, 1, 2});
        assertThat(file.read()).as("half a file").isEmpty();
    }

    @Test
    void readsEveryFormat(@TempDir Path folder) throws IOException {
        var spec =
                new NetworkSpec(
                        "safe",
                        Map.of(),
                        NetworkSpec.OVERLAY,
                        Map.of(NetworkSpec.ENCRYPTED, ""),
                        false,
                        false,
                        false,
                        false,
                        "default",
                        Map.of(),
                        List.of(),
                        "");
        var network = new Network("n1", Meta.NEW, spec, 4097, List.of());
        NetworkUpdate all = ports().withNetworks(List.of(new NetworkDelivery(network, 4789)));
        var file = new TableFile(folder.resolve("networks"));
        file.write(all);
        byte[] bytes = Files.readAllBytes(file.file());
        assertThat(bytes[0]).isEqualTo((byte) 3);
        for (byte format = 1; format <= 3; format++) {
            bytes[0] = format;
            Files.write(file.file(), bytes);
            assertThat(file.read()).contains(all);
        }
    }

    @Test
    void tellsPortsOfThisNodeFromTheClusters() {
        MeshPort local = PublishedPorts.local(new TaskId("t1"), 9000, Protocol.TCP, 80, "10.0.0.5");
        var table = new NetworkTable();
        table.apply(ports(meshPort(), local));

        assertThat(PublishedPorts.locals(table)).containsExactly(local);
    }

    private static MeshPort meshPort() {
        return new MeshPort(8080, Protocol.TCP, new ServiceId("s1"), 80, false, List.of());
    }
}

package belt.agent.describe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The tables as Linux 6.1 prints them.
class RoutedRangesTest {
    @Test
    void readsTheKernelsTables(@TempDir Path folder) throws IOException {
        Path ipv4 =
                Files.writeString(
                        folder.resolve("route"),
                        """
                        Iface	Destination	Gateway 	Flags	RefCnt	Use	Metric	Mask		MTU	Window	IRTT
                        eth0	00000000	010200C0	0003	0	0	0	00000000	0	0	0
                        eth0	000200C0	00000000	0001	0	0	0	00FFFFFF	0	0	0
                        docker0	000011AC	00000000	0001	0	0	0	0000FFFF	0	0	0
                        belt0	0000000A	4D4DFEA9	0003	0	0	0	00FFFFFF	0	0	0
                        eth0	0000FEA9	00000000	0001	0	0	1000	0000FFFF	0	0	0
                        """);
        Path ipv6 =
                Files.writeString(
                        folder.resolve("ipv6_route"),
                        """
                        fd000000000000000000000000000000 40 00000000000000000000000000000000 00 00000000000000000000000000000000 00000100 00000001 00000000 00000001     eth0
                        fe800000000000000000000000000000 40 00000000000000000000000000000000 00 00000000000000000000000000000000 00000100 00000002 00000000 00000001     eth0
                        00000000000000000000000000000000 00 00000000000000000000000000000000 00 fd000000000000000000000000000001 00000400 00000002 00000000 00000003     eth0
                        """);

        Path stub =
                Files.writeString(
                        folder.resolve("stub"), "nameserver 127.0.0.53\nnameserver ::1\n");
        Path behind =
                Files.writeString(
                        folder.resolve("behind"),
                        "# nameserver 10.9.9.9\nnameserver 10.0.0.2\nnameserver 192.0.2.1\n");

        assertThat(
                        new RoutedRanges(ipv4, ipv6, List.of(stub, behind))
                                .read(List.of("192.0.2.7", "10.5.0.9")))
                .containsExactly(
                        "10.0.0.2/32", "10.5.0.9/32", "172.17.0.0/16", "192.0.2.0/24", "fd00::/64");
        assertThat(
                        new RoutedRanges(
                                        folder.resolve("none"),
                                        folder.resolve("none"),
                                        List.of(folder.resolve("none")))
                                .read(List.of()))
                .isEmpty();
    }
}

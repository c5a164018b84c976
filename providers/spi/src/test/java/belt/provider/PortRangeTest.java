package belt.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PortRangeTest {
    @Test
    void readsPortsAndRangesOfBothProtocols() {
        assertThat(
                        Stream.of("80", "53/udp", "1-65535/tcp")
                                .map(text -> PortRange.find(text).orElseThrow().toString()))
                .containsExactly("80/tcp", "53/udp", "1-65535/tcp");
        assertThat(List.of("", "0", "65536", "9-8", "80/sctp", "80/", "-80", "99999999999"))
                .allMatch(text -> PortRange.find(text).isEmpty());
    }

    @Test
    void joinsLongRunsOfOneProtocol() {
        List<PortRange> ports =
                Stream.of("14", "10", "11", "12", "13", "13", "15/udp", "80", "81")
                        .map(text -> PortRange.find(text).orElseThrow())
                        .toList();
        assertThat(PortRange.joined(ports)).hasToString("[10-14/tcp, 80/tcp, 81/tcp, 15/udp]");
    }
}

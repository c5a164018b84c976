package belt.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PublicIpv6Test {
    @Test
    void choosesOnlyAStableGlobalAddressOfTheHostItself() {
        var lines =
                new ArrayList<>(
                        List.of(
                                "fe800000000000000000000000000001 02 40 20 80     eth0",
                                "fd000000000000000000000000000001 02 40 00 80     eth0",
                                "20010db8000000000000000000000001 02 40 00 01     eth0",
                                "20010db8000000000000000000000002 02 40 00 a0     eth0",
                                "20010db8000000000000000000000003 03 40 00 80  docker0"));
        assertThat(PublicIpv6.choose(lines)).isEmpty();

        lines.add("20010db8000000000000000000000004 02 40 00 80     eth0");
        assertThat(PublicIpv6.choose(lines)).isEqualTo("2001:db8::4");
    }
}

package belt.provider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IpAddressTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"203.0.113.7", "172.32.0.1", "100.128.0.1", "100.63.0.1", "2001:db8::1"})
    void otherNetworksReach(String address) {
        assertThat(IpAddress.isPublic(address)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.1.2.3",
                "172.31.0.9",
                "192.168.1.1",
                "100.64.0.1",
                "100.127.0.1",
                "127.0.0.1",
                "fd00::1",
                "fe80::1",
                "eth0",
                "11.1",
                "300.1.1.1",
                ""
            })
    void otherNetworksDoNotReach(String text) {
        assertThat(IpAddress.isPublic(text)).isFalse();
    }

    @Test
    void comparesAddressesAndNotTheirSpelling() {
        assertThat(IpAddress.same("fd00::1", "fd00:0:0:0:0:0:0:1")).isTrue();
        assertThat(IpAddress.same("eth0", "eth0")).isFalse();
    }

    @Test
    void resolvesNamesToIpv4First() {
        assertThat(IpAddress.resolve("localhost")).first().isEqualTo("127.0.0.1");
        assertThat(IpAddress.resolve("")).isEmpty();
    }
}

package belt.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressScopeTest {
    @ParameterizedTest
    @CsvSource({
        "HOST, 0.0.0.0 127.0.0.1 127.255.255.255 :: ::1",
        "LINK, 169.254.0.1 fe80::1 febf::1",
        "PRIVATE, 10.255.255.255 172.16.0.0 172.31.255.255 192.168.1.1 100.64.0.0 100.127.255.255 198.19.0.1 fd00::1",
        "PUBLIC, 11.0.0.0 172.15.255.255 172.32.0.0 100.63.255.255 100.128.0.0 198.20.0.0 203.0.113.7 2001:db8::1 ::a00:1"
    })
    void rangesEndWhereTheirStandardsSay(AddressScope scope, String addresses) {
        assertThat(addresses.split(" "))
                .allSatisfy(each ->
                        assertThat(AddressScope.of(InetAddress.ofLiteral(each))).isEqualTo(scope));
    }

    @Test
    void aRangeThatReachesBeyondAPrivateOneIsPublic() {
        InetAddress first = InetAddress.ofLiteral("10.0.0.0");
        assertThat(AddressScope.of(first, 8)).isEqualTo(AddressScope.PRIVATE);
        assertThat(AddressScope.of(first, 7)).isEqualTo(AddressScope.PUBLIC);
    }
}

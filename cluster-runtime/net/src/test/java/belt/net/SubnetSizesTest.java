package belt.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubnetSizesTest {
    @ParameterizedTest
    @CsvSource({
        "8, 24, 50, 24, 16",
        "8, 24, 100, 21, 16",
        "8, 24, 3000, 16, 16",
        "8, 24, 5000, 15, 15",
        "16, 24, 5, 24, 20",
        "16, 24, 3000, 19, 19",
        "20, 24, 300, 22, 22",
        "24, 24, 3000, 24, 24",
        "8, 26, 3000, 26, 16"
    })
    void fitsTheClusterAndThePool(int pool, int mask, int nodes, int regular, int ingress) {
        var sizes = new SubnetSizes(List.of(Cidr.parse("10.0.0.0/" + pool)), mask, nodes);
        assertThat(sizes.findFree(false, List.of()).map(Cidr::prefix)).contains(regular);
        assertThat(sizes.findFree(true, List.of()).map(Cidr::prefix)).contains(ingress);
    }

    @Test
    void aHundredNetworksEachHoldAGlobalServiceInThePoolThatCloudsGet() {
        var sizes = new SubnetSizes(List.of(Cidr.parse("10.192.0.0/12")), 24, 3000);
        var taken = new ArrayList<Cidr>();
        for (int i = 0; i < 100; i++) {
            Cidr subnet = sizes.findFree(i == 0, taken).orElseThrow();
            assertThat(subnet.size().longValue()).isGreaterThan(3000);
            taken.add(subnet);
        }
    }

    @Test
    void routesThatEveryNodeReportsCountOnce() {
        var taken = new ArrayList<>(Collections.nCopies(3000, Cidr.parse("10.0.0.0/9")));
        taken.addAll(
                List.of(
                        Cidr.parse("10.0.0.0/10"),
                        Cidr.parse("10.64.0.0/10"),
                        Cidr.parse("fd00::/64")));
        assertThat(
                        new SubnetSizes(List.of(Cidr.parse("10.0.0.0/8")), 24, 3000)
                                .findFree(false, taken))
                .contains(Cidr.parse("10.128.0.0/16"));
    }
}

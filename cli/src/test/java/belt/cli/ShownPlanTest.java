package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.up.UpWithoutNodes;
import belt.provider.hetzner.testkit.FakeHetzner;
import belt.provider.testkit.GeneratedCluster;
import belt.provider.testkit.SimulatedOperator;
import belt.provider.testkit.VendorAccount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `belt up` buys what its plan showed. The simulated operator also compares each purchase with the printed plan.
class ShownPlanTest {
    private static final List<String> M1 = List.of("m1");

    @TempDir private Path folder;

    private static GeneratedCluster file(String provider, String size, String options) {
        var file = GeneratedCluster.of(provider, 1, 1, Map.of());
        Map.of(
                        "size",
                        size,
                        "region",
                        "",
                        "image",
                        "",
                        "options",
                        "{admin-cidr: 192.0.2.7/32, " + options + "}")
                .forEach((key, value) -> file.set(M1, key, value));
        return file;
    }

    @ParameterizedTest
    @CsvSource({"cx23, cx33", "4gb, 4gb"})
    void aRefusedOrderIsNotRepeated(String before, String after) throws IOException {
        try (var cloud = new UnbootedCloud("hetzner", folder)) {
            var hetzner = (FakeHetzner) cloud.account;
            GeneratedCluster file = file("hetzner", before, "");
            SimulatedOperator operator = cloud.operator(file);
            hetzner.limit(0);
            assertThat(operator.up().output())
                    .contains("order m1: 1 x cx23 in fsn1", "[provider.quota]");
            hetzner.limit(1);
            List.of("fsn1", "nbg1", "hel1")
                    .forEach(location -> hetzner.reprice("cx23", location, "0.5"));
            file.set(M1, "size", after);
            assertThat(operator.up().exit()).isZero();
            assertThat(hetzner.purchases())
                    .extracting(VendorAccount.Purchase::size)
                    .containsExactly("cx33");
        }
    }

    @ParameterizedTest
    @CsvSource({"cx23, 0.0049, 0", "4gb, 0.5, 0", "cx23, 0.0047, 1"})
    void onlyALowerPriceIsAcceptedAfterTheConfirmation(String size, String price, int bought)
            throws IOException {
        try (var cloud = new UnbootedCloud("hetzner", folder)) {
            cloud.afterConfirmation =
                    () -> ((FakeHetzner) cloud.account).reprice("cx23", "fsn1", price);
            assertThat(cloud.operator(file("hetzner", size, "exact-region: true")).up().output())
                    .contains(
                            bought == 0 ? "changed after the plan was shown" : UpWithoutNodes.DONE);
            assertThat(cloud.account.purchases()).hasSize(bought);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "hetzner, size, cx33",
        "digitalocean, digitalocean-size, s-2vcpu-2gb",
        "aws, instance-type, t3.small",
        "aws, AWS_INSTANCE_TYPE, t3.small"
    })
    void theSizeOptionAppliesToNewMachines(String provider, String option, String size)
            throws IOException {
        try (var cloud = new UnbootedCloud(provider, folder)) {
            cloud.operator(file(provider, "", "")).converge();
            boolean variable = option.contains("_");
            if (variable) {
                cloud.run.env.put(option, size);
            }
            GeneratedCluster file = file(provider, "", variable ? "" : option + ": " + size);
            file.grow();
            cloud.operator(file).converge();
            assertThat(cloud.account.purchases())
                    .extracting(VendorAccount.Purchase::size)
                    .hasSize(2)
                    .doesNotHaveDuplicates()
                    .endsWith(size);
        }
    }
}

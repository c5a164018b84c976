package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.up.UpWithoutNodes;
import belt.provider.aws.testkit.FakeEc2;
import belt.provider.digitalocean.testkit.FakeDigitalOcean;
import belt.provider.digitalocean.testkit.Faults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `belt up` compares all groups together with the vendor's limits before it buys.
class QuotaCheckTest {
    @TempDir private Path folder;

    private String up(UnbootedCloud cloud, int workers, String workerOptions) throws IOException {
        Files.writeString(
                folder.resolve("belt.yaml"),
                """
                cluster: c
                provider: %s
                machines:
                  - {name: m1, role: manager, size: 2gb, options: {admin-cidr: 192.0.2.7/32}}
                  - {name: "w[1:%d]", size: 1gb, options: {admin-cidr: 192.0.2.7/32, %s}}
                """
                        .formatted(
                                cloud.account instanceof FakeEc2 ? "aws" : "digitalocean",
                                workers,
                                workerOptions));
        cloud.run.run("up", "-y", "--accept-risk", "cost");
        return cloud.run.err;
    }

    @Test
    void countsTheVcpusOfAllGroupsAndOfRunningInstances() throws IOException {
        try (var cloud = new UnbootedCloud("aws", folder)) {
            ((FakeEc2) cloud.account).faults().quota(6);
            assertThat(up(cloud, 3, ""))
                    .contains("[provider.quota]", "8 needed, 6 available", "affected machines: w3");
            assertThat(cloud.account.resources()).isEmpty();
            assertThat(up(cloud, 2, "")).contains(UpWithoutNodes.DONE);
            assertThat(up(cloud, 3, "")).contains("2 needed, 0 available");
            assertThat(up(cloud, 5, "request-spot-instance: true")).contains(UpWithoutNodes.DONE);
        }
    }

    @Test
    void countsTheAddressesOfEverySubnetThatALaunchMayUse() throws IOException {
        try (var cloud = new UnbootedCloud("aws", folder)) {
            ((FakeEc2) cloud.account).resizeSubnets("us-east-1", 28);
            assertThat(up(cloud, 33, "")).contains("34 needed, 33 available");
            assertThat(up(cloud, 12, "zone: b"))
                    .contains("subnet-us-east-1b: 12 needed, 11 available");
            assertThat(cloud.account.resources()).isEmpty();
            assertThat(up(cloud, 11, "")).contains(UpWithoutNodes.DONE);
        }
    }

    @Test
    void ordersInstancesWithoutThePermissionToReadQuotas() throws IOException {
        try (var cloud = new UnbootedCloud("aws", folder)) {
            var faults = ((FakeEc2) cloud.account).faults();
            faults.forbid("servicequotas:GetServiceQuota");
            faults.quota(4);
            assertThat(up(cloud, 1, "")).contains("cannot check", UpWithoutNodes.DONE);
            assertThat(up(cloud, 2, "")).contains("VcpuLimitExceeded");
        }
    }

    @Test
    void checksTheDropletLimitAndTheVpc() throws IOException {
        try (var cloud = new UnbootedCloud("digitalocean", folder)) {
            var ocean = (FakeDigitalOcean) cloud.account;
            ocean.dropletLimit(3);
            assertThat(up(cloud, 3, "")).contains("4 needed, 3 available");
            assertThat(ocean.resources()).isEmpty();
            assertThat(up(cloud, 2, "")).contains(UpWithoutNodes.DONE);
            ocean.raiseQuota();
            ocean.vpcPrefix(24);
            assertThat(up(cloud, 253, "")).contains("VPC", "251 needed, 250 available");
        }
    }

    @Test
    void ordersDropletsWithATokenThatCannotReadTheAccount() throws IOException {
        try (var cloud = new UnbootedCloud("digitalocean", folder)) {
            var ocean = (FakeDigitalOcean) cloud.account;
            ocean.faults().plan("GET /v2/account", Faults.Fault.FORBIDDEN, 100);
            ocean.dropletLimit(2);
            assertThat(up(cloud, 1, "")).contains("cannot check", UpWithoutNodes.DONE);
            assertThat(up(cloud, 2, "")).contains("[provider.quota]");
        }
    }
}

package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.CloudBed;
import belt.cluster.cloud.NetworkBed;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Files whose own server cannot be in the cluster are refused before a cloud has made a machine.
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RefusedSitesIT {
    @AutoClose private CloudBed bed;
    private Operator operator;

    @BeforeAll
    void startClouds(@TempDir Path folder) throws Exception {
        Needs.assumeMet();
        NetworkBed.PROGRAMS.forEach(Needs::assumeProgram);
        bed = CloudBed.start(Operator.CLONE, folder.resolve("disks"));
        operator = new Operator(Operator.CLONE, folder).with(bed.environment());
    }

    @Test
    void anUnknownInterfaceIsRefused() throws Exception {
        isRefused(
                AcrossSitesIT.withServer(bed, "worker", ", cluster-address: eth7"),
                2,
                "its cluster address eth7 is neither one of its interfaces",
                "it has eth0 (192.168.1.10)",
                "try:  belt up belt.yaml");
    }

    @Test
    void aManagerBehindNatIsRefused() throws Exception {
        isRefused(
                AcrossSitesIT.withServer(bed, "manager", ""),
                2,
                "the manager basement of site default has no public address",
                "or make it a worker",
                "beltd was uninstalled from basement",
                "try:  belt up belt.yaml");
    }

    @Test
    void aPoolInTheServersLanIsRefused() throws Exception {
        isRefused(
                "default-addr-pool: 192.168.1.128/25\ndefault-addr-pool-mask-length: 28\n"
                        + AcrossSitesIT.withServer(bed, "worker", ""),
                6,
                "the address pool 192.168.1.128/25 overlaps 192.168.1.0/24, a route, address or name server of basement",
                "beltd was uninstalled from basement",
                "try:  belt up belt.yaml");
    }

    private void isRefused(String keys, int code, String... words) throws Exception {
        operator.file("belt.yaml", "cluster: sky\n" + keys);
        try {
            Operator.Result result =
                    operator.belt("up", "-y", "--accept-risk", "cost", "belt.yaml");
            assertThat(result.err()).contains(words);
            assertThat(result.code()).isEqualTo(code);
            assertThat(bed.ec2().guests()).isEmpty();
            assertThat(bed.ocean().paid()).isEmpty();
        } finally {
            operator.belt("down", "-y", "--accept-risk", "data-loss", "belt.yaml");
        }
    }
}

package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.CloudBed;
import belt.cluster.cloud.NetworkBed;
import belt.provider.digitalocean.testkit.FakeDigitalOcean;
import belt.provider.hetzner.testkit.FakeHetzner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// `belt provider check --self-test --full` at a fake cloud that boots real machines. `-Dbelt.cloud=NAME` selects another cloud.
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProviderSelfTestIT {
    private static final String CLOUD = System.getProperty("belt.cloud", "hetzner");

    @AutoClose private CloudBed bed;
    private Operator operator;

    @BeforeAll
    void startClouds(@TempDir Path folder) throws Exception {
        Needs.assumeMet();
        NetworkBed.PROGRAMS.forEach(Needs::assumeProgram);
        bed = CloudBed.start(Operator.CLONE, folder.resolve("disks"));
        var environment = new HashMap<>(bed.environment());
        environment.put("XDG_STATE_HOME", folder.resolve("state").toString());
        operator = new Operator(Operator.CLONE, folder).with(environment);
    }

    private Running begin() throws IOException {
        return operator.begin(
                "provider", "check", CLOUD, "--self-test", "--full", "-y", "--accept-risk", "cost");
    }

    private int machines() {
        return bed.hetzner().guests().size()
                + bed.ocean().guests().size()
                + bed.ec2().guests().size();
    }

    private Running beginAndAwaitMachine() throws Exception {
        Running test = begin();
        Operator.eventually("a machine exists", () -> machines() > 0);
        return test;
    }

    @AfterEach
    void nothingIsLeft() throws Exception {
        assertThat(machines()).isZero();
        assertThat(bed.hetzner().things()).isEmpty();
        assertThat(bed.ocean().keys()).isEmpty();
        assertThat(bed.ocean().firewalls()).isEmpty();
        assertThat(bed.ec2().keysAndGroups(CloudClusterContract.EC2_REGION))
                .containsExactly("default");
        assertThat(
                        operator.belt("provider", "check", CLOUD, "--clean-up", "--plan")
                                .succeeds()
                                .out())
                .doesNotContain("belt-self-test");
    }

    @Test
    void provesAnAccount() throws Exception {
        Operator.Result result = begin().end();
        Matcher file = Pattern.compile("report: (.*)").matcher(result.err());
        assertThat(file.find()).as(result.err()).isTrue();
        String report = Files.readString(Path.of(file.group(1)));
        System.out.println(report);

        assertThat(result.succeeds().out().lines())
                .hasSize(7)
                .allMatch(line -> line.startsWith("ok "));
        assertThat(report)
                .contains("cost: ", "[address-1]", "ok      leaves nothing behind")
                .doesNotContain(FakeHetzner.TOKEN, FakeDigitalOcean.TOKEN, "SWMTKN", "198.51.100.");
    }

    @Test
    void cleansUpAfterASignal() throws Exception {
        Running test = beginAndAwaitMachine();
        test.terminate();
        Operator.Result result = test.end();

        assertThat(result.code()).as(result.err()).isIn(130, 143);
        assertThat(result.out()).contains("ok      leaves nothing behind");
    }

    @Test
    void canBeCleanedUpAfterAKill() throws Exception {
        beginAndAwaitMachine().kill();
        assertThat(machines()).isPositive();

        operator.belt("provider", "check", CLOUD, "--clean-up", "--timeout", "10s").succeeds();
    }
}

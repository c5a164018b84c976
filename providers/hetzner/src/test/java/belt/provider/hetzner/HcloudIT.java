package belt.provider.hetzner;

import static org.assertj.core.api.Assertions.assertThat;

import belt.provider.ClusterRules;
import belt.provider.MachineProvider;
import belt.provider.MachineState;
import belt.provider.ProviderContext;
import belt.provider.Selection;
import belt.provider.hetzner.testkit.FakeHetzner;
import belt.provider.testkit.FakeClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Hetzner's own client reads what belt has made in the fake, and belt sees what that client does there.
@Tag("full")
class HcloudIT {
    @TempDir private Path folder;
    private final FakeClock clock = new FakeClock();
    private final FakeHetzner cloud = new FakeHetzner(clock, Optional.empty());

    @AfterEach
    void stop() {
        cloud.close();
    }

    private String hcloud(String script) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("sh", "-ec", script).redirectErrorStream(true);
        builder.environment().clear();
        // it takes only tokens of 64 characters
        builder.environment()
                .putAll(
                        Map.of(
                                "PATH",
                                "/usr/bin:/bin",
                                "HOME",
                                folder.toString(),
                                "HCLOUD_ENDPOINT",
                                cloud.endpoint() + "/v1",
                                "HCLOUD_TOKEN",
                                FakeHetzner.TOKEN + "0".repeat(64 - FakeHetzner.TOKEN.length())));
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said.replaceAll(" +", " ").replace(" \n", "\n").strip();
    }

    @Test
    void bothClientsAgree() throws IOException, InterruptedException {
        Assumptions.assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/hcloud")),
                "needs hcloud: run apt-get install hcloud-cli");
        ProviderContext context =
                HetznerBed.context(
                                "demo",
                                folder,
                                clock,
                                Map.of("HCLOUD_ENDPOINT", cloud.endpoint().toString()))
                        .withOptions(Map.of("admin-cidr", "192.0.2.7/32"));
        try (MachineProvider provider = new HetznerType().open(context)) {
            HetznerBed.create(provider, List.of("a", "b"));
            clock.advance(Duration.ofMinutes(1));
            assertThat(
                            hcloud(
                                    "hcloud server list -l belt/cluster=demo -o noheader -o columns=name,status,type"))
                    .isEqualTo("a.demo running cx23\nb.demo running cx23");
            assertThat(hcloud("hcloud network list -o noheader -o columns=name,ip_range"))
                    .isEqualTo("belt demo eu-central 1 172.16.0.0/24");
            assertThat(hcloud("hcloud firewall describe 'belt demo all'"))
                    .contains("192.0.2.7/32", "Port:\t\t2376", "belt/cluster=demo");
            assertThat(
                            hcloud(
                                    "hcloud ssh-key list; hcloud placement-group list; hcloud location list; hcloud server-type list; hcloud image list"))
                    .contains("belt demo a", "Falkenstein", "cax11", "debian-12");

            hcloud(
                    "hcloud server poweroff a.demo; hcloud server add-label a.demo tier=db; hcloud server delete b.demo; hcloud firewall add-rule 'belt demo all' --direction in --protocol gre --source-ips 192.0.2.0/24");
            clock.advance(Duration.ofMinutes(1));
            assertThat(provider.list(Selection.cluster()))
                    .singleElement()
                    .satisfies(left -> {
                        assertThat(left.state()).isEqualTo(MachineState.STOPPED);
                        assertThat(left.labels()).isEqualTo(Map.of("tier", "db"));
                    });
            provider.apply(
                    provider.firewall(
                            ClusterRules.of(List.of("192.0.2.8/32"), List.of(22), List.of())));
            assertThat(hcloud("hcloud firewall describe 'belt demo all'"))
                    .contains("gre", "192.0.2.8/32")
                    .doesNotContain("192.0.2.7");
        }
    }
}

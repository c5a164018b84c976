package belt.provision.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.StopRequest;
import belt.provider.Machine;
import belt.provision.FakeBundle;
import belt.provision.LocalMachines;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.step.BundleCarrier;
import belt.provision.step.BundleUpdates;
import belt.provision.step.NodeBundle;
import belt.provision.step.Plan;
import belt.provision.step.Step;
import belt.provision.step.StepRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Bundles travel between local machines, each with a network of its own.
@Tag("full")
class NeighbourCarrierIT {
    private static final String FILES =
            "cd /opt/belt/1.2 && find . -type f ! -name .sha256 -printf '%p %m %Ts\\n' | sort"
                    + " && find . -type f -exec sha256sum {} + | sort";

    @TempDir Path folder;

    @Test
    void sendsABundleOnceAndOfTheNextOneOnlyWhatIsNew() throws Exception {
        makeJava(folder.resolve("content-1.0/runtime"));
        NodeBundle bundle = FakeBundle.write(folder, "1.0");
        try (var hosts = LocalMachines.make(folder.resolve("state"), "tini", "m1", "m2", "m3")) {
            SshClient client = hosts.client();
            Machine first = hosts.machines().getFirst();
            Machine second = hosts.machines().get(1);
            Machine apart = hosts.machines().getLast();
            said(client, first, drop(apart));

            try (var carrier = new NeighbourCarrier(client, 3, 3, 1)) {
                install(client, first, new StepRunner(carrier), bundle, "");
                install(client, second, new StepRunner(carrier), bundle, "");
                assertThat(carrier.passedOn()).isEqualTo(1);
                assertThat(said(client, first, "ls -A /opt/belt")).isEqualTo("1.0\n");

                install(client, apart, new StepRunner(carrier), bundle, "");
                assertThat(carrier.passedOn()).isEqualTo(1);
                assertThat(said(client, first, "nft list set ip apart tries"))
                        .as("the ports from which it has tried: one or two, then it gave up")
                        .containsPattern("elements = \\{ \\d+(,\\s+\\d+)? }");
                assertThat(said(client, apart, "ls -A /opt/belt")).isEqualTo("1.0\n");
            }
            assertThat(said(client, first, "grep -l [P]assOn /proc/[0-9]*/cmdline")).isEmpty();
            assertThat(said(client, second, "ls -A /opt/belt")).isEqualTo("1.0\n");

            try (var carrier = NeighbourCarrier.keeping(client, 3, 3, List.of())) {
                install(client.compressing(), second, new StepRunner(carrier), bundle, "");
            }
            var holders = List.of(LocalMachines.target(apart), LocalMachines.target(second));
            try (var later = NeighbourCarrier.keeping(client, 3, 3, holders)) {
                install(client, first, new StepRunner(later), bundle, "");
                assertThat(later.passedOn()).as("from the kept archive").isEqualTo(1);
            }

            upgrades(client, apart);
        }
    }

    private static void makeJava(Path runtime) throws IOException {
        Files.createDirectories(runtime.getParent());
        int code =
                ToolProvider.findFirst("jlink")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "--add-modules",
                                "java.base",
                                "--output",
                                runtime.toString());
        assertThat(code).isZero();
    }

    private void upgrades(SshClient client, Machine machine) throws Exception {
        var sizes = new ArrayList<Long>();
        BundleCarrier measuring =
                (session, bundle, path, progress) -> {
                    sizes.add(size(bundle));
                    BundleCarrier.upload().bring(session, bundle, path, progress);
                };
        byte[] library = new byte[1_000_000];
        new Random(1).nextBytes(library);
        for (String version : List.of("1.1", "1.2")) {
            Path lib = Files.createDirectories(folder.resolve("content-" + version + "/lib"));
            Files.write(lib.resolve("library.jar"), library);
            var classes = new ArrayList<>(IntStream.range(0, 100).boxed().toList());
            classes.set(40, version.hashCode());
            Files.write(lib.resolve("belt-core-" + version + ".jar"), FakeBundle.jar(classes));
        }
        install(client, machine, new StepRunner(measuring), FakeBundle.write(folder, "1.1"), "");

        NodeBundle newer = FakeBundle.write(folder, "1.2");
        try (var updates = new BundleUpdates()) {
            install(client, machine, new StepRunner(measuring, updates), newer, "1.1");
        }
        String updated = said(client, machine, FILES);
        install(client, machine, new StepRunner(measuring), newer, "");

        assertThat(updated).contains("./bin/beltd 755 ").isEqualTo(said(client, machine, FILES));
        assertThat(sizes.get(1)).isLessThan(10_000);
        assertThat(sizes.get(2)).isGreaterThan(1_000_000);
    }

    private static long size(NodeBundle bundle) {
        try {
            return Files.size(bundle.archive());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /// A machine ignores another one's requests for bundles, as behind a firewall.
    private static String drop(Machine from) {
        return "nft add table ip apart"
                + " && nft add set ip apart tries '{ type inet_service; flags dynamic; }'"
                + " && nft add chain ip apart in '{ type filter hook input priority 0; }'"
                + " && nft add rule ip apart in ip saddr "
                + from.addresses().getFirst()
                + " tcp dport "
                + PassingScripts.PORT
                + " add @tries '{ tcp sport }' drop && echo ok";
    }

    private static void install(
            SshClient client, Machine machine, StepRunner runner, NodeBundle bundle, String base)
            throws InterruptedException {
        try (SshSession session = client.connect(LocalMachines.target(machine))) {
            var step = new Step.InstallBundle(bundle, "", base);
            runner.run(
                    session,
                    new Plan(machine.name(), List.of(step), List.of()),
                    _ -> {},
                    StopRequest.NEVER);
        }
    }

    private static String said(SshClient client, Machine machine, String script)
            throws InterruptedException {
        try (SshSession session = client.connect(LocalMachines.target(machine))) {
            return session.run(RemoteCommand.of(script)).stdout();
        }
    }
}

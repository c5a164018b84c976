package belt.cli.command.provider;

import belt.cli.command.Execution;
import belt.cli.problem.CliProblem;
import belt.cli.term.VisibleText;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.operations.up.PortProbe;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineSpec;
import belt.provider.selftest.Step;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The steps of `--self-test --full`: the life of a cluster with a manager and a worker, through the commands that an operator would use.
///
/// @param options the provider's
record ClusterSelfTest(
        SelfTestCommands belt,
        SelfTestCleanup cleanup,
        MachineSpec spec,
        Map<String, String> options) {
    private static final String MANAGER = "manager";
    private static final String WORKER = "worker";
    private static final List<String> ROLES = List.of(MANAGER, WORKER);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(2);
    private static final int HTTP_TIMEOUT_MILLIS = 10_000;
    private static final int MAX_PAGE_BYTES = 1024;

    /// Many full packets, which do not arrive if an MTU is wrong.
    private static final int TRANSFER_BYTES = 1_000_000;

    private static final String SERVER_COMMAND =
            "busybox head -c " + TRANSFER_BYTES + " /dev/zero >/www/large && exec hello";

    /// Skips the remaining steps after a failure.
    void run(Consumer<Step.Finding> findings) throws InterruptedException {
        boolean failed = false;
        for (Step step : steps()) {
            Step.Verdict verdict =
                    failed ? new Step.Verdict.Skipped("an earlier step failed") : step.run();
            findings.accept(new Step.Finding(step.promise(), verdict));
            failed |= verdict instanceof Step.Verdict.Broken;
        }
        if (failed) {
            collectDiagnostics();
        }
    }

    private List<Step> steps() {
        return List.of(
                step("forms a cluster of two machines", this::create),
                step("connects containers over an overlay network", this::checkOverlay),
                step("serves published ports on both machines", this::checkPorts),
                step("recovers from a reboot of both machines", this::reboot),
                step("removes a machine", this::removeWorker),
                step("removes the cluster", this::removeCluster));
    }

    private static Step step(String promise, Execution.Step work) {
        return new Step(
                promise,
                () -> {
                    work.run();
                    return new Step.Verdict.Kept();
                });
    }

    private String machine(String role) {
        return belt.directory().machine(role);
    }

    private static int port(String role) {
        return 8080 + ROLES.indexOf(role);
    }

    private void create() throws InterruptedException {
        ClusterState files = belt.directory().state();
        var cluster =
                new StringBuilder(
                        "cluster: %s\nprovider: %s\nstack: compose.yaml\nmachines:\n"
                                .formatted(files.name(), quoted(cleanup.type().name())));
        var compose = new StringBuilder("name: test\nservices:\n");
        String settings =
                options.entrySet().stream()
                        .map(each -> quoted(each.getKey()) + ": " + quoted(each.getValue()))
                        .collect(Collectors.joining(", "));
        for (String role : ROLES) {
            cluster.append(
                    "  - {name: %s, role: %s, size: %s, region: %s, image: %s, options: {%s}}\n"
                            .formatted(
                                    machine(role),
                                    role,
                                    quoted(spec.size()),
                                    quoted(spec.region()),
                                    quoted(spec.image()),
                                    settings));
            compose.append(
                    """
                    %1$s:
                      image: hello
                      entrypoint: [sh, -c, %2$s]
                      ports: ["%3$s:80"]
                      deploy: {placement: {constraints: [node.role==%1$s]}}
                    """
                            .formatted(role, quoted(SERVER_COMMAND), port(role))
                            .indent(2));
        }
        files.write("belt.yaml", cluster.toString().replace("$", "$$") + "variables: {}\n");
        files.write("compose.yaml", compose.toString());
        belt.run("up", "-y", "--accept-risk", "cost", "belt.yaml");
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    private void checkOverlay() throws InterruptedException {
        for (String role : ROLES) {
            String peer = role.equals(MANAGER) ? WORKER : MANAGER;
            String download =
                    "s=$(command -v sudo); $s docker exec $($s docker ps -q -f name=test_%s) busybox timeout 20 busybox wget -qO- http://%s/large | wc -c"
                            .formatted(role, peer);
            eventually(() -> {
                String bytes = belt.query("ssh", machine(role), "--", download);
                if (!bytes.equals(Integer.toString(TRANSFER_BYTES))) {
                    throw failure(
                            "the container on the %s received %s of %s bytes from the %s"
                                    .formatted(role, bytes, TRANSFER_BYTES, peer));
                }
            });
        }
    }

    private void checkPorts() throws InterruptedException {
        for (String entry : ROLES) {
            String address = belt.query("ip", machine(entry));
            for (String role : ROLES) {
                String url = "http://" + new PortProbe(address, port(role)).place() + "/";
                eventually(() -> {
                    String page = fetch(url);
                    if (!page.contains("on node " + machine(role))) {
                        throw failure(
                                url
                                        + " was not served by the "
                                        + role
                                        + ": "
                                        + VisibleText.of(page));
                    }
                });
            }
        }
    }

    private static String fetch(String url) {
        try {
            var connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(HTTP_TIMEOUT_MILLIS);
            connection.setReadTimeout(HTTP_TIMEOUT_MILLIS);
            connection.setInstanceFollowRedirects(false);
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readNBytes(MAX_PAGE_BYTES), StandardCharsets.UTF_8);
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            throw failure(url + " does not respond: " + e.getMessage());
        }
    }

    private void reboot() throws InterruptedException {
        for (String role : ROLES.reversed()) {
            String before = bootIdentity(role);
            belt.run("restart", "-y", "--accept-risk", "lose-quorum", machine(role));
            eventually(() -> {
                if (bootIdentity(role).equals(before)) {
                    throw failure("the " + role + " did not reboot");
                }
            });
        }
        checkOverlay();
        checkPorts();
    }

    /// Includes the start time of init, because local machines share the host's kernel.
    private String bootIdentity(String role) throws InterruptedException {
        return belt.query(
                "ssh",
                machine(role),
                "--",
                "cat /proc/sys/kernel/random/boot_id && cut -d ' ' -f 22 /proc/1/stat");
    }

    private void removeWorker() throws InterruptedException {
        belt.run("service", "rm", "-y", "test_" + WORKER);
        belt.run("rm", "-y", "--accept-risk", "data-loss", machine(WORKER));
        awaitMachines(List.of(machine(MANAGER)));
    }

    private void removeCluster() throws InterruptedException {
        belt.run("down", "-y", "--accept-risk", "data-loss", "belt.yaml");
        awaitMachines(List.of());
    }

    private void awaitMachines(List<String> expected) throws InterruptedException {
        eventually(
                cleanup.timeout(),
                () -> {
                    List<String> listed = cleanup.machines().stream().map(Machine::name).toList();
                    if (!listed.equals(expected)) {
                        throw failure("the provider lists " + listed + " instead of " + expected);
                    }
                });
    }

    private void collectDiagnostics() throws InterruptedException {
        ClusterState cluster = belt.directory().cluster();
        List<Machine> machines = cluster.inventory().read().machines();
        if (machines.isEmpty()) {
            return;
        }
        belt.call().out().say("collecting diagnostics for the report");
        collect("ls");
        if (machines.stream().anyMatch(cluster::becameNode)) {
            collect("stack", "ps", "test");
            collect("doctor");
        }
        for (Machine machine : machines) {
            collect(
                    "ssh",
                    machine.name(),
                    "--",
                    "uname -srm; head -n 1 /etc/os-release; ip -4 addr; cloud-init status; $(command -v sudo) journalctl --no-pager -n 100 -u beltd -u docker");
        }
    }

    private void collect(String... words) throws InterruptedException {
        try {
            belt.query(words);
        } catch (BeltException.OperationFailed _) {
            // The report has the command's error.
        }
    }

    private void eventually(Execution.Step check) throws InterruptedException {
        eventually(Collections.min(List.of(CHECK_TIMEOUT, cleanup.timeout())), check);
    }

    private static void eventually(Duration timeout, Execution.Step check)
            throws InterruptedException {
        Deadline deadline = Deadline.in(timeout);
        while (true) {
            try {
                check.run();
                return;
            } catch (BeltException.OperationFailed | BeltException.Unreachable e) {
                if (!deadline.pause(INTERVAL)) {
                    throw e;
                }
            }
        }
    }

    private static BeltException failure(String message) {
        return new BeltException.OperationFailed(CliProblem.SELF_TEST, message);
    }
}

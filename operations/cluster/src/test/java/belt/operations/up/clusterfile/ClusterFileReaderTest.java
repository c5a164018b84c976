package belt.operations.up.clusterfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.PublishedPort;
import belt.core.BeltException;
import belt.model.Resources;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.state.ProxySettings;
import belt.operations.workspace.file.OperatorFile;
import belt.provision.system.SystemRelease;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterFileReaderTest {
    private static ClusterFile parse(String text) {
        return ClusterFileReader.parse("belt.yaml", text);
    }

    private static void refuses(String text, String message) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage(message);
    }

    @Test
    void readsTheQuickstart() {
        Path path = Path.of("../../examples/quickstart.yaml");
        ClusterFile file =
                ClusterFileReader.read(
                        new ClusterTemplate(
                                        path.toString(),
                                        OperatorFile.text(path),
                                        _ -> Optional.empty())
                                .instance(),
                        5,
                        Map.of());
        assertThat(file.name()).isEqualTo("quickstart");
        assertThat(file.managers()).isEqualTo(3);
        assertThat(file.names())
                .containsExactly("manager1", "manager2", "manager3", "worker1", "worker2");
        assertThat(file.services())
                .containsExactly(
                        new ClusterFile.Service(
                                ServiceSpec.ofImage("web", "hello")
                                        .withReplicas(4)
                                        .withPorts(
                                                List.of(
                                                        new PublishedPort(8080, 80, "tcp", false)
                                                                .config())),
                                Set.of("image", "replicas", "ports"),
                                "../../examples/quickstart.yaml:17:5"));
    }

    @Test
    void takesTheSystemThatMachinesAreToBeTreatedAs() {
        String text = "cluster: c\nmachines:\n  - {name: m1, role: manager, os: '%s'}\n";

        assertThat(parse(text.formatted("debian:12")).machines().getFirst().system())
                .contains(SystemRelease.parse("debian:12"));
        refuses(text.formatted("haiku"), "belt.yaml:3:35: unknown operating system 'haiku'");
    }

    @Test
    void splitsACommandAsAShellDoes() {
        assertThat(parse(withCommand("sh -c 'echo hi'")).services().getFirst().wanted().command())
                .containsExactly("sh", "-c", "echo hi");
        assertThatThrownBy(() -> parse(withCommand("echo it's")))
                .hasMessageContaining("command has an unterminated quote");
    }

    private static String withCommand(String command) {
        return """
        cluster: c
        machines: [{name: a, role: manager}]
        services:
          s:
            image: alpine
            command: %s
        """
                .formatted(command);
    }

    @Test
    void readsEveryKeyOfAService() {
        ClusterFile file =
                parse(
                        """
                        cluster: c
                        machines: [{name: a, role: manager}]
                        services:
                          s:
                            runtime: exec
                            command: sleep 100
                            mode: global
                            replicas: 2
                            ports: [80, "53:53/udp@host"]
                            env: {A: b}
                            constraints: [node.role==worker]
                            labels: [x=y]
                            memory: 64mb
                            cpus: 0.5
                        """);
        assertThat(file.services())
                .containsExactly(
                        new ClusterFile.Service(
                                ServiceSpec.ofProcess("s", List.of("sleep", "100"))
                                        .withLabels(Map.of("x", "y"))
                                        .changeContainer(container -> container.env(List.of("A=b")))
                                        .withConstraints(List.of("node.role==worker"))
                                        .withMode(new ServiceMode.Global())
                                        .withPorts(
                                                List.of(
                                                        new PublishedPort(0, 80, "tcp", false)
                                                                .config(),
                                                        new PublishedPort(53, 53, "udp", true)
                                                                .config()))
                                        .changeTask(task ->
                                                task.withLimits(
                                                        new Resources(
                                                                500_000_000,
                                                                64L << 20,
                                                                0,
                                                                List.of()))),
                                Set.of(
                                        "runtime",
                                        "command",
                                        "mode",
                                        "replicas",
                                        "ports",
                                        "env",
                                        "constraints",
                                        "labels",
                                        "memory",
                                        "cpus"),
                                "belt.yaml:5:5"));
    }

    @Test
    void namesTheNearestKeyAndThePlace() {
        assertThatThrownBy(() -> parse("cluster: c\nmachines:\n  - name: a\n    rolle: manager\n"))
                .hasMessage("belt.yaml:4:5: unknown key rolle")
                .satisfies(e ->
                        assertThat(((BeltException) e).detail()).contains("did you mean role?"));
    }

    @Test
    void saysWhereTheYamlBreaks() {
        assertThatThrownBy(() -> parse("cluster: c\nmachines: [\n  - name: a\n"))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessageStartingWith("belt.yaml:");
    }

    @Test
    void refusesWhatCannotBe() {
        refuses("machines: []\n", "belt.yaml:1:1: the key cluster is missing");
        refuses(
                "cluster: c\nmachines: [{name: a}]\n",
                "belt.yaml:2:11: no machine has the role manager");
        refuses(
                "cluster: c\nmachines: [{name: a, role: boss}]\n",
                "belt.yaml:2:28: role is 'boss', expected manager or worker");
        refuses(
                "cluster: c\nmachines: [{name: 'a[1:2]', role: manager}, {name: a2}]\n",
                "belt.yaml:1:1: the machine a2 is defined twice, at belt.yaml:2:12 and belt.yaml:2:45");
        refuses(
                "cluster: c\nmachines: [{name: a, role: manager}]\nservices: {w: {image: x, ports: ['x:80']}}\n",
                "belt.yaml:3:34: ports is 'x:80', invalid port 'x': expected PUBLISHED:TARGET, such as 8080:80");
        refuses(
                "cluster: c\nmachines: [{name: a, role: manager}]\nservices: {w: {replicas: 2}}\n",
                "belt.yaml:3:15: the key image is missing");
    }

    @Test
    void pointsAtABrokenRange() {
        assertThatThrownBy(() -> parse("cluster: c\nmachines: [{name: 'a[3:1]', role: manager}]\n"))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessageStartingWith("belt.yaml:2:19: ");
    }

    @Test
    void aPatternMakesAsManyNamesAsTheOperatorAllows() {
        String text = "cluster: c\nmachines: [{name: 'm[1:12]', role: manager}]";
        assertThatThrownBy(() -> ClusterFileReader.parse("f", text, 11, Map.of()))
                .hasMessageContaining("expands to 12 names, more than the limit of 11");
        assertThat(ClusterFileReader.parse("f", text, 12, Map.of()).names()).hasSize(12);
    }

    @Test
    void aPoolOfAddressesThatNoTaskCanHaveIsRefused() {
        for (String pool : List.of("127.0.0.0/8", "169.254.0.0/16", "224.1.0.0/16", "0.0.0.0/0")) {
            String file =
                    "cluster: a\ndefault-addr-pool: "
                            + pool
                            + "\nmachines: [{name: m1, role: manager}]\n";
            assertThatThrownBy(() -> ClusterFileReader.parse("a.yaml", file))
                    .hasMessageContaining(pool + " contains loopback");
        }
    }

    @Test
    void readsProxySettingsAndRejectsWhatIsNoRange() {
        String file = "cluster: a\nmachines: [{name: n, role: manager}]\nproxy: ";
        assertThat(
                        ClusterFileReader.parse(
                                        "belt.yaml",
                                        file + "{trusted_proxies: [192.0.2.1], access_log: true}")
                                .proxy())
                .isEqualTo(new ProxySettings(List.of("192.0.2.1/32"), List.of(), true));
        assertThatThrownBy(
                        () -> ClusterFileReader.parse("belt.yaml", file + "{proxy_protocol: true}"))
                .hasMessageContainingAll("belt.yaml:3", "not an IP address or range");
    }

    @Test
    void composeIsAnAliasOfStack() {
        String head = "cluster: c\nmachines: [{name: a, role: manager}]\n";
        for (String key : List.of("stack", "compose")) {
            assertThat(
                            ClusterFileReader.parse("app/f", head + key + ": [a.yaml, b.yaml]")
                                    .compose())
                    .containsExactly("app/a.yaml", "app/b.yaml");
        }
        assertThatThrownBy(() -> ClusterFileReader.parse("f", head + "stack: a\ncompose: b"))
                .hasMessage("f:3:8: stack and compose cannot be used together");
        assertThatThrownBy(() -> ClusterFileReader.parse("f", head + "stack: a\nproject: ."))
                .hasMessageContaining("project and stack");
    }
}

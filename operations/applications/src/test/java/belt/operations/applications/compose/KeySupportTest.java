package belt.operations.applications.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.model.Dialect;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.operations.SilentEnvironment;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.plan.ServiceStep;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

class KeySupportTest {
    private static final String FILE =
            """
            services:
              web:
                image: hello
                %s
              db: {image: hello, volumes: ['data:/data']}
            volumes: {data: {}}
            networks:
              back: {driver: bridge}
            secrets: {f: {external: true}}
            configs: {f: {external: true}}
            """;

    @TempDir private Path folder;

    private Compose read(Dialect dialect, String text) throws IOException {
        Files.writeString(folder.resolve("compose.yaml"), text);
        Environment environment = SilentEnvironment.of(folder, Map.of(), "");
        var findings = Findings.none();
        var project =
                new Project(
                        dialect,
                        folder,
                        new Variables(dialect, findings, _ -> Optional.empty()),
                        findings);
        return new ComposeReader(List.of("compose.yaml"), List.of(), folder, environment)
                .read(project, dialect, List.of(), /* strict= */ false);
    }

    private StackSpec convert(Compose compose) {
        return ProjectConverter.convert("app", compose, SilentEnvironment.of(folder, Map.of(), ""));
    }

    @Test
    void aSettingThatExpectsDockersAddressRangeGetsANotice() throws IOException {
        String project =
                """
                services:
                  wiki: {image: hello, environment: {REAL_IP_FROM: 'hunter2,172.16.0.0/12'}}
                  edge: {image: hello, command: ['--trusted=172.18.0.0/16']}
                  wide: {image: hello, environment: {FROM: '10.0.0.0/8 172.16.0.0/12'}}
                  lan: {image: hello, environment: {FROM: '172.32.0.0/16', DB: 172.17.0.5}}
                """;
        assertThat(convert(read(Dialect.COMPOSE, project)).source().notices())
                .map(notice -> notice.substring(0, notice.indexOf(',')))
                .containsExactlyInAnyOrder(
                        "app_wiki: REAL_IP_FROM has 172.16.0.0/12",
                        "app_edge: the command has 172.18.0.0/16");

        String subnet = "networks: {default: {ipam: {config: [{subnet: 172.18.4.0/24}]}}}\n";
        assertThat(convert(read(Dialect.COMPOSE, project + subnet)).source().notices()).isEmpty();
    }

    private ServiceSpec service(Compose compose, String name) {
        return Objects.requireNonNull(convert(compose).services().get("app_" + name));
    }

    private List<Object> effect(Dialect dialect, String line) throws IOException {
        StackSpec stack = convert(read(dialect, FILE.formatted(line)));
        return List.of(stack.services(), stack.source().dependencies(), stack.source().pulls());
    }

    @TestFactory
    Stream<DynamicTest> everyKeyIsHonouredOrReported() throws IOException {
        Files.writeString(folder.resolve("values"), "A=1");
        Files.writeString(folder.resolve("Dockerfile"), "FROM scratch");
        return Files.readAllLines(Path.of("src/test/resources/compose/service-keys.txt")).stream()
                .skip(1)
                .map(line -> line.split(" ", 2))
                .map(parts -> DynamicTest.dynamicTest(parts[1], () -> check(parts[0], parts[1])));
    }

    // Dynamic tests share the project directory.
    private synchronized void check(String outcome, String line) throws IOException {
        String key = "web." + line.substring(0, line.indexOf(':'));
        String text = FILE.formatted(line);
        switch (outcome) {
            case "honoured" ->
                    assertThat(effect(Dialect.COMPOSE, line))
                            .isNotEqualTo(effect(Dialect.COMPOSE, ""));
            case "redundant" ->
                    assertThat(effect(Dialect.COMPOSE, line))
                            .isEqualTo(effect(Dialect.COMPOSE, ""));
            case "ignored" ->
                    assertThat(read(Dialect.COMPOSE, text).notices())
                            .anySatisfy(notice ->
                                    assertThat(notice)
                                            .contains("compose.yaml:4:", key, "is ignored"));
            default ->
                    assertThatThrownBy(() -> read(Dialect.COMPOSE, text))
                            .hasMessageContainingAll("compose.yaml:4:", key, "is not supported");
        }
    }

    @Test
    void aStackKeepsIgnoringWhatDockerStackDeployIgnores() throws IOException {
        for (String line :
                List.of(
                        "privileged: true",
                        "privileged: perhaps",
                        "devices: [/dev/dri]",
                        "pid: host",
                        "gpus: all",
                        "container_name: a",
                        "links: ['db:a']",
                        "group_add: [a]",
                        "network_mode: service:db",
                        "security_opt: [a=b]",
                        "platform: linux/amd64")) {
            assertThat(effect(Dialect.STACK, line)).isEqualTo(effect(Dialect.STACK, ""));
            assertThat(read(Dialect.STACK, FILE.formatted(line)).notices().toString())
                    .contains(line.substring(0, line.indexOf(':')));
        }
        assertThat(effect(Dialect.STACK, "volumes: ['/a:/a:Z']"))
                .isEqualTo(effect(Dialect.STACK, "volumes: ['/a:/a']"));
    }

    @Test
    void bridgesAndInheritedVolumesWorkWithBothTools() throws IOException {
        for (Dialect dialect : Dialect.values()) {
            Compose compose =
                    read(
                            dialect,
                            FILE.formatted("networks: [back]\n    volumes_from: ['db:ro']")
                                    + "---\n");

            assertThat(convert(compose).networks().values())
                    .extracting(NetworkSpec::driver)
                    .containsExactly("overlay", "overlay");
            assertThat(service(compose, "web").container().mounts())
                    .singleElement()
                    .matches(mount -> mount.readOnly() && mount.source().equals("app_data"));
            assertThat(service(compose, "db").container().mounts())
                    .singleElement()
                    .matches(mount -> !mount.readOnly());
        }
    }

    @Test
    void containerNamesAndLinksBecomeAliases() throws IOException {
        Compose compose =
                read(
                        Dialect.COMPOSE,
                        FILE.formatted("container_name: front\n    links: ['db:mysql']"));

        assertThat(service(compose, "web").task().networks().getFirst().aliases())
                .containsExactlyInAnyOrder("web", "front");
        assertThat(service(compose, "db").task().networks().getFirst().aliases())
                .containsExactlyInAnyOrder("db", "mysql", "app-db-1");
        assertThat(compose.notices())
                .anyMatch(notice -> notice.endsWith("can resolve the alias mysql"));
    }

    @Test
    void thePlanHighlightsHostAccess() throws IOException {
        Compose compose =
                read(
                        Dialect.COMPOSE,
                        FILE.formatted(
                                "privileged: true\n    security_opt: ['seccomp:unconfined']"));

        assertThat(new ServiceStep.CreateService(service(compose, "web")).planned().fieldLines())
                .containsExactly(
                        "! host access: privileged, seccomp=unconfined (needs the role admin)");
    }

    @Test
    void listsAllProblemsOfEnabledServicesAtOnce() {
        String text =
                """
                services:
                  base: {image: hello, profiles: [off], pid: 'service:dns'}
                  web: {extends: base, profiles: !reset [], dns: 10.9.0.2}
                  dns: {image: hello, networks: {back: {ipv4_address: 10.9.0.2}}}
                networks:
                  back:
                    driver_opts:
                      com.docker.network.bridge.name: br0
                      com.docker.network.bridge.host_binding_ipv4: 127.0.0.1
                """;

        assertThatThrownBy(() -> read(Dialect.COMPOSE, text))
                .hasMessageContainingAll("compose.yaml:2:", "web.pid")
                .isInstanceOfSatisfying(
                        BeltException.class,
                        e ->
                                assertThat(e.detail().orElseThrow().lines())
                                        .satisfiesExactly(
                                                line ->
                                                        assertThat(line)
                                                                .contains(
                                                                        ":4:",
                                                                        "not supported",
                                                                        "10.9.0.2 in web"),
                                                line ->
                                                        assertThat(line)
                                                                .contains(
                                                                        ":9:",
                                                                        "host_binding_ipv4 is not supported"),
                                                line ->
                                                        assertThat(line)
                                                                .contains(
                                                                        ":8:", "name is ignored")));
    }

    @Test
    void aLinkImpliesARestartUnlessTheDependencyIsExplicit() throws IOException {
        String[] restart = {"services", "web", "depends_on", "db", "restart"};
        String implied = FILE.formatted("links: [db]");
        String explicit = FILE.formatted("links: [db]\n    depends_on: [db]");

        assertThat(read(Dialect.COMPOSE, implied).content().flag(restart)).isTrue();
        assertThat(read(Dialect.COMPOSE, explicit).content().flag(restart)).isFalse();
    }
}

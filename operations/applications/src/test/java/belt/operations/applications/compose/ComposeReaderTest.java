package belt.operations.applications.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.json.Json;
import belt.core.json.JsonObject;
import belt.model.Dialect;
import belt.operations.SilentEnvironment;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

class ComposeReaderTest {
    @TempDir private Path folder;
    private final Map<String, String> env = new HashMap<>(Map.of("HOME", "/home/ada", "TAG", "3"));

    private Compose read(String... texts) {
        var names = new String[texts.length];
        try {
            for (int i = 0; i < texts.length; i++) {
                names[i] = (char) ('a' + i) + ".yaml";
                Files.writeString(folder.resolve(names[i]), texts[i]);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return ComposeReader.read(List.of(names), folder, io(""));
    }

    private Environment io(String in) {
        return SilentEnvironment.of(folder, env, in);
    }

    /// The long form of a service `a` with this body.
    private String service(String body) {
        Compose compose = read("services: {a: {image: x, " + body + "}}\nvolumes: {data: }");
        JsonObject service = compose.section("services").get("a");
        return service == null ? "" : Json.compact(service.remove("image").members());
    }

    private void refuses(String text, String message) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage(message);
    }

    @Test
    void variablesAreFilledIn() {
        env.put("EMPTY", "");
        assertThat(service("hostname: '$TAG-${TAG}${EMPTY:-e}${EMPTY-no}${NO:-n$TAG}${NO-$$}$$'"))
                .isEqualTo("{\"hostname\":\"3-3en3$$\"}");
        assertThat(service("hostname: '${TAG:+set}${NO:+no}${EMPTY+there}${NO:-${TAG:-x}}'"))
                .isEqualTo("{\"hostname\":\"setthere3\"}");
        assertThat(service("deploy: {replicas: $TAG}")).isEqualTo("{\"deploy\":{\"replicas\":3}}");
        refuses(
                "services:\n  a:\n    image: x:${VERSION:?say which}",
                "a.yaml:3:12: the variable VERSION is not set: say which");
        assertThat(service("hostname: 'a$ $(b)$'")).isEqualTo("{\"hostname\":\"a$ $(b)$\"}");
        assertThat(read("services: {a: {image: x, user: $NO}}").notices())
                .containsExactly("these variables are not set and default to an empty string: NO");
    }

    @Test
    void theFileDotEnvAddsVariables() throws IOException {
        Files.writeString(
                folder.resolve(".env"),
                """
                # for everybody
                export TAG=9
                PORT=8080 # the usual one
                URL="http://$HOST:${PORT}/\\tx"
                PLAIN='$PORT # kept'

                """);
        env.put("HOST", "example.org");
        assertThat(service("environment: ['A=$TAG', 'B=$URL', 'C=$PLAIN', PORT]"))
                .isEqualTo(
                        "{\"environment\":{\"A\":\"3\",\"B\":\"http://example.org:8080/\\tx\",\"C\":\"$PORT # kept\",\"PORT\":\"8080\"}}");
        Files.writeString(folder.resolve("one.env"), "PORT=1\nNAME=one");
        Files.writeString(folder.resolve("two.env"), "NAME=two-$PORT");
        Compose other =
                ComposeReader.read(
                        List.of("a.yaml"),
                        List.of(folder.resolve("one.env"), folder.resolve("two.env")),
                        folder,
                        io(""));
        assertThat(other.section("services").get("a"))
                .asString()
                .contains("\"PORT\":\"1\"", "\"B\":\"\"");
        Files.writeString(folder.resolve(".env"), "A=b\nC='d\n");
        assertThatThrownBy(() -> read("services: {}"))
                .hasMessage(folder.resolve(".env") + ":2: unterminated quote");
    }

    @Test
    void variablesOfAServiceComeFromFilesToo() throws IOException {
        Files.writeString(folder.resolve("web.env"), "\ufeffA=1\r\nB=2\r\nTAG\r\nNO\r\n");
        assertThat(service("env_file: web.env, environment: {B: 3, NO: , EMPTY: ''}"))
                .isEqualTo(
                        "{\"environment\":{\"A\":\"1\",\"B\":\"3\",\"EMPTY\":\"\",\"NO\":null,\"TAG\":\"3\"}}");
        assertThat(service("env_file: [{path: none.env, required: false}]")).isEqualTo("{}");
        refuses(
                "services:\n  a:\n    env_file: none.env",
                "a.yaml:3:15: the env_file " + folder.resolve("none.env") + " does not exist");
    }

    @Test
    void portsHaveOneForm() {
        assertThat(service("ports: [80, '8080:80/udp', {target: 5, published: '50-51'}]"))
                .isEqualTo(
                        "{\"ports\":["
                                + "{\"mode\":\"ingress\",\"target\":80,\"protocol\":\"tcp\"},"
                                + "{\"mode\":\"ingress\",\"target\":80,\"published\":8080,\"protocol\":\"udp\"},"
                                + "{\"target\":5,\"published\":50},{\"target\":5,\"published\":51}]}");
        refuses(
                "services:\n  a:\n    ports:\n    - 80:http",
                "a.yaml:4:7: ports is '80:http', 'http' is not a valid port: use PUBLISHED:TARGET, such as 8080:80");
        refuses(
                "services: {a: {ports: ['1-3:1-2']}}",
                "a.yaml:1:24: ports is '1-3:1-2', the two port ranges must have the same length");
        refuses(
                "services: {a: {ports: ['db:80:80']}}",
                "a.yaml:1:24: ports is 'db:80:80', 'db' is not an IP address");
    }

    @Test
    void mountsHaveOneForm() {
        assertThat(service("volumes: [/x, 'data:/d:ro,nocopy', './s:/s', '~/h:/h']"))
                .isEqualTo(
                        "{\"volumes\":[{\"type\":\"volume\",\"target\":\"/x\"},"
                                + "{\"type\":\"volume\",\"source\":\"data\",\"target\":\"/d\",\"read_only\":true,\"volume\":{\"nocopy\":true}},"
                                + "{\"type\":\"bind\",\"source\":\""
                                + folder.resolve("s")
                                + "\",\"target\":\"/s\"},"
                                + "{\"type\":\"bind\",\"source\":\"/home/ada/h\",\"target\":\"/h\"}]}");

        refuses(
                "services: {a: {volumes: [{type: tmpfs, source: x, target: /x}]}}",
                "a.yaml:1:26: a mount of type tmpfs cannot have a source");
        refuses(
                "services: {a: {volumes: [{type: bind, target: /x}]}}",
                "a.yaml:1:26: a mount of type bind needs a source");
    }

    @Test
    void olderSpellingsOfLimitsCount() {
        assertThat(service("mem_limit: 64m, cpus: 0.5, scale: 2, deploy: {replicas: 4}"))
                .isEqualTo(
                        "{\"deploy\":{\"replicas\":4,\"resources\":{\"limits\":{\"cpus\":\"0.5\",\"memory\":\"64m\"}}}}");
    }

    @Test
    void anchorsAndMergeKeysAreFollowed() {
        Compose compose =
                read(
                        """
                        x-web: &web {image: 'web:$TAG', labels: {a: b}, restart: always}
                        services:
                          one: {<<: *web, restart: 'no'}
                          two: {<<: [{user: me}, *web]}
                        """);
        assertThat(Json.compact(compose.content().members()))
                .isEqualTo(
                        "{\"services\":{\"one\":{\"image\":\"web:3\",\"labels\":{\"a\":\"b\"}},"
                                + "\"two\":{\"user\":\"me\",\"image\":\"web:3\",\"labels\":{\"a\":\"b\"},\"restart\":\"always\"}}}");
        assertThat(compose.notices())
                .containsExactly("these keys are ignored in a stack: restart: no");
    }

    @Test
    void whatAStackDoesWithoutIsNamed() {
        assertThat(
                        read("""
                        services:
                          a:
                            image: x
                            build: .
                            depends_on: {b: {condition: service_healthy}}
                            container_name: c
                            networks: {default: {ipv4_address: 10.0.0.1}}
                        """)
                                .notices())
                .containsExactly(
                        "these keys are ignored in a stack: build, container_name, networks.default.ipv4_address",
                        "to apply container_name, deploy with belt compose up, or with project: in belt.yaml",
                        "the image of a service that sets image: is pulled; to build it instead, set pull_policy: build",
                        "a does not wait for b, which is not among the services");
    }

    @Test
    void servicesWithAProfileWaitForIt() {
        String text = "services: {a: {image: x}, b: {image: x, profiles: [debug]}}";
        Compose compose = read(text);
        assertThat(compose.section("services")).containsOnlyKeys("a");
        assertThat(compose.notices())
                .containsExactly("skipping services whose profiles are not in COMPOSE_PROFILES: b");
        env.put("COMPOSE_PROFILES", "test,debug");
        assertThat(read(text).section("services")).containsOnlyKeys("a", "b");
    }

    /// Files with common mistakes, each below the expected message.
    @TestFactory
    Stream<DynamicTest> everyMistakeIsSaidWithItsPlace() throws IOException {
        Path file = Path.of("src/test/resources/compose/mistakes.txt");
        return Stream.of(Files.readString(file).split("(?m)^# "))
                .filter(text -> !text.isBlank())
                .map(text -> text.split("\n", 2))
                .map(parts -> DynamicTest.dynamicTest(parts[0], () -> mistake(parts[0], parts[1])));
    }

    private void mistake(String message, String text) throws IOException {
        Files.writeString(folder.resolve("compose.yaml"), text.stripTrailing() + "\n");
        env.remove("TAG");
        assertThatThrownBy(() -> ComposeReader.read(List.of("compose.yaml"), folder, io("")))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage(message.replace("FOLDER", folder.toString()));
    }

    @Test
    void mistakesHaveAPlace() {
        refuses("services:\n  a:\n    imagee: x", "a.yaml:3:5: unknown key imagee");
        refuses("webs: {}", "a.yaml:1:1: unknown key webs");
        refuses(
                "services:\n  a: {image: x",
                "a.yaml:2:15: expected ',' or '}', but got <stream end>");
        refuses("version: '3'", "a.yaml: no services are defined");
        refuses(
                "version: '1'\nservices: {}",
                "a.yaml:1:10: unsupported version '1': use 2 to 3.13, or omit it");
        refuses("services:\n  a:\n    user: x", "a.yaml:3:5: service a has no image");
        refuses(
                "services:\n  a: {image: x, networks: [bakc]}\nnetworks: {back: }",
                "a.yaml:2:28: bakc is not defined under networks");
        refuses(
                "services:\n  a: {image: x, deploy: {mode: globl}}",
                "a.yaml:2:32: mode is 'globl', expected one of replicated, global, replicated-job, global-job");
        refuses(
                "services:\n  a: {image: x, stop_grace_period: 5 sec}",
                "a.yaml:2:36: '5 sec' is not a duration");
        refuses(
                "services:\n  a: {extends: {service: b}}",
                "a.yaml:2:16: a.yaml has no service b to extend");
        refuses(
                "services: {a: {image: x}}\nsecrets: {pw: {file: a, content: b}}",
                "a.yaml:2:15: pw has file and content: specify only one");
        refuses(
                "services: {a: {image: x}}\nconfigs:\n  c: {}",
                "a.yaml:3:6: c has no content: set file: PATH or external: true");
    }

    @Test
    void laterFilesWin() {
        Compose compose =
                read(
                        "services: {a: {image: one, command: [x], environment: {A: 1, B: 1}, read_only: true}}",
                        "services: {a: {command: [y, z], environment: [B=2], read_only: false}, b: {image: two}}");
        assertThat(Json.compact(compose.content().members()))
                .isEqualTo(
                        "{\"services\":{\"a\":{\"image\":\"one\",\"command\":[\"y\",\"z\"],"
                                + "\"environment\":{\"A\":\"1\",\"B\":\"2\"},\"read_only\":false},\"b\":{\"image\":\"two\"}}}");
    }

    @Test
    void filesAreReadAsPeopleSaveThem() throws IOException {
        Files.write(
                folder.resolve("utf16.yaml"),
                "\ufeffservices:\r\n  a:\r\n    image: x\r\n".getBytes(StandardCharsets.UTF_16LE));
        assertThat(ComposeReader.read(List.of("utf16.yaml"), folder, io("")).section("services"))
                .containsOnlyKeys("a");
        assertThat(
                        ComposeReader.read(List.of("-"), folder, io("services: {in: {image: x}}"))
                                .section("services"))
                .containsOnlyKeys("in");
    }

    @Test
    void aServiceWithAnImageIsBuiltOnlyIfItsPullPolicySaysSo() {
        assertThat(
                        service(
                                "build: {context: 'https://example.com/a.git', ssh: [default], what: 1}"))
                .isEqualTo("{}");
        assertThat(service("build: app, pull_policy: build"))
                .isEqualTo("{\"build\":{\"context\":\"" + folder.resolve("app") + "\"}}");
        assertThatThrownBy(() -> service("build: {ssh: [default]}, pull_policy: build"))
                .hasMessageContaining("builds on nodes do not support ssh");
    }

    @Test
    void composeBuildsAServiceWithAnImageIfItsSourcesAreThere() throws IOException {
        Files.writeString(folder.resolve("Dockerfile"), "FROM scratch");
        JsonObject service =
                JsonObject.empty().put("a", "image").put(folder.toString(), "build", "context");
        assertThat(BuildKeys.isBuilt(service, Dialect.STACK)).isFalse();
        assertThat(BuildKeys.isBuilt(service, Dialect.COMPOSE)).isTrue();
        assertThat(BuildKeys.isBuilt(service.put("absent", "build", "dockerfile"), Dialect.COMPOSE))
                .isFalse();
    }

    @Test
    void aBuildIsMergedAndGetsArgumentsFromTheEnvironment() {
        Compose compose =
                read(
                        "services: {a: {build: {context: app, args: [TAG, UNSET, A=1]}}, b: {build: {target: b}, platform: ''}}",
                        "services: {a: {build: {target: web, args: {A: 2}}, platform: linux/arm64}}");
        JsonObject build = compose.content().object("services", "a", "build");
        assertThat(build.members())
                .isEqualTo(
                        Map.of(
                                "context",
                                folder.resolve("app").toString(),
                                "target",
                                "web",
                                "args",
                                Map.of("TAG", "3", "A", "2"),
                                "platforms",
                                List.of("linux/arm64")));
        assertThat(compose.content().texts("services", "b", "build", "platforms")).isEmpty();
        assertThat(compose.content().text("services", "b", "build", "context"))
                .isEqualTo(folder.toString());
        assertThat(compose.notices()).isEmpty();
    }
}

package belt.operations.applications.compose;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import belt.operations.SilentEnvironment;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// File discovery, variables and the project's name. Where `dev/judges` has installed Docker Compose, it must give the expected results too.
class ProjectReaderTest {
    private static final Path COMPOSE = Path.of("/var/cache/belt-judges/bin/docker-compose");

    @TempDir private Path root;

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text + "\n");
    }

    private void service(String file, String value) throws IOException {
        write(file, "services: {web: {image: hello, environment: {V: '" + value + "'}}}");
    }

    /// @param expected the project's name, its services and the variable V
    private void check(String directory, Map<String, String> env, String expected, String... files)
            throws Exception {
        Path at = Files.createDirectories(root.resolve(directory));
        Environment environment = SilentEnvironment.of(at, env, "");
        var request = new ComposeFiles.Request(List.of(files), Optional.empty(), List.of(), true);
        if (Files.isExecutable(COMPOSE)) {
            var builder =
                    new ProcessBuilder(COMPOSE.toString())
                            .directory(at.toFile())
                            .redirectError(ProcessBuilder.Redirect.DISCARD);
            request.files().forEach(file -> builder.command().addAll(List.of("-f", file)));
            builder.command().addAll(List.of("config", "--format", "json"));
            builder.environment().clear();
            builder.environment().putAll(env);
            assertThat(summary(JsonObject.parse(builder.start().getInputStream().readAllBytes())))
                    .as("Docker Compose")
                    .isEqualTo(expected);
        }
        assertThat(
                        summary(
                                new ProjectReader(
                                                ComposeFiles.require(request, environment),
                                                environment)
                                        .read(List.of())
                                        .content()))
                .isEqualTo(expected);
    }

    private static String summary(JsonObject project) {
        return project.text("name")
                + " "
                + new TreeSet<>(project.object("services").members().keySet())
                + " "
                + project.text("services", "web", "environment", "V");
    }

    @Test
    void searchesParentsAndAddsTheOverrideFile() throws Exception {
        service("_My App.v2/docker-compose.yaml", "yaml");
        service("_My App.v2/docker-compose.yml", "yml");
        check("_My App.v2/src/deep", Map.of(), "myappv2 [web] yml");
        service("_My App.v2/compose.override.yaml", "$A $B");
        write("_My App.v2/.env", "A=project\nB=project");
        write("_My App.v2/src/.env", "A=near");
        check("_My App.v2/src", Map.of(), "myappv2 [web] near project");
        check("_My App.v2", Map.of(), "myappv2 [web] yml", "docker-compose.yml");
        check(
                "_My App.v2/src",
                Map.of(),
                "myappv2 [web] project project",
                "../compose.override.yaml");
    }

    @Test
    void dotEnvSelectsFilesAndProfiles() throws Exception {
        service("app/deploy/base.yaml", "$A $B");
        write("app/extra.yaml", "services: {tool: {image: hello, profiles: [tools]}}");
        write(
                "app/.env",
                "COMPOSE_FILE=deploy/base.yaml:extra.yaml\nCOMPOSE_PROFILES=x, tools\nA=outer");
        write("app/deploy/.env", "A=inner\nB=inner");
        check("app", Map.of(), "deploy [tool, web] outer inner");
        check("app", Map.of("COMPOSE_PROFILES", "", "A", "shell"), "deploy [web] shell inner");
    }

    @Test
    void theVariableOverridesTheNameInTheFiles() throws Exception {
        service("app/compose.yaml", "${COMPOSE_PROJECT_NAME}");
        check("app", Map.of(), "app [web] app");
        write("app/compose.override.yml", "name: Shop-${STAGE:-dev}");
        check("app", Map.of(), "shop-dev [web] shop-dev");
        write("app/.env", "COMPOSE_PROJECT_NAME=file");
        check("app", Map.of(), "file [web] file");
        check("app", Map.of("COMPOSE_PROJECT_NAME", "shell"), "shell [web] shell");
    }

    @Test
    void valuesAreReadAsComposeReadsThem() throws Exception {
        write("app/compose.yaml", "services: {web: {image: hello, env_file: web.env}}");
        write("app/web.env", "V='a b' # comment");
        check("app", Map.of(), "app [web] a b");
        write(
                "app/compose.yaml",
                "services: {web: {image: hello, environment: {V: 2001-12-14T21:59:43Z}}}");
        check("app", Map.of(), "app [web] 2001-12-14 21:59:43 +0000 UTC");
    }
}

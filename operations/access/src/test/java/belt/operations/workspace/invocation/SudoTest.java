package belt.operations.workspace.invocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.operations.workspace.state.Access;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SudoTest {
    private static final int NOBODY = 65534;
    private static final Map<String, String> ROOT =
            Map.of(
                    "SUDO_UID",
                    "65534",
                    "SUDO_GID",
                    "65534",
                    "HOME",
                    "/root",
                    "PATH",
                    "/usr/bin:/bin",
                    "PORT",
                    "2");
    private static final Map<String, String> USER =
            Map.of(
                    "HOME",
                    "/home/a",
                    "TAG",
                    "v1",
                    "PORT",
                    "1",
                    "LD_PRELOAD",
                    "a.so",
                    "PYTHONPATH",
                    "/a");

    @TempDir private Path directory;
    private final List<String> warnings = new ArrayList<>();

    private Environment environment(Optional<SudoCaller> caller) {
        var sudo = new Sudo(ROOT, caller, warnings::add);
        var terminal =
                new Environment.Terminal() {
                    @Override
                    public boolean interactive() {
                        return false;
                    }

                    @Override
                    public Environment.Turn take() {
                        return () -> {};
                    }
                };
        return new Environment(
                sudo.restored(),
                directory,
                directory,
                InstantSource.system(),
                InputStream.nullInputStream(),
                terminal,
                Optional.of(sudo));
    }

    private void giveDirectoryToUser() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
        Files.setAttribute(directory, "unix:uid", NOBODY);
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    @Test
    void deploymentsSeeTheUsersVariablesButRootsProgramsLoadNothingOfTheirs() {
        Environment environment = environment(Optional.of(new SudoCaller(USER, true)));
        assertThat(environment.env())
                .containsAllEntriesOf(ROOT)
                .containsEntry("TAG", "v1")
                .doesNotContainKeys("LD_PRELOAD", "PYTHONPATH");
        assertThat(environment.deploymentVariable("HOME")).contains("/home/a");
        assertThat(environment.deploymentVariable("PYTHONPATH")).contains("/a");
        assertThat(environment.deploymentVariable("PORT")).contains("2");
        assertThat(warnings).isEmpty();
    }

    @Test
    void aValueOnSudosCommandLineWins() {
        Environment environment = environment(Optional.of(new SudoCaller(USER, true)));
        assertThat(environment.withEnv(Map.of("HOME", "/srv")).deploymentVariable("HOME"))
                .contains("/srv");
    }

    @Test
    void warnsOfVariablesThatItCannotRestore() {
        Environment inScript = environment(Optional.of(new SudoCaller(USER, false)));
        assertThat(inScript.deploymentVariable("TAG")).isEmpty();
        assertThat(inScript.deploymentVariable("NEVER_SET")).isEmpty();
        assertThat(warnings).singleElement().asString().contains("TAG").doesNotContain("v1");
        assertThat(environment(Optional.empty()).deploymentVariable("TAG")).isEmpty();
        assertThat(warnings).hasSize(2);
    }

    @Test
    void handsOverNewFilesButNeitherDisksNorTheTargetsOfLinks() throws IOException {
        giveDirectoryToUser();
        Environment environment = environment(Optional.empty());
        write("roots/linked", "");
        Path shared = write("shared", "");
        Path roots = environment.path("roots");
        environment.expectFile(roots.resolve("new"));
        Path state = environment.workspace(Access.READ_WRITE).folder();
        List<Path> own =
                List.of(
                        Files.createFile(environment.path("plan.json")),
                        write(".belt/a/pki/key", ""),
                        write(".belt/a/local/machines/n1", ""),
                        state);
        List<Path> others =
                List.of(
                        roots,
                        shared,
                        roots.resolve("linked"),
                        write("roots/new", ""),
                        write(".belt/a/local/disks/n1/passwd", ""));
        Files.createSymbolicLink(state.resolve("soft"), roots);
        Files.createLink(state.resolve("hard"), shared);
        environment.sudo().orElseThrow().files().handOver();
        assertThat(own)
                .allSatisfy(
                        path -> assertThat(Files.getAttribute(path, "unix:uid")).isEqualTo(NOBODY));
        assertThat(others)
                .allSatisfy(path -> assertThat(Files.getAttribute(path, "unix:uid")).isEqualTo(0));
    }

    @Test
    void storesANewClusterInTheUsersStateDirectory(@TempDir Path home) throws IOException {
        giveDirectoryToUser();
        Files.setAttribute(home, "unix:uid", NOBODY);
        write("compose.yaml", "");
        Environment environment =
                environment(Optional.of(new SudoCaller(Map.of("HOME", home.toString()), true)));
        Path link =
                environment.workspace(Access.READ_WRITE).create("a", "local", Map.of()).folder();
        Path key = Files.createFile(link.resolve("key"));
        environment.sudo().orElseThrow().files().handOver();
        assertThat(key.toRealPath()).startsWith(home.resolve(".local/state/belt/clusters"));
        try (var all = Files.walk(home)) {
            assertThat(all)
                    .allSatisfy(path ->
                            assertThat(Files.getAttribute(path, "unix:uid")).isEqualTo(NOBODY));
        }
    }
}

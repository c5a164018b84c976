package belt.operations.applications.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.testkit.Needs;
import belt.model.image.ContextEntry;
import belt.operations.SilentEnvironment;
import belt.operations.applications.bind.Dumps;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.ProjectConverter;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WithheldTest {
    private static final String FILE =
            """
            services:
              web: {build: .}
              db: {image: hello, secrets: [db], volumes: ["./db-backups:/b"]}
              tool: {image: hello, profiles: [manual], secrets: [tool], env_file: [{path: conf/tool.vars, required: false}]}
            secrets:
              db: {file: private/db.pass}
              tool: {file: tool.link}
            """;

    @TempDir private Path top;
    private Path project;

    @BeforeEach
    void writeProject() throws IOException {
        project = top.toRealPath().resolve("shop");
        write("Dockerfile", "FROM hello\nCOPY . /app");
        write("private/db.pass", "one");
        write(".env", "A=1");
        Files.createSymbolicLink(
                project.resolve("tool.link"), project.relativize(write("tool.token", "two")));
    }

    private Path write(String name, String text) throws IOException {
        Path file = project.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private Environment environment() {
        return SilentEnvironment.of(
                project, Map.of("XDG_STATE_HOME", top.resolve("state").toString()), FILE);
    }

    private BuildSource source() {
        Environment io = environment();
        return ProjectConverter.convert("shop", ComposeReader.read(List.of("-"), project, io), io)
                .source()
                .builds()
                .values()
                .iterator()
                .next()
                .source();
    }

    private List<String> context() {
        return source().folder().entries().stream()
                .filter(entry -> entry.kind() == ContextEntry.Kind.FILE)
                .map(ContextEntry::path)
                .toList();
    }

    @Test
    void secretFilesAreInNeitherTheContextNorTheName() throws IOException {
        assertThat(context()).containsExactly("Dockerfile");
        assertThat(source().notices()).hasSize(3);
        String name = source().image().name();
        write("private/db.pass", "changed");
        assertThat(source().image().name()).isEqualTo(name);
    }

    @Test
    void filesOfVariablesStayOutUnlessGitTracksThemOrTheyAreAskedFor() throws Exception {
        write("conf/tool.vars", "B=2");
        write("front/.env", "READ_ONLY_BY=the build");
        assertThat(context()).containsExactly("Dockerfile", "front/.env");

        write(".dockerignore", "!conf/tool.vars");
        assertThat(context()).contains("conf/tool.vars").doesNotContain(".env");

        Needs.program("git", "git");
        Process git =
                new ProcessBuilder("sh", "-c", "git init -q . && git add .env")
                        .directory(project.toFile())
                        .start();
        assertThat(git.waitFor()).isZero();
        assertThat(context()).contains(".env");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '^',
            textBlock =
                    """
                    COPY .env /app/ ^ true
                    COPY ["package.json", ".env*", "./"] ^ true
                    RUN . ./.env && make ^ true
                    RUN make && rm .env ^ true
                    RUN cp .env /etc/app.conf ^ true
                    RUN echo A=2 >> .env ^ true
                    RUN --mount=type=bind,source=.env,target=/e make ^ true
                    RUN <<END\\nset -a\\n. /app/.env\\nEND ^ true
                    CMD ["node", "--env-file=.env", "main.js"] ^ true
                    RUN make && rm -rf .git .env ^ false
                    RUN cp .env.example .env && make ^ false
                    RUN echo A=2 > .env ^ false
                    COPY Dockerfile .env ^ false
                    COPY * .* .[a-z]* /app/ ^ false
                    RUN true\\n# .env is not needed ^ false
                    """)
    void aDockerfileGetsTheFileOfVariablesThatItReads(String lines, boolean included)
            throws IOException {
        write("Dockerfile", "FROM hello\nCOPY . /app\n" + lines.replace("\\n", "\n"));
        assertThat(context().contains(".env")).isEqualTo(included);
    }

    @Test
    void aBuildKnowsTheTagThatItHadWithItsVariables() throws Exception {
        write(".dockerignore", "private\ntool.*");
        String tag = source().omittedDotEnvs().getFirst().unfilteredTag().get();
        assertThat(tag).isNotEqualTo(source().image().tag());

        write("Dockerfile", "FROM hello\nCOPY src /app");
        assertThat(source().omittedDotEnvs()).isEmpty();

        write("Dockerfile", "FROM hello\nCOPY . /app");
        write(".dockerignore", "private\ntool.*\n.git");
        tag = source().omittedDotEnvs().getFirst().unfilteredTag().get();
        Needs.program("git", "git");
        Process git =
                new ProcessBuilder("sh", "-c", "git init -q . && git add .env")
                        .directory(project.toFile())
                        .start();
        assertThat(git.waitFor()).isZero();
        assertThat(source().image().tag()).isEqualTo(tag);
    }

    @Test
    void aLinkedFileOfVariablesIsKnownByBothNames() throws IOException {
        Files.move(project.resolve(".env"), project.resolve("live.vars"));
        Files.createSymbolicLink(project.resolve(".env"), Path.of("live.vars"));
        assertThat(context()).doesNotContain("live.vars");
        write("Dockerfile", "FROM hello\nCOPY .env /app/");
        assertThat(context()).contains("live.vars");
    }

    @Test
    void dumpsStayOutAfterTheyWereRenamedOrCompressed() throws IOException {
        Path dump = write("out/rows", "1");
        Dumps.of(environment()).remember(List.of(dump));
        write("db-backups/from-another-computer.sql.gz", "2");
        write("db-backups/restore.sh", "true");
        List<String> sources = List.of("Dockerfile", "db-backups/restore.sh");
        assertThat(context()).isEqualTo(sources);

        Files.move(dump, project.resolve("monday"));
        write("out/rows.gz", "3");
        assertThat(context()).isEqualTo(sources);
    }

    @ParameterizedTest
    @ValueSource(strings = {"./private/db.pass", "/private", "private/*.pass", "private/"})
    void copyingAWithheldFileByNameNeedsAnException(String path) throws IOException {
        write("Dockerfile", "FROM hello\nCOPY " + path + " /etc/");
        assertThatThrownBy(source()::requireCopiedFiles)
                .isInstanceOfSatisfying(
                        BeltException.class,
                        e -> assertThat(e.code()).isEqualTo(ImageProblem.WITHHELD))
                .hasMessageContaining("Dockerfile:2");

        write(".dockerignore", "!private/db.pass");
        source().requireCopiedFiles();
        assertThat(context()).contains("private/db.pass");
    }

    @Test
    void aStageThatIsNotBuiltMayCopyAnything() throws IOException {
        write("Dockerfile", "FROM hello AS dev\nCOPY tool.token /\nFROM hello\nCOPY . /app");
        source().requireCopiedFiles();
        write("Dockerfile", "FROM hello AS dev\nCOPY tool.token /\nFROM dev\nCOPY . /app");
        assertThatThrownBy(source()::requireCopiedFiles).hasMessageContaining("tool.token");
    }

    @ParameterizedTest
    @CsvSource({
        "empty, rows, false, true",
        "src, rows.sql, false, true",
        "src, backups/2031/rows, false, true",
        "src, reports/rows, true, true",
        "src, package-lock.json, false, false",
        "src, main.py, true, false",
        "src, requirements-dev.txt, true, false",
        "src, requirements/base.txt, true, false",
        "src, api/openapi.yaml, true, false",
        "empty, client.ts, true, false",
        "src, customers.txt, true, true",
        "src, customers.json, true, true",
        "src, migrations/0002/up.sql, false, false",
        "migrations, 0001_users.up.sql, false, false",
        "db/migration, V2__orders.sql, true, false",
        "db/migrate, 20310105_add_users.rb, false, false",
        "src, exports/migrations/0002_format.py, false, false",
        "migration, shop.sql, false, true",
        "migration, 2031-01-05.sql.gz, false, true",
        "empty, yaml/lib/dump.js, false, false"
    })
    void generatedSourcesAreNoDumps(String mount, String name, boolean named, boolean dump)
            throws IOException {
        write("empty/.gitkeep", "");
        write("src/main.py", "");
        Path source = project.resolve(mount);
        assertThat(
                        Dumps.of(environment())
                                .select(
                                        source,
                                        List.of(name),
                                        each -> Files.notExists(source.resolve(each)),
                                        _ -> named))
                .hasSize(dump ? 1 : 0);
    }
}

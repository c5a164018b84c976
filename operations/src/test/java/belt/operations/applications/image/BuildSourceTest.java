package belt.operations.applications.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.JsonObject;
import belt.core.tar.TarInput;
import belt.model.image.ClusterImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildSourceTest {
    @TempDir private Path folder;

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private JsonObject build() {
        return JsonObject.empty().put(folder.resolve("app").toString(), "context");
    }

    private static BuildSource source(JsonObject build) {
        return BuildSource.of("Shop_web", "a.yaml:3:5", build);
    }

    private static Map<String, String> sent(BuildSource source) throws IOException {
        var out = new ByteArrayOutputStream();
        source.send(out);
        var tar = new TarInput(new ByteArrayInputStream(out.toByteArray()));
        var files = new HashMap<String, String>();
        for (Optional<String> name = tar.nextFile(); name.isPresent(); name = tar.nextFile()) {
            files.put(name.get(), new String(tar.readAllBytes(), StandardCharsets.UTF_8));
        }
        return files;
    }

    @BeforeEach
    void dockerfile() throws IOException {
        write("app/Dockerfile", "FROM scratch");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    logs                 | logs/a/b    | true
                    logs                 | app/logs    | false
                    /logs/               | logs/a      | true
                    ./a/../logs          | logs        | true
                    *.md                 | a.md        | true
                    *.md                 | more/a.md   | false
                    */temp*              | a/temporary | true
                    **/*.md              | a.md        | true
                    **/*.md              | a/b/c.md    | true
                    a/**/z               | a/z         | true
                    a/**                 | a           | false
                    temp?                | temp        | false
                    [a-c].txt            | b.txt       | true
                    [^a-c].txt           | b.txt       | false
                    a\\*                 | ab          | false
                    a+(b).c              | a+(b).c     | true
                    '#a'                 | '#a'        | false
                    *.md;!READ*.md       | README.md   | false
                    !READ*.md;*.md       | README.md   | true
                    *;!src               | src/a/b     | false
                    """)
    void rulesAreDockers(String rules, String path, boolean excluded) {
        assertThat(DockerIgnore.parse(folder, rules.replace(';', '\n')).excludes(path))
                .isEqualTo(excluded);
    }

    @Test
    void ignoredFilesAndTheClustersKeysStayHere() throws IOException {
        write("app/.dockerignore", "vendor\n!vendor/keep/*.js\n");
        for (String name :
                List.of(
                        "main",
                        ".belt/shop/id_ed25519",
                        "sub/.belt/key",
                        "vendor/a",
                        "vendor/keep/a.js",
                        "vendor/keep/b")) {
            write("app/" + name, "x");
        }
        assertThat(sent(source(build())))
                .containsOnlyKeys("Dockerfile", ".dockerignore", "main", "vendor/keep/a.js");
    }

    @Test
    void aDockerfileThatIsIgnoredOutsideOrInlineIsAddedAndIgnored() throws IOException {
        write("app/.dockerignore", "*");
        write("Other", "FROM other");
        Map.of(
                        "FROM scratch",
                        build(),
                        "FROM other",
                        build().put("../Other", "dockerfile"),
                        "FROM inline",
                        build().put("FROM inline", "dockerfile_inline"))
                .forEach((text, build) ->
                        assertThatCode(() ->
                                        assertThat(sent(source(build)))
                                                .isEqualTo(
                                                        Map.of(
                                                                ".belt-dockerfile",
                                                                text,
                                                                ".dockerignore",
                                                                "*\n.belt-dockerfile\n.dockerignore\n")))
                                .doesNotThrowAnyException());
    }

    @Test
    void theNameFollowsContentRightsAndOptionsButNotTimes() throws IOException {
        Path file = write("app/main", "1");
        ClusterImage first = source(build()).image();
        assertThat(first.name()).matches("belt.internal/shop_web:[0-9a-f]{16}");
        Files.setLastModifiedTime(file, FileTime.fromMillis(1000));
        assertThat(source(build()).image()).isEqualTo(first);
        var names = new ArrayList<>(List.of(first));
        names.add(source(build().put("1", "args", "A")).image());
        names.add(source(build().put("web", "target")).image());
        names.add(source(build().put(List.of("linux/arm64"), "platforms")).image());
        write("app/main", "2");
        names.add(source(build()).image());
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        names.add(source(build()).image());
        Files.move(file, file.resolveSibling("moved"));
        names.add(source(build()).image());
        assertThat(names).doesNotHaveDuplicates();
    }

    @Test
    void whatChangesAfterItWasNamedIsNotSentUnderThatName() throws IOException {
        BuildSource source = source(build());
        write("app/late", "1");
        assertThatThrownBy(() -> sent(source)).hasMessageContaining("changed while they were read");
    }

    @Test
    void mistakesNameTheirPlace() throws IOException {
        assertThatThrownBy(() -> source(build().put("Missing", "dockerfile")))
                .hasMessageStartingWith(
                        "a.yaml:3:5: " + folder.resolve("app/Missing") + " cannot be read");
        write("app/.dockerignore", "a\n[b");
        assertThatThrownBy(() -> source(build()))
                .hasMessageEndingWith(".dockerignore:2: '[b' is no pattern");
    }

    @Test
    void namesTheClustersImagesThatItNeeds() throws IOException {
        write(
                "app/Dockerfile",
                """
                ARG BASE=alpine
                ARG TAG="3"
                # FROM belt.internal/comment
                from --platform=linux/amd64 \\
                  $BASE as base
                FROM belt.internal/tool:${TAG}
                FROM ${LAST:-hello}
                COPY --chown=1 --from=belt.internal/files:2 /a /b
                COPY --from=base /a /b
                ENV NO=belt.internal/value
                """);

        BuildSource source = source(build().put("belt.internal/own", "args", "BASE"));

        assertThat(source.bases())
                .containsExactly(
                        "belt.internal/own",
                        "belt.internal/tool:3",
                        "hello",
                        "belt.internal/files:2",
                        "base");
        assertThat(source.options())
                .containsEntry(
                        "bases", "belt.internal/own,belt.internal/tool:3,belt.internal/files:2");
    }
}

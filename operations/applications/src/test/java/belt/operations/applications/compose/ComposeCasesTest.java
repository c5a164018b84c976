package belt.operations.applications.compose;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.BeltException;
import belt.core.json.Json;
import belt.operations.SilentEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// The cases of `judged.txt`: what {@link ComposeJudgedIT} has found, with the values of Docker's tools. It needs none of them.
class ComposeCasesTest {
    @TempDir private Path temp;

    @TestFactory
    Stream<DynamicTest> eachIsReadAsTheJudgesSay() throws IOException {
        return Stream.of(
                        Files.readString(Path.of("src/test/resources/compose/judged.txt"))
                                .split("(?m)^## "))
                .skip(1)
                .map(text -> text.split("\n", 2))
                .map(parts -> DynamicTest.dynamicTest(parts[0], () -> check(parts[1])));
    }

    private void check(String text) throws IOException {
        Path folder = Files.createTempDirectory(temp, "case");
        var given = new ArrayList<String>();
        String expected = "";
        for (String part : text.substring("== ".length()).split("(?m)^== ", -1)) {
            String[] named = part.split("\n", 2);
            if (named[0].equals("gives")) {
                expected = named[1].strip();
            } else {
                Files.createDirectories(folder.resolve(named[0]).getParent());
                Files.writeString(folder.resolve(named[0]), named[1].replace("→", "\t"));
                if (named[0].matches("[a-z]\\.yaml")) {
                    given.add(named[0]);
                }
            }
        }
        assertThat(read(folder, given).replace(folder.toString(), "HERE").replace('"', '\''))
                .isEqualTo(expected);
    }

    /// A line for each service, and the notices.
    private static String read(Path folder, List<String> files) {
        try {
            Compose compose =
                    ComposeReader.read(
                            files, folder, SilentEnvironment.of(folder, ProjectGenerator.ENV, ""));
            var lines = new ArrayList<String>();
            compose.section("services")
                    .forEach((name, service) ->
                            lines.add(
                                    name + " " + Json.compact(service.remove("image").members())));
            compose.notices().forEach(notice -> lines.add("notice: " + notice));
            return String.join("\n", lines);
        } catch (BeltException.InvalidInput e) {
            return "refused: " + e.getMessage();
        }
    }

    @Test
    void generatedFilesAreReadOrRefused() throws IOException {
        int accepted = 0;
        for (long seed = 1; seed <= 60; seed++) {
            var project = new ProjectGenerator(seed);
            Path folder = Files.createDirectories(temp.resolve(seed + "/lib")).resolveSibling("");
            for (Map.Entry<String, String> file : project.files.entrySet()) {
                Files.writeString(folder.resolve(file.getKey()), file.getValue());
            }
            accepted += read(folder, project.given).startsWith("refused") ? 0 : 1;
        }
        assertThat(accepted).isGreaterThan(50);
    }
}

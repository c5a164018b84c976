package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two runs of one command print the same bytes. The JVM goes through `Map.of` and `Set.of` in another order each time it is
/// started, so it is started several times here.
@Tag("full")
class RepeatedOutputIT {
    private static final int RUNS = 4;
    private static final String LABELS = "{a: 1, b: 2, c: 3, d: 4, e: 5, f: 6, g: 7, h: 8, i: 9}";
    private static final List<String> LINES =
            List.of(
                    "ls -o json",
                    "ls -o yaml",
                    "ls -o wide",
                    "ls -o jsonpath={.items[*].labels.*}",
                    "ls -o template={{.labels}}",
                    "status -o json",
                    "cluster ls -o json",
                    "account ls -o yaml",
                    "provider ls",
                    "provider ls -o yaml",
                    "machine ls -o json",
                    "machine ls -f {{json.EngineOptions}}",
                    "machine inspect n1",
                    "machine ls --filter wrong=1",
                    "create any x --define wrong=1",
                    "create any x --driver wrong",
                    "create 1gb x --driver fake --define wrong=1",
                    "rm --plan -o json n[1:3]",
                    "up belt.yaml --plan",
                    "up belt.yaml --plan -o json",
                    "up wrong.yaml --plan",
                    "ls -o wrong");

    @TempDir private Path folder;

    /// Runs the lines in one process: `FOLDER`.
    static final class Lines {
        private Lines() {}

        public static void main(String[] arguments) {
            var run = new BeltRun(Path.of(arguments[0]));
            for (String line : LINES) {
                run.run(line.split(" "));
                run.print("# " + line);
            }
        }
    }

    @Test
    void isTheSame() throws Exception {
        var run = new BeltRun(folder);
        run.belt(0, "cluster", "new", "--driver", "fake", "demo");
        run.belt(0, "use", "demo");
        Files.writeString(
                folder.resolve("belt.yaml"),
                """
                cluster: other
                provider: fake
                machines:
                  - {name: "web[1:3]", size: 1gb, role: manager, labels: %1$s}
                  - {name: "db[1:3]", size: 1gb, labels: %1$s}
                services:
                  shop: {image: hello, labels: %1$s, env: %1$s, ports: ["80:80", "81:80", "82:80"]}
                """
                        .formatted(LABELS));
        Files.writeString(folder.resolve("wrong.yaml"), "cluster: other\nwrong: 1\n");
        var create = new ArrayList<>(List.of("create", "--bare", "1gb", "n[1:3]"));
        for (char label = 'a'; label < 'm'; label++) {
            create.addAll(List.of("--label", label + "=1"));
        }
        run.belt(0, create.toArray(String[]::new));

        String first = lines();
        assertThat(first).contains("\"l\": \"1\"").contains("+ machine");
        for (int i = 1; i < RUNS; i++) {
            assertThat(lines()).isEqualTo(first);
        }
    }

    private String lines() throws Exception {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Lines.class.getName(),
                                folder.toString())
                        .redirectErrorStream(true)
                        .start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(text).isZero();
        return text;
    }
}

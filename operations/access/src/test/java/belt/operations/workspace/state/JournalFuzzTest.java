package belt.operations.workspace.state;

import belt.core.BeltException;
import belt.core.testkit.Fuzz;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalFuzzTest {
    private static final String LINES =
            """
            {"format":1,"at":"2026-05-04T10:00:00Z","operation":"7f3a","event":"begin","details":{"command":"rm"}}
            {"format":1,"at":"2026-05-04T10:00:00Z","operation":"7f3a","event":"planned","subject":"web1"}
            """;

    @Test
    void files(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("journal.jsonl");
        var journal = new Journal(file, InstantSource.system(), Access.READ_ONLY);
        Fuzz.texts(
                        List.of(LINES),
                        List.of(
                                "\n",
                                "null",
                                "{",
                                "[",
                                "\"at\":\"+999999999-01-01T00:00:00Z\",",
                                "\0"),
                        BeltException.class)
                .decode(text -> {
                    Files.write(file, text);
                    journal.unfinished();
                });
    }
}

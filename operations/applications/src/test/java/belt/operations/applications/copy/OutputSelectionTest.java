package belt.operations.applications.copy;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.WrittenFiles;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutputSelectionTest {
    @ParameterizedTest
    @CsvSource({
        "day/dump, backup, '', true",
        "dump, backup, shared new, true",
        "access.log, backup, shared, false",
        "uploads/photo, backup, shared new, false",
        "day/dump, --to=/out/day, shared new, true",
        "dump, backup, shared explicit, true",
        "dump, >/out/dump, shared data, true",
        "dump, >/out/dump2, shared, false",
        "dump, >/out/dump, data local, true",
        ".env, >>/out/.env, new data local, false",
        "segment, repair /out, new data, false",
        "app.db, migrate, new database explicit, false",
        "app.db, migrate /out/app.db, database, false",
        "copy.db, save /out/copy.db, new database, true",
        "copy.db, save /out/copy.db, new database journal, false"
    })
    void takesOutputButNotLiveData(String name, String command, String facts, boolean expected) {
        List<String> is = List.of(facts.split(" "));
        var file =
                new WrittenFiles.Entry(
                        name,
                        is.contains("new"),
                        is.contains("database"),
                        is.contains("journal"),
                        List.of());
        assertThat(
                        new OutputSelection("/out", is.contains("explicit"), List.of(command))
                                .includes(
                                        file,
                                        is.contains("shared"),
                                        is.contains("data"),
                                        is.contains("local")))
                .isEqualTo(expected);
    }
}

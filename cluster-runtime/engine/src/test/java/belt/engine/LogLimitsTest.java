package belt.engine;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.LogDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogLimitsTest {
    @Test
    void addsTheLimitsOfTheFileOnlyWhereNothingElseWasChosen(@TempDir Path folder)
            throws IOException {
        var limits = new LogLimits(folder.resolve("daemon.json"));
        assertThat(limits.applyTo(null, "json-file")).isNull();

        Files.writeString(
                limits.config(), "{\"log-opts\": {\"max-size\": \"10m\", \"max-file\": \"3\"}}");
        assertThat(limits.applyTo(null, "json-file"))
                .isEqualTo(new LogDriver("json-file", Map.of("max-size", "10m", "max-file", "3")));
        assertThat(limits.applyTo(new LogDriver("", Map.of("max-file", "9")), "json-file"))
                .isEqualTo(new LogDriver("json-file", Map.of("max-size", "10m", "max-file", "9")));
        assertThat(limits.applyTo(null, "journald")).isNull();
        for (LogDriver own :
                List.of(
                        new LogDriver("syslog", Map.of()),
                        new LogDriver("", Map.of("max-size", "1g")))) {
            assertThat(limits.applyTo(own, "json-file")).isEqualTo(own);
        }

        Files.writeString(limits.config(), "{");
        assertThat(limits.applyTo(null, "json-file")).isNull();
    }
}

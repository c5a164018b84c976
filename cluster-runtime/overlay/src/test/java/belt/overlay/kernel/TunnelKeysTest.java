package belt.overlay.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TunnelKeysTest {
    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration OLD = TunnelKeys.LIFETIME;

    @TempDir private Path folder;
    private Path file;
    private TunnelKeys keys;

    @BeforeEach
    void oneKey() {
        file = folder.resolve("agent").resolve("keys");
        at(Duration.ZERO);
        keys.renew();
    }

    /// A restart after some time.
    private void at(Duration later) {
        keys = new TunnelKeys(file, Clock.fixed(START.plus(later), ZoneOffset.UTC));
    }

    @Test
    void keepsItsKeyInAFileThatOnlyRootCanRead() throws Exception {
        String first = keys.announced();
        assertThat(first).matches("[A-Za-z0-9+/]{43}=");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        at(OLD.minusSeconds(1));
        keys.renew();
        assertThat(keys.announced()).isEqualTo(first);
    }

    @Test
    void usesANewKeyOnlyWhenTheOthersKnowIt() {
        String first = keys.announced();
        at(OLD);
        keys.renew();
        String second = keys.announced();
        assertThat(second).isNotEqualTo(first);
        assertThat(keys.choose(first).orElseThrow().open()).isEqualTo(first);

        at(OLD.multipliedBy(3));
        keys.renew();
        assertThat(keys.announced()).as("the second is not in use yet").isEqualTo(second);

        TunnelKeys.Key used = keys.choose(second).orElseThrow();
        keys.used(used);
        assertThat(used.open()).isEqualTo(second);
        assertThat(file).content().doesNotContain(first);
        keys.renew();
        assertThat(keys.announced()).isNotEqualTo(second);
    }

    @Test
    void aBootBringsANewKeyAndARestartDoesNot() {
        Path mark = folder.resolve("mark");
        String first = keys.announced();
        keys.renewAfterBoot(mark);
        String second = keys.announced();
        assertThat(second).isNotEqualTo(first);
        assertThat(keys.choose(first).orElseThrow().open())
                .as("until the others know the new one")
                .isEqualTo(first);

        keys.used(keys.choose(second).orElseThrow());
        keys.renewAfterBoot(mark);
        assertThat(keys.announced()).isEqualTo(second);
    }

    @Test
    void aNodeThatLeavesGetsAnotherKey() {
        String first = keys.announced();
        keys.replace();
        assertThat(keys.announced()).isNotEmpty().isNotEqualTo(first);
        assertThat(file).content().doesNotContain(first);
    }

    @Test
    void replacesADamagedFile() throws Exception {
        Files.writeString(file, "abc def\n");
        at(Duration.ZERO);
        assertThat(keys.announced()).isEmpty();
        keys.renew();
        assertThat(keys.announced()).isNotEmpty();
    }
}

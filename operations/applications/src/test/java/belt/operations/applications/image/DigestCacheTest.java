package belt.operations.applications.image;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DigestCacheTest {
    @TempDir Path directory;

    private int reads;

    private String digest(Path file, Duration age) throws IOException {
        Instant changed = ((FileTime) Files.getAttribute(file, "unix:ctime")).toInstant();
        return new DigestCache(directory.resolve("cache"), () -> changed.plus(age))
                .digest(
                        file,
                        () -> {
                            reads++;
                            return Sha256.ofText(Files.readString(file));
                        });
    }

    @Test
    void readsAFileAgainOnlyAfterAChangeEvenIfItsSizeAndModificationTimeRemain()
            throws IOException {
        Path file = Files.writeString(directory.resolve("data"), "one");
        digest(file, Duration.ofMinutes(1));
        assertThat(digest(file, Duration.ofMinutes(1))).isEqualTo(Sha256.ofText("one"));
        assertThat(reads).isOne();

        FileTime modified = Files.getLastModifiedTime(file);
        Object changed = Files.getAttribute(file, "unix:ctime");
        while (changed.equals(Files.getAttribute(file, "unix:ctime"))) {
            Files.setLastModifiedTime(Files.writeString(file, "two"), modified);
        }
        assertThat(digest(file, Duration.ofMinutes(1))).isEqualTo(Sha256.ofText("two"));
    }

    @Test
    void doesNotRememberAFileThatHasJustChanged() throws IOException {
        Path file = Files.writeString(directory.resolve("data"), "one");
        digest(file, Duration.ofSeconds(1));
        digest(file, Duration.ofMinutes(1));
        assertThat(reads).isEqualTo(2);
    }

    @Test
    void worksWithoutAWritableCache() throws IOException {
        Path file = Files.writeString(directory.resolve("cache"), "one");
        assertThat(digest(file, Duration.ofMinutes(1))).isEqualTo(Sha256.ofText("one"));
    }
}

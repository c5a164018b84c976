package belt.linux.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MappedFilesTest {
    @Test
    void changedPagesOfAPrivateMappingAreKept(@TempDir Path folder) throws IOException {
        Path file = Files.write(folder.resolve("cache"), new byte[1 << 16]);
        try (var arena = Arena.ofConfined();
                var channel =
                        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            MemorySegment mapped = channel.map(FileChannel.MapMode.PRIVATE, 0, 1 << 16, arena);
            mapped.set(ValueLayout.JAVA_INT, 0, 31);
            long before = residentFileKb();

            MappedFiles.release();

            assertThat(residentFileKb()).isLessThan(before);
            assertThat(mapped.get(ValueLayout.JAVA_INT, 0)).isEqualTo(31);
        }
    }

    private static long residentFileKb() throws IOException {
        return Long.parseLong(
                Files.readString(Path.of("/proc/self/status"))
                        .replaceFirst("(?s).*RssFile:\\s*(\\d+).*", "$1"));
    }
}

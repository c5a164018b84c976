package belt.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated
class LogsTest {
    @TempDir private Path folder;

    @AfterEach
    void restoreTheLog() {
        Logs.writeTo(LogFile.standard());
    }

    @Test
    void debugLinesEndWithTheCommandThatAskedForThem() {
        Runnable end = Logs.echoTo(new PrintStream(new ByteArrayOutputStream()));
        assertThat(LoggerFactory.getLogger("belt.cli").isDebugEnabled()).isTrue();
        end.run();
        assertThat(LoggerFactory.getLogger("belt.cli").isDebugEnabled()).isFalse();
    }

    @Test
    void whatIsSentToProvidersIsNeverLogged() throws IOException {
        Path file = folder.resolve("belt.log");
        Logs.writeTo(new LogFile(file));
        var shown = new ByteArrayOutputStream();
        Runnable end = Logs.echoTo(new PrintStream(shown, true, StandardCharsets.UTF_8));
        LoggerFactory.getLogger("org.apache.http.wire").debug("Authorization: Bearer geheim");
        LoggerFactory.getLogger("com.myjeeva.digitalocean.impl.Client").debug("geheim");
        System.getLogger("sun.net.www.protocol.http.HttpURLConnection")
                .log(System.Logger.Level.DEBUG, "Authorization: geheim");
        LoggerFactory.getLogger("belt.provider.digitalocean.Api").debug("said {}", "{0} 5%");
        LoggerFactory.getLogger("org.apache.http.wire").warn("warned", new IOException("why"));
        end.run();
        assertThat(new String[] {shown.toString(StandardCharsets.UTF_8), Files.readString(file)})
                .allSatisfy(text ->
                        assertThat(text)
                                .contains("Api: said {0} 5%\n", "warned\njava.io.IOException: why")
                                .doesNotContain("geheim"));
    }

    @Test
    void severalWritersShareOnePrivateFile() throws IOException {
        Path file = folder.resolve("state/belt.log");
        IntStream.range(0, 200).parallel().forEach(i -> new LogFile(file).append(i + "\n"));
        assertThat(Files.readAllLines(file)).hasSize(200).doesNotHaveDuplicates();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void aFullFileIsRotatedAndAnInterruptedThreadStillLogs() throws IOException {
        var log = new LogFile(folder.resolve("belt.log"));
        log.append("x".repeat(5_000_001));
        Thread.currentThread().interrupt();
        log.append("next\n");
        assertThat(Thread.interrupted()).isTrue();
        assertThat(log.path()).hasContent("next\n");
        assertThat(folder.resolve("belt.log.1")).hasSize(5_000_001);
    }
}

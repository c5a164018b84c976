package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs everyday commands in a new JVM.
class MainTest {
    @TempDir private Path directory;

    /// Each further connection would cost a TLS handshake.
    @ParameterizedTest
    @CsvSource({"service ls,demo_web", "node ls,node2", "logs web,web.1.t1@node1"})
    void usesOneConnection(String command, String output) throws Exception {
        try (var manager = new TrainingManager(Training.prepare(directory))) {
            var builder =
                    new ProcessBuilder(
                            System.getProperty("java.home") + "/bin/java",
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "--enable-native-access=ALL-UNNAMED",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Main.class.getName());
            builder.command().addAll(List.of(command.split(" ")));
            builder.environment().clear();
            builder.environment()
                    .putAll(
                            Map.of(
                                    "LC_ALL",
                                    "C.UTF-8",
                                    "HOME",
                                    directory.toString(),
                                    "BELT_API_PORT",
                                    Integer.toString(manager.port())));
            Process process =
                    builder.directory(directory.toFile()).redirectErrorStream(true).start();
            assertThat(process.inputReader().readAllAsString()).contains(output);
            assertThat(process.waitFor()).isZero();
            assertThat(manager.connections()).isOne();
        }
    }
}

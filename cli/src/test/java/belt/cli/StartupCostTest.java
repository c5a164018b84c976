package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs everyday commands in a new JVM, and checks that they avoid the parts of the JDK that are slow to initialize.
class StartupCostTest {
    private static final String JDK_TLS = "sun/security/ssl/SSLContextImpl";
    private static final String BIG_DECIMAL = "java/math/BigDecimal";
    private static final List<String> SLOW =
            List.of(
                    JDK_TLS,
                    "sun/security/x509/X509CertImpl",
                    "sun/security/ec/SunEC",
                    "java/lang/VirtualThread",
                    BIG_DECIMAL,
                    "picocli/CommandLine",
                    "java/lang/runtime/ObjectMethods");

    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({"service ls,demo_web", "node ls,node2", "logs web,web.1.t1@node1"})
    void usesOneConnectionAndNoSlowClasses(String command, String output) throws Exception {
        assertThat(slowClasses(command, false, output)).isEmpty();
    }

    /// `Duration.multipliedBy` and `dividedBy` use this class too.
    @Test
    void deploysAStackWithoutBigDecimal() throws Exception {
        Files.writeString(directory.resolve("small.yaml"), "services: {web: {image: hello}}");
        String deploy = "stack deploy -y -d -c small.yaml --resolve-image never shop";
        assertThat(slowClasses(deploy, false, "shop_web")).doesNotContain(BIG_DECIMAL);
    }

    @Test
    void worksWithoutOpenSsl() throws Exception {
        assertThat(slowClasses("service ls", true, "demo_web")).contains(JDK_TLS);
    }

    /// A thread that is still running makes {@link ProcessExit} link a native call. The test repeats the command because
    /// such a thread often ends just in time.
    @Test
    void leavesNoThreadRunningAfterAShortCommand() throws Exception {
        Training.prepare(directory);
        var run = new BeltRun(directory);
        for (int i = 0; i < 300; i++) {
            var group = new ThreadGroup("command");
            var threads =
                    new FutureTask<>(() -> {
                        run.run("ip", "node1");
                        return group.activeCount();
                    });
            long start = System.nanoTime();
            Thread.ofPlatform().group(group).start(threads).join();
            assertThat(run.out).isEqualTo("127.0.0.1\n");
            // A stalled command starts a firewall check, and does not wait for it.
            if (System.nanoTime() - start < TimeUnit.SECONDS.toNanos(2)) {
                assertThat(threads.get()).isOne();
            }
        }
    }

    private List<String> slowClasses(String command, boolean noOpenSsl, String expected)
            throws Exception {
        try (var manager = new TrainingManager(Training.prepare(directory))) {
            var builder =
                    new ProcessBuilder(
                            System.getProperty("java.home") + "/bin/java",
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-Xlog:class+init:file=classes.log",
                            "--enable-native-access=ALL-UNNAMED",
                            "-Dbelt.noOpenSsl=" + noOpenSsl,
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
            assertThat(process.inputReader().readAllAsString()).contains(expected);
            assertThat(process.waitFor()).isZero();
            assertThat(manager.connections()).isOne();
        }
        String log = Files.readString(directory.resolve("classes.log"));
        return SLOW.stream().filter(name -> log.contains("Initializing '" + name + "'")).toList();
    }
}

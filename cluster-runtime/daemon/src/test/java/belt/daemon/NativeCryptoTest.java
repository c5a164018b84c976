package belt.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.RandomId;
import belt.pki.CertificateRequest;
import belt.pki.CertificateRole;
import belt.pki.ClusterCa;
import belt.pki.Member;
import belt.pki.tls.TlsContexts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import javax.crypto.Cipher;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.conscrypt.Conscrypt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs in a JVM of its own, because the JDK reads its preferences once.
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class NativeCryptoTest {
    private static final String ARCH = System.getProperty("os.arch").replace("amd64", "x86_64");

    /// The library is packaged as in the bundle, and there is no directory to unpack it to.
    @Test
    void replacesOnlyItsThreeAlgorithmsAndTheJdksTlsWorksWithThem(@TempDir Path lib)
            throws Exception {
        bundle(Conscrypt.class, lib);
        register(lib, lib, "Conscrypt", "Conscrypt", "Conscrypt", "SunJCE", "SunJSSE");
    }

    /// Alpine cannot load Conscrypt's library, and needs SQLite's for musl.
    @Test
    void theBundleServesNodesWithoutGlibc(@TempDir Path lib, @TempDir Path empty) throws Exception {
        bundle(Conscrypt.class, lib);
        register(lib, empty, "SunEC", "SunEC", "SunJCE", "SunJCE", "SunJSSE");

        bundle(sqliteDriver(), lib);
        assertThat(lib.resolve("libsqlitejdbc-musl.so")).isNotEmptyFile();
    }

    /// With the options of the start script, whose runtime here only prints them.
    @Test
    void sqliteLoadsWithoutWritingAFile(@TempDir Path home) throws Exception {
        Path lib = Files.createDirectory(home.resolve("lib"));
        bundle(sqliteDriver(), lib);
        Path runtime = Files.createDirectories(home.resolve("runtime/bin")).resolve("java");
        Files.writeString(runtime, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        assertThat(runtime.toFile().setExecutable(true)).isTrue();
        Path script = Files.createDirectory(home.resolve("bin")).resolve("beltd");
        Files.copy(Path.of("src/build/beltd"), script);

        var arguments = new ArrayList<String>();
        run(List.of("sh", script.toString()))
                .lines()
                .filter(option -> option.startsWith("-Dorg.sqlite."))
                .forEach(arguments::add);
        arguments.addAll(
                List.of(
                        "--enable-native-access=ALL-UNNAMED",
                        "-Dorg.sqlite.tmpdir=/dev/null",
                        "-cp",
                        classPathWith(sqliteDriver(), lib),
                        OpensSqlite.class.getName()));
        java(arguments.toArray(String[]::new));
    }

    static final class OpensSqlite {
        public static void main(String[] args) throws SQLException {
            DriverManager.getConnection("jdbc:sqlite::memory:").close();
        }
    }

    private static Class<?> sqliteDriver() throws SQLException {
        return DriverManager.getDriver("jdbc:sqlite:").getClass();
    }

    /// With the packaged jar of this class in place of the released one.
    private static String classPathWith(Class<?> type, Path lib) throws URISyntaxException {
        Path jar = jarOf(type);
        return System.getProperty("java.class.path")
                .replace(jar.toString(), lib.resolve(jar.getFileName()).toString());
    }

    private static Path jarOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static void bundle(Class<?> type, Path lib) throws Exception {
        java("../../dev/TrimJars.java", ARCH, lib.toString(), jarOf(type).toString());
    }

    private static void register(Path lib, Path libraries, String... providers) throws Exception {
        java(
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.library.path=" + libraries,
                "-Dorg.conscrypt.native.workdir=/dev/null",
                "-cp",
                classPathWith(Conscrypt.class, lib),
                Registered.class.getName(),
                String.join(",", providers));
    }

    private static void java(String... arguments) throws IOException, InterruptedException {
        var command =
                new ArrayList<>(
                        List.of(
                                System.getProperty("java.home") + "/bin/java",
                                "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(arguments));
        run(command);
    }

    private static String run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    static final class Registered {
        public static void main(String[] args) throws Exception {
            NativeCrypto.register();
            assertThat(
                            List.of(
                                    Signature.getInstance("SHA256withECDSA")
                                            .getProvider()
                                            .getName(),
                                    KeyPairGenerator.getInstance("EC").getProvider().getName(),
                                    Cipher.getInstance("AES_256/GCM/NoPadding")
                                            .getProvider()
                                            .getName(),
                                    Cipher.getInstance("AES/GCM/NoPadding").getProvider().getName(),
                                    SSLContext.getInstance("TLS").getProvider().getName()))
                    .containsExactly(args[0].split(","));

            var ca = ClusterCa.create(InstantSource.system());
            var request = CertificateRequest.create();
            var member = new Member(RandomId.next(), CertificateRole.MANAGER, RandomId.next());
            var issued =
                    ca.issue(
                            request.publicKey(),
                            member,
                            List.of("127.0.0.1"),
                            ClusterCa.DEFAULT_VALIDITY);
            var node = request.identity(issued.pem(), ca.rootPem());
            for (String protocol : List.of("TLSv1.2", "TLSv1.3")) {
                for (String group : List.of("x25519", "secp256r1", "secp384r1", "secp521r1")) {
                    var parameters = new SSLParameters(null, new String[] {protocol});
                    parameters.setNamedGroups(
                            List.of(group, "secp256r1").stream().distinct().toArray(String[]::new));
                    connect(TlsContexts.client(node.credentials(), node.roots()), parameters);
                }
            }
        }

        private static void connect(SSLContext tls, SSLParameters parameters) throws Exception {
            InetAddress here = InetAddress.getLoopbackAddress();
            try (var server =
                            (SSLServerSocket)
                                    tls.getServerSocketFactory().createServerSocket(0, 1, here);
                    var client =
                            (SSLSocket)
                                    tls.getSocketFactory()
                                            .createSocket(here, server.getLocalPort())) {
                server.setNeedClientAuth(true);
                var received =
                        new FutureTask<>(() -> {
                            try (var accepted = server.accept()) {
                                return accepted.getInputStream().read();
                            }
                        });
                Thread.startVirtualThread(received);
                client.setSSLParameters(parameters);
                client.getOutputStream().write(7);
                assertThat(received.get()).isEqualTo(7);
            }
        }
    }
}

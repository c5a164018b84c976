package belt.operations.workspace.cluster;

import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// The creator of machines, for people who find them at the provider later: `ada@laptop`. Recorded only at providers
/// with tags; elsewhere nobody else sees it.
public final class CreatorLabel {
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");
    private static final int MAX_LENGTH = 60;

    private CreatorLabel() {}

    /// The operator: `ada@laptop`.
    public static String of(Environment environment) {
        String user =
                environment
                        .variable("SUDO_USER")
                        .or(() -> environment.variable("USER"))
                        .orElseGet(() -> System.getProperty("user.name", "somebody"));
        String host = host();
        String name = host.isEmpty() ? user : user + "@" + host;
        return name.length() > MAX_LENGTH ? name.substring(0, MAX_LENGTH) : name;
    }

    private static String host() {
        try {
            if (Files.exists(HOST_NAME)) {
                return Files.readString(HOST_NAME).strip();
            }
            // InetAddress.getLocalHost would wait for a name server.
            try (InputStream name = new ProcessBuilder("uname", "-n").start().getInputStream()) {
                return new String(name.readAllBytes(), StandardCharsets.UTF_8).strip();
            }
        } catch (IOException _) {
            return ""; // the user's name alone then
        }
    }
}

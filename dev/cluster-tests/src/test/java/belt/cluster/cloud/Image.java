package belt.cluster.cloud;

import belt.core.Sha256;
import belt.linux.Command;
import belt.linux.NetNamespace;
import belt.provider.local.GuestMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Objects;

/// What every machine boots, whichever image was asked for. It is made once, and kept for later runs.
///
/// @param root Debian with systemd, an engine and cloud-init
/// @param packages an apt source with what the machines may install
record Image(Path root, Path packages) {
    private static final Path CACHE = Path.of("/var/cache/belt-clouds");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /// @param clone the clone whose `dev/cloud-packages` fetches the packages
    static Image ensure(Path clone) throws IOException, InterruptedException {
        String hostNetwork = System.getenv().getOrDefault("HOST_NETWORK", "/proc/self/ns/net");
        Command.of(clone.resolve("dev/cloud-packages").toString())
                .in(new NetNamespace(Path.of(hostNetwork)))
                .within(TIMEOUT)
                .output();
        Path packages = CACHE.resolve("apt");
        Path lock = CACHE.resolve("image.lock");
        try (var file =
                        FileChannel.open(
                                lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = file.lock()) {
            Path base = GuestMachine.base(CACHE.resolve("bases"));
            String script = script();
            String recipe = base + script + Files.readString(packages.resolve("Packages"));
            Path root = CACHE.resolve("image-" + Sha256.ofText(recipe).substring(0, 16));
            if (!Files.isDirectory(root)) {
                Files.move(make(script, base, packages), root);
            }
            return new Image(root, packages);
        }
    }

    private static Path make(String script, Path base, Path packages) throws InterruptedException {
        String unfinished = CACHE.resolve("unfinished").toString();
        Command.of("rm", "-rf", "--one-file-system", unfinished).output();
        Command.of(
                        "unshare",
                        "--mount",
                        "--net",
                        "--pid",
                        "--fork",
                        "sh",
                        "-c",
                        script,
                        "image.sh",
                        base.toString(),
                        unfinished,
                        packages.toString(),
                        Services.APT)
                .within(TIMEOUT)
                .output();
        return Path.of(unfinished);
    }

    private static String script() throws IOException {
        try (InputStream in = Objects.requireNonNull(Image.class.getResourceAsStream("image.sh"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

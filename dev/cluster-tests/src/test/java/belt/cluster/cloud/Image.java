package belt.cluster.cloud;

import belt.core.Sha256;
import belt.core.shell.ShellScript;
import belt.linux.Command;
import belt.linux.NetNamespace;
import belt.provider.local.GuestMachine;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// What every machine boots, whichever image was asked for. It is made once, and kept for later runs.
///
/// @param root Debian with systemd and cloud-init
/// @param packages an apt source with what the machines may install
record Image(Path root, Path packages) {
    private static final Path CACHE = Path.of("/var/cache/belt-clouds");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    static Image of(Path clone, Set<Condition> conditions)
            throws IOException, InterruptedException {
        boolean rustTools = conditions.contains(Condition.RUST_TOOLS);
        if (rustTools || conditions.contains(Condition.DEBIAN_13)) {
            return debian13(clone, rustTools);
        }
        Image image = ensure(clone);
        return conditions.contains(Condition.NO_ENGINE) ? image.withoutEngine(clone) : image;
    }

    private static Image debian13(Path clone, boolean rustTools)
            throws IOException, InterruptedException {
        Path system = CACHE.resolve("debian-13/root");
        Path packages = CACHE.resolve("debian-13-apt");
        download(
                List.of(
                        "sh",
                        "-c",
                        ShellScript.load(GuestMachine.class, "debian.sh").text(),
                        "debian.sh",
                        system.toString(),
                        "trixie",
                        "systemd-sysv",
                        "dbus",
                        "openssh-server",
                        "cloud-init",
                        "sudo",
                        "iproute2",
                        "procps",
                        "ca-certificates"));
        fetch(
                clone,
                List.of(
                        "--system",
                        system.toString(),
                        "debian-13-apt",
                        "docker.io",
                        "docker-cli",
                        "docker-buildx",
                        "nftables",
                        "dnsmasq-base",
                        "wireguard-tools",
                        "wireguard-go",
                        "haproxy"));
        if (rustTools) {
            fetchRustTools(clone, system);
        }
        try (var file = lockFile();
                var _ = file.lock()) {
            Path root = derive(derive(system, "no-hardware.sh", packages), "image.sh", packages);
            return new Image(
                    rustTools ? derive(root, "rust-tools.sh", CACHE.resolve("rust-tools")) : root,
                    packages);
        }
    }

    /// They come from the next Debian, because the coreutils in Debian 13 are older than any that Ubuntu has used by default.
    private static void fetchRustTools(Path clone, Path debian13)
            throws IOException, InterruptedException {
        Path next = CACHE.resolve("debian-14");
        String sources = "etc/apt/sources.list";
        Files.createDirectories(next.resolve(sources + ".d"));
        Files.writeString(
                next.resolve(sources),
                Files.readString(debian13.resolve(sources)).replace(" trixie ", " forky "));
        fetch(
                clone,
                List.of(
                        "--system",
                        next.toString(),
                        "rust-tools",
                        "sudo-rs",
                        "rust-coreutils",
                        "libc-bin",
                        "locales"));
    }

    /// The image with an engine.
    ///
    /// @param clone the clone whose `dev/cloud-packages` fetches the packages
    static Image ensure(Path clone) throws IOException, InterruptedException {
        fetch(clone, List.of());
        Path packages = CACHE.resolve("apt");
        try (var file = lockFile();
                var _ = file.lock()) {
            return new Image(
                    derive(GuestMachine.base(CACHE.resolve("bases")), "image.sh", packages),
                    packages);
        }
    }

    /// This image with the engine in its apt source instead of its root.
    Image withoutEngine(Path clone) throws IOException, InterruptedException {
        fetch(
                clone,
                List.of(
                        "engine",
                        "docker.io",
                        "?exact-name(docker-cli)",
                        "?exact-name(docker-buildx)",
                        "ca-certificates",
                        "iproute2",
                        "nftables",
                        "dnsmasq-base",
                        "wireguard-tools",
                        "wireguard-go"));
        try (var file = lockFile();
                var _ = file.lock()) {
            return new Image(derive(root, "remove-engine.sh", packages), CACHE.resolve("engine"));
        }
    }

    private static void fetch(Path clone, List<String> arguments) throws InterruptedException {
        var command = new ArrayList<>(List.of(clone.resolve("dev/cloud-packages").toString()));
        command.addAll(arguments);
        download(command);
    }

    private static void download(List<String> command) throws InterruptedException {
        String hostNetwork = System.getenv().getOrDefault("HOST_NETWORK", "/proc/self/ns/net");
        Command.of(command).in(new NetNamespace(Path.of(hostNetwork))).within(TIMEOUT).output();
    }

    private static FileChannel lockFile() throws IOException {
        return FileChannel.open(
                CACHE.resolve("image.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /// Runs a script that makes one root from another, unless its result is cached.
    private static Path derive(Path base, String name, Path packages)
            throws IOException, InterruptedException {
        String script = ShellScript.load(Image.class, name).text();
        String recipe = base + script + Files.readString(packages.resolve("Packages"));
        Path root = CACHE.resolve("image-" + Sha256.ofText(recipe).substring(0, 16));
        if (Files.isDirectory(root)) {
            return root;
        }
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
                        name,
                        base.toString(),
                        unfinished,
                        packages.toString(),
                        Services.APT)
                .within(TIMEOUT)
                .output();
        return Files.move(Path.of(unfinished), root);
    }
}

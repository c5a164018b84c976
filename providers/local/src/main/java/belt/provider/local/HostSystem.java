package belt.provider.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The Linux distribution of this host.
///
/// @param root the host's root directory
record HostSystem(Path root) {
    /// @param install the command, without package names
    /// @param names its names for the packages that Debian names differently
    private record Manager(String program, String install, Map<String, String> names) {}

    private static final List<Manager> MANAGERS =
            List.of(
                    new Manager(
                            "dnf",
                            "dnf install",
                            Map.of("iproute2", "iproute", "openssh-client", "openssh")),
                    new Manager("zypper", "zypper install", Map.of("openssh-client", "openssh")),
                    new Manager("pacman", "pacman -S", Map.of("openssh-client", "openssh")),
                    new Manager("apk", "apk add", Map.of()));

    /// Whether dpkg manages this system, so that machines can be made from its packages.
    boolean usesDpkg() {
        return DebianPackages.areIn(root);
    }

    /// The installed Debian packages; none on other distributions.
    DebianPackages packages() {
        return DebianPackages.read(root.resolve("var/lib/dpkg"))
                .orElseGet(() -> DebianPackages.parse(""));
    }

    /// The distribution and its version, for example `debian-12`.
    String name() {
        return findRelease("ID").orElse("linux")
                + findRelease("VERSION_ID").map(version -> "-" + version).orElse("");
    }

    /// Whether this is Ubuntu or one of its derivatives.
    boolean isUbuntu() {
        return Stream.of("ID", "ID_LIKE")
                .flatMap(key -> findRelease(key).stream())
                .anyMatch(names -> names.contains("ubuntu"));
    }

    /// A dangling link counts: Docker Desktop leaves one in WSL while it is stopped.
    boolean hasProgram(String name) {
        return Stream.of(
                        "usr/bin",
                        "usr/sbin",
                        "bin",
                        "sbin",
                        "usr/local/bin",
                        "usr/local/sbin",
                        "snap/bin")
                .map(directory -> root.resolve(directory).resolve(name))
                .anyMatch(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS));
    }

    /// How to install a Debian package, or its equivalent, on this host.
    String installCommand(String name) {
        if (usesDpkg()) {
            return "apt-get install -y --no-remove --no-install-recommends " + name;
        }
        return MANAGERS.stream()
                .filter(manager -> hasProgram(manager.program()))
                .findFirst()
                .map(manager -> manager.install() + " " + manager.names().getOrDefault(name, name))
                .orElse("install " + name + " with this host's package manager");
    }

    private Optional<String> findRelease(String key) {
        try {
            return Files.readAllLines(root.resolve("etc/os-release")).stream()
                    .filter(line -> line.startsWith(key + "="))
                    .map(line -> line.substring(key.length() + 1).replace("\"", ""))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}

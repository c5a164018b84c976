package belt.provision.system;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A family of distributions with the same packages.
public enum Distribution {
    DEBIAN("debian"),
    UBUNTU("ubuntu"),
    /// Its own packages have no Docker engine: it comes from Docker's.
    RHEL("rhel centos rocky almalinux ol"),
    FEDORA("fedora"),
    AMAZON("amzn"),
    SUSE("suse opensuse opensuse-leap opensuse-tumbleweed sles"),
    ALPINE("alpine"),
    ARCH("arch");

    /// The package with buildx in Docker's own repository.
    public static final String DOCKER_CE_BUILDX = "docker-buildx-plugin";

    private final String ids;

    /// @param ids its values of `ID`, separated by blanks
    Distribution(String ids) {
        this.ids = ids;
    }

    /// @param id as `ID` or a word of `ID_LIKE` in os-release
    static Optional<Distribution> find(String id) {
        return Arrays.stream(values()).filter(each -> each.ids().contains(id)).findFirst();
    }

    /// The first that uses a package manager.
    public static Optional<Distribution> using(PackageManager manager) {
        return Arrays.stream(values())
                .filter(each -> each.managers().contains(manager))
                .findFirst();
    }

    /// Its name, which is one of its ids.
    public String id() {
        return ids().getFirst();
    }

    private List<String> ids() {
        return List.of(ids.split(" "));
    }

    /// The package managers that it may have.
    public List<PackageManager> managers() {
        return switch (this) {
            case DEBIAN, UBUNTU -> List.of(PackageManager.APT);
            case RHEL, AMAZON -> List.of(PackageManager.DNF, PackageManager.YUM);
            case FEDORA -> List.of(PackageManager.DNF);
            case SUSE -> List.of(PackageManager.ZYPPER);
            case ALPINE -> List.of(PackageManager.APK);
            case ARCH -> List.of(PackageManager.PACMAN);
        };
    }

    /// The names of all, for a message.
    public static String known() {
        return Arrays.stream(values()).map(Distribution::id).collect(Collectors.joining(", "));
    }

    /// The packages that make a Docker engine with its client.
    ///
    /// @param major the major version; 0 if unknown
    List<String> engine(int major) {
        return switch (this) {
            // Debian moved the client to its own package in version 13; testing has no version
            case DEBIAN ->
                    major == 0 || major >= 13
                            ? List.of("docker.io", "docker-cli", "ca-certificates")
                            : List.of("docker.io", "ca-certificates");
            case UBUNTU -> List.of("docker.io", "ca-certificates");
            case RHEL -> List.of("docker-ce", "docker-ce-cli", "containerd.io");
            case FEDORA -> List.of("moby-engine", "docker-cli");
            case AMAZON, SUSE, ALPINE, ARCH -> List.of("docker");
        };
    }

    /// The package with buildx for that engine; empty if there is none, or if the engine's package includes it.
    Optional<String> buildx(int major) {
        return switch (this) {
            case DEBIAN -> Optional.of("docker-buildx").filter(_ -> major == 0 || major >= 13);
            case UBUNTU, FEDORA, SUSE, ARCH -> Optional.of("docker-buildx");
            case RHEL -> Optional.of(DOCKER_CE_BUILDX);
            case AMAZON, ALPINE -> Optional.empty();
        };
    }
}

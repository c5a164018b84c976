package belt.provider.local;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A set of Docker Engine packages whose programs can be copied from the host into machines.
enum HostEngine {
    DISTRIBUTION("docker.io", "docker-cli", "docker-buildx"),
    DOCKER_CE("docker-ce", "docker-ce-cli", "docker-buildx-plugin"),
    MOBY("moby-engine", "moby-cli", "moby-buildx");

    /// Other packages that conflict with `docker.io` or its dependencies.
    private static final List<String> RELATED =
            List.of(
                    "containerd.io",
                    "docker-ce-rootless-extras",
                    "docker-desktop",
                    "moby-containerd",
                    "moby-runc",
                    "podman-docker");

    private final String daemon;
    private final String client;
    private final String buildx;

    HostEngine(String daemon, String client, String buildx) {
        this.daemon = daemon;
        this.client = client;
        this.buildx = buildx;
    }

    List<String> packages() {
        return List.of(daemon, client, buildx);
    }

    /// The set whose installed packages contain all of these programs.
    static Optional<HostEngine> find(
            HostSystem host, DebianPackages installed, List<String> programs) {
        var contents = new BaseContents(host.root(), host.root().resolve("var/lib/dpkg"));
        return Stream.of(values())
                .filter(engine ->
                        contents.programs(installed.named(engine.packages())).containsAll(programs))
                .findFirst();
    }

    /// The packages that give a host its first engine. Empty if the host has any part of Docker from any source, which
    /// those packages could remove, overwrite or hide.
    static List<String> toInstall(HostSystem host, DebianPackages installed) {
        Stream<String> known = Stream.of(values()).flatMap(engine -> engine.packages().stream());
        if (Stream.concat(known, RELATED.stream()).anyMatch(installed::has)
                || Stream.of("docker", "dockerd", "containerd", "runc").anyMatch(host::hasProgram)
                || Files.exists(host.root().resolve("run/docker.sock"))) {
            return List.of();
        }
        if (host.isUbuntu()) {
            return List.of(DISTRIBUTION.daemon, DISTRIBUTION.buildx);
        }
        // Debian 13 split off the client and added Buildx. Its testing suite has no version.
        boolean split = host.name().matches("debian(-1[3-9])?");
        return split ? DISTRIBUTION.packages() : List.of(DISTRIBUTION.daemon);
    }
}

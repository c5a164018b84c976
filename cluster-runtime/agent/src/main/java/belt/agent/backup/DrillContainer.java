package belt.agent.backup;

import belt.core.json.JsonObject;
import belt.engine.NewContainer;
import belt.model.ContainerSpec;
import belt.model.Healthcheck;
import belt.model.LogDriver;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.Resources;
import belt.model.SecretReferences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Derives the container of a restore drill from the service's container. It has no network, privileges or devices, and cannot write to
/// anything that the service uses.
///
/// @param copies the restored volumes, the job's own first
record DrillContainer(InspectedContainer original, List<Copy> copies) {
    /// Capabilities that databases ask for, and that give no access to the node.
    private static final String HARMLESS = "(CAP_)?(IPC_LOCK|SYS_NICE|SYS_RESOURCE)";

    private static final Set<String> ENGINE_FILES = Set.of("/etc/hosts", "/etc/resolv.conf");
    private static final int KILL_FIRST = 1000;

    /// @param live where the service's data is
    record Copy(Path live, Path restored) {}

    static boolean hasHealthCheck(InspectedContainer container) {
        return container.json().texts("Config", "Healthcheck", "Test").size() > 1;
    }

    NewContainer plan(String name) throws IOException {
        JsonObject config = original.json().object("Config");
        JsonObject host = original.json().object("HostConfig");
        var mounts = new ArrayList<Mount>();
        var relabel = new HashMap<String, String>();
        for (JsonObject mount : original.json().objects("Mounts")) {
            replace(mount).ifPresent(mounts::add);
        }
        mounts.stream()
                .filter(mount -> copies.stream().anyMatch(copy -> isIn(mount, copy)))
                .forEach(mount -> relabel.put(mount.target(), "z"));
        if (mounts.stream().noneMatch(mount -> isIn(mount, copies.getFirst()))) {
            throw new BackupFailure("the service does not mount the restored data directly");
        }
        mounts.addAll(masks(mounts));
        // The drill's own time limit replaces the start period and the retries.
        Healthcheck check =
                Healthcheck.INHERITED
                        .withTest(config.texts("Healthcheck", "Test"))
                        .withTimeout(Duration.ofNanos(config.number("Healthcheck", "Timeout")))
                        .withInterval(Duration.ofSeconds(1));
        List<String> entrypoint = config.texts("Entrypoint");
        ContainerSpec spec =
                ContainerSpec.builder()
                        .image(original.json().text("Image"))
                        .command(entrypoint.isEmpty() ? List.of("") : entrypoint)
                        .args(config.texts("Cmd"))
                        .env(config.texts("Env"))
                        .user(config.text("User"))
                        .groups(host.texts("GroupAdd"))
                        .dir(config.text("WorkingDir"))
                        .hostname(config.text("Hostname"))
                        .hosts(List.of("127.0.0.1 " + config.text("Hostname")))
                        .tty(config.flag("Tty"))
                        .openStdin(config.flag("OpenStdin"))
                        .init(host.flag("Init"))
                        .capabilityAdd(
                                host.texts("CapAdd").stream()
                                        .filter(each -> each.matches(HARMLESS))
                                        .toList())
                        .ulimits(
                                host.objects("Ulimits").stream()
                                        .map(each ->
                                                each.text("Name")
                                                        + "="
                                                        + each.number("Soft")
                                                        + ":"
                                                        + each.number("Hard"))
                                        .toList())
                        .ociRuntime(host.text("Runtime"))
                        .oomScoreAdj(KILL_FIRST)
                        .healthcheck(check)
                        .mounts(mounts)
                        .selinuxRelabel(relabel)
                        .build();
        return new NewContainer(
                name,
                spec,
                config.has("Labels", SecretReferences.LABEL)
                        ? Map.of(
                                SecretReferences.LABEL,
                                config.text("Labels", SecretReferences.LABEL))
                        : Map.of(),
                new Resources(
                        host.number("NanoCpus"),
                        host.number("Memory"),
                        host.number("PidsLimit"),
                        List.of()),
                new LogDriver("local", Map.of()),
                List.of(),
                "none");
    }

    /// Covers the sockets and pipes in the directories that are shared with the service. A read-only mount does not block them.
    private List<Mount> masks(List<Mount> mounts) throws IOException {
        var masks = new ArrayList<Mount>();
        for (Mount mount : mounts) {
            if (mount.type().equals("bind")
                    && copies.stream().noneMatch(copy -> isIn(mount, copy))) {
                Path source = Path.of(mount.source());
                Path target = Path.of(mount.target());
                List<Path> nested =
                        mounts.stream()
                                .map(other -> Path.of(other.target()))
                                .filter(other -> !other.equals(target) && other.startsWith(target))
                                .toList();
                TreeState.walk(
                        source,
                        (path, attributes, _) -> {
                            if (attributes.isOther() && path.startsWith(source)) {
                                Path inside = target.resolve(source.relativize(path));
                                if (nested.stream().noneMatch(inside::startsWith)) {
                                    masks.add(
                                            Mount.of("bind", "/dev/null", inside.toString(), true));
                                }
                            }
                        });
            }
        }
        return masks;
    }

    private static boolean isIn(Mount mount, Copy copy) {
        return Path.of(mount.source()).startsWith(copy.restored());
    }

    private Optional<Mount> replace(JsonObject mount) throws IOException {
        String target = mount.text("Destination");
        String type = mount.text("Type");
        if (ENGINE_FILES.contains(target)
                || (target.startsWith("/dev/") && !type.equals("tmpfs"))) {
            return Optional.empty();
        }
        if (type.equals("tmpfs")) {
            return Optional.of(Mount.of(type, "", target, false));
        }
        Path source = Path.of(mount.text("Source")).resolve(original.subpath(target));
        boolean writable = mount.flag("RW");
        if (!source.isAbsolute() || Files.notExists(source)) {
            return Optional.empty();
        }
        Path real = source.toRealPath();
        for (Copy copy : copies) {
            Optional<Path> inside = InspectedContainer.locate(real, copy.live());
            if (inside.isPresent()) {
                Path restored = copy.restored().resolve(copy.live().relativize(inside.get()));
                if (Files.notExists(restored)
                        || !restored.toRealPath().startsWith(copy.restored())) {
                    throw new BackupFailure("the snapshot does not contain " + target);
                }
                return Optional.of(Mount.of("bind", restored.toString(), target, !writable));
            }
        }
        if (type.equals("volume")) {
            boolean files = !writable || mount.text("Name").contains(ProjectMount.VOLUME_INFIX);
            // A container can replace a subpath with a link to anywhere on the node.
            if (!files || !real.startsWith(Path.of(mount.text("Source")).toRealPath())) {
                return Optional.of(Mount.of(type, "", target, false));
            }
        }
        boolean plain =
                Files.isRegularFile(real)
                        || (Files.isDirectory(real) && !Mount.isSystemPath(real.toString()));
        return plain
                ? Optional.of(Mount.of("bind", real.toString(), target, true))
                : Optional.empty();
    }
}

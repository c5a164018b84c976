package belt.model.placement;

import belt.core.StackLabel;
import belt.model.Mount;
import belt.model.NetworkAttachmentConfig;
import belt.model.PublishMode;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/// What a service of a Compose project expects to find on its host.
///
/// @param engine whether it can list the host's containers
/// @param monitor whether it can inspect the host's processes or file system
/// @param paths its bind mounts of the node's own files
record HostUse(
        ServiceSpec spec,
        String project,
        boolean engine,
        boolean monitor,
        List<Mount> paths,
        List<String> networks) {
    private static final Pattern ENGINE = Pattern.compile(".*/docker\\.sock|(/var)?/run/?");
    private static final Pattern WHOLE_HOST =
            Pattern.compile("/|/(proc|sys|var/lib/docker(/volumes|/containers)?)/?");

    /// Containers mount these without `:ro`, but exchange nothing through them.
    private static final Pattern ON_EVERY_HOST =
            Pattern.compile("/etc/(localtime|timezone)|/(dev(?!/shm)|sys|lib/modules)(/.*)?");

    static HostUse of(ServiceSpec spec) {
        List<Mount> binds =
                spec.container().mounts().stream()
                        .filter(mount ->
                                mount.type().equals("bind") && mount.source().startsWith("/"))
                        .toList();
        return new HostUse(
                spec,
                spec.labels().getOrDefault(StackLabel.NAME, ""),
                binds.stream().anyMatch(mount -> ENGINE.matcher(mount.source()).matches()),
                spec.container().pidMode().equals("host")
                        || binds.stream()
                                .anyMatch(mount -> WHOLE_HOST.matcher(mount.source()).matches()),
                binds.stream()
                        .filter(mount -> !ON_EVERY_HOST.matcher(mount.source()).matches())
                        .toList(),
                spec.task().networks().stream().map(NetworkAttachmentConfig::target).toList());
    }

    /// Whether it reaches into its host for other services.
    boolean isDependent() {
        return engine || monitor || connectsToHost();
    }

    /// Whether it can find another service of its project only on the same host.
    boolean dependsOn(HostUse other) {
        return engine
                || monitor
                || spec.container().networkService().equals(other.spec.name())
                || (connectsToHost() && other.listensOnHost())
                || (networks.contains("bridge") && other.networks.contains("bridge"))
                || (spec.container().ipcMode().equals("host")
                        && other.spec.container().ipcMode().equals("host"))
                || paths.stream()
                        .anyMatch(own ->
                                !own.readOnly()
                                        && other.paths.stream()
                                                .anyMatch(path -> overlap(own, path)));
    }

    private boolean connectsToHost() {
        return networks.contains("host")
                || spec.container().hosts().stream()
                        .anyMatch(entry -> entry.startsWith("host-gateway "));
    }

    /// Ports of the routing mesh do not count, because every node has them.
    private boolean listensOnHost() {
        return networks.contains("host")
                || spec.ports().stream().anyMatch(port -> port.mode() == PublishMode.HOST)
                || spec.privatePorts().stream().anyMatch(port -> port.published() != 0);
    }

    private static boolean overlap(Mount one, Mount other) {
        return directory(one).startsWith(directory(other))
                || directory(other).startsWith(directory(one));
    }

    private static String directory(Mount mount) {
        return mount.source().endsWith("/") ? mount.source() : mount.source() + "/";
    }

    boolean sharesNetwork(HostUse other) {
        return networks.stream()
                .anyMatch(each ->
                        other.networks.contains(each)
                                && !NetworkAttachmentConfig.ON_EVERY_NODE.contains(each));
    }

    boolean sharesClaim(HostUse other) {
        return spec.hasClaims()
                && !Collections.disjoint(spec.claims(1), new ServiceVolumes(other.spec).usedIn(1));
    }

    /// Whether it describes itself to a reverse proxy that reads containers' labels or variables.
    boolean isAdvertised() {
        return spec.container().labels().keySet().stream()
                        .anyMatch(label ->
                                !label.startsWith("com.docker.") && !label.startsWith("belt."))
                || spec.env().stream().anyMatch(variable -> variable.startsWith("VIRTUAL_HOST"));
    }
}

package belt.model.project;

import belt.core.ClaimLabel;
import belt.core.StackLabel;
import belt.core.Words;
import belt.model.ContainerSpec;
import belt.model.HostAccess;
import belt.model.LogDriver;
import belt.model.Mount;
import belt.model.NetworkAttachmentConfig;
import belt.model.PrivatePort;
import belt.model.Privileges;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.route.Route;
import belt.model.setting.Claims;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One application of a {@link Confinement} to a service.
final class ServiceConfinement {
    /// The others send the log over the node's network.
    private static final Set<String> LOCAL_LOGS = Set.of("", "json-file", "local", "none");

    /// Those that the engine grants by default except `NET_RAW`, and three that only concern the container's own processes.
    private static final Pattern HARMLESS_CAPABILITY =
            Pattern.compile(
                    "(CAP_)?(AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE|SETFCAP|SETGID|SETPCAP|SETUID|SYS_CHROOT|IPC_LOCK|SYS_NICE|SYS_RESOURCE)");

    private static final Pattern RAW_SOCKETS = Pattern.compile("(?i)ALL|(CAP_)?NET_RAW");

    /// These proxies find services by their labels, and would send the source's visitors to the preview.
    private static final Pattern PROXY_LABEL = Pattern.compile("(traefik|caddy(_\\d+)?)(\\..*)?");

    /// A volume cannot be mounted in place of a file.
    private static final Pattern FILE = Pattern.compile(".*/[^/]+\\.[A-Za-z][A-Za-z0-9]*");

    private final Confinement preview;
    private final ServiceSpec original;
    private final Set<String> dropped = new LinkedHashSet<>();

    ServiceConfinement(Confinement preview, ServiceSpec original) {
        this.preview = preview;
        this.original = original;
    }

    Confined<ServiceSpec> apply() {
        Optional<String> ban = findBan();
        if (ban.isPresent()) {
            return new Confined<>(null, List.of(ban.get()));
        }
        ServiceSpec spec = withoutProxyLabels(withOwnNetworks(withOwnData(original)));
        if (preview.closed()) {
            spec = withoutPrivileges(withoutEntrances(withLocalLog(spec)));
        }
        return new Confined<>(spec, List.copyOf(dropped));
    }

    /// Snapshots would outlast the preview. A process can use any path of its node.
    private Optional<String> findBan() {
        Optional<String> backup = original.settings().backupVolume();
        if (backup.isPresent()) {
            return backup.map(volume -> "the backup of " + volume);
        }
        if (original.exec()) {
            return Optional.of("a process outside a container");
        }
        return preview.closed() && original.settings().schedule().isGiven()
                ? Optional.of("a scheduled job")
                : Optional.empty();
    }

    private ServiceSpec withOwnData(ServiceSpec spec) {
        List<Mount> mounts =
                spec.container().mounts().stream().flatMap(each -> own(each).stream()).toList();
        List<ProjectMount> files =
                spec.container().projectMounts().stream()
                        .map(each -> isVolume(each.source()) ? own(each) : each)
                        .toList();
        ServiceSpec mounted =
                spec.changeContainer(container -> container.mounts(mounts).projectMounts(files));
        Claims claims = spec.claims();
        List<String> claimed = own(claims.volumes(), mounts);
        Claims own =
                (claimed.equals(claims.volumes()) ? claims : claims.withVolumes(claimed))
                        .withOverlapping(own(claims.overlapping(), mounts))
                        .withDefaults(own(claims.byDefault(), mounts));
        String caches = spec.labels().getOrDefault(ClaimLabel.CACHES, "");
        return caches.isEmpty()
                ? mounted.withClaims(own)
                : mounted.withClaims(own)
                        .withLabel(
                                ClaimLabel.CACHES,
                                String.join(
                                        ",",
                                        Stream.of(caches.split(","))
                                                .map(this::ownVolume)
                                                .toList()));
    }

    private boolean isVolume(String source) {
        return original.container().mounts().stream()
                .anyMatch(mount -> mount.isNamedVolume() && mount.source().equals(source));
    }

    private ProjectMount own(ProjectMount files) {
        return new ProjectMount(
                ownVolume(files.source()),
                files.image(),
                files.seedOnly(),
                files.origin(),
                files.dataPaths(),
                files.filePaths(),
                files.shipment());
    }

    /// A claim without a mount could still move or release another project's volume.
    private List<String> own(List<String> claims, List<Mount> mounts) {
        var kept = new ArrayList<String>();
        for (String claim : claims) {
            String name = ownVolume(claim);
            String filled = ClaimLabel.forService(name, original.name());
            if (mounts.stream().map(Mount::source).anyMatch(each -> isSame(each, filled))) {
                kept.add(name);
            }
            boolean replacedPath = ProjectMount.isNodePath(claim) && !dropped.isEmpty();
            if (!kept.contains(claim) && !replacedPath) {
                dropped.add(Confined.SHARED_VOLUME + claim);
            }
        }
        return kept;
    }

    private boolean isSame(String written, String volume) {
        return ClaimLabel.forService(written, original.name()).equals(volume);
    }

    private String ownVolume(String written) {
        String filled = ClaimLabel.forService(written, original.name());
        String own = preview.ownName(filled);
        return own.equals(filled) ? written : own;
    }

    private Optional<Mount> own(Mount mount) {
        return switch (mount.type()) {
            case "tmpfs" -> Optional.of(mount);
            case "volume" -> ownVolume(mount);
            case "bind" -> ownBind(mount);
            default -> drop("the mount at " + mount.target());
        };
    }

    private Optional<Mount> drop(String what) {
        dropped.add(what);
        return Optional.empty();
    }

    /// A driver or its options can lead to any data. The label tells a node that the volume was created for the preview.
    private Optional<Mount> ownVolume(Mount mount) {
        Mount.VolumeOptions options =
                mount.volume() == null
                        ? new Mount.VolumeOptions(false, Map.of(), "", Map.of(), "")
                        : mount.volume();
        boolean plain =
                Set.of("", "local").contains(options.driver()) && options.driverOptions().isEmpty();
        if (!plain) {
            dropped.add("the driver settings of the volume at " + mount.target());
        }
        if (!mount.isNamedVolume()) {
            return Optional.of(plain ? mount : mount.withVolume(null));
        }
        if (!ClaimLabel.isClaimable(mount.source())) {
            dropped.add("the volume name " + mount.source());
            return Optional.of(mount.withSource("").withVolume(null));
        }
        String name = ownVolume(mount.source());
        if (!name.equals(mount.source())
                || !preview.stack().equals(options.labels().get(StackLabel.NAME))) {
            dropped.add(Confined.SHARED_VOLUME + mount.source());
        }
        return Optional.of(
                mount.withSource(name)
                        .withVolume(
                                new Mount.VolumeOptions(
                                        options.noCopy(),
                                        preview.labeled(options.labels()),
                                        plain ? options.driver() : "",
                                        Map.of(),
                                        options.subpath())));
    }

    private Optional<Mount> ownBind(Mount mount) {
        String path = mount.source();
        boolean shipped =
                original.container().projectMounts().stream()
                        .anyMatch(files -> files.source().equals(path));
        if (shipped || (!preview.closed() && !mount.mayHoldData())) {
            return Optional.of(mount);
        }
        dropped.add("the node path " + path);
        if (!mount.mayHoldData() || !path.startsWith("/") || FILE.matcher(path).matches()) {
            return Optional.empty();
        }
        String volume =
                preview.stack()
                        + Confinement.PATH_INFIX
                        + ProjectMount.encode(Path.of("/").relativize(Path.of(path).normalize()));
        return Optional.of(
                Mount.of("volume", volume, mount.target(), false)
                        .withVolume(
                                new Mount.VolumeOptions(
                                        true, preview.labeled(Map.of()), "", Map.of(), "")));
    }

    /// On a shared network, the preview's services would answer to the names of the source's.
    private ServiceSpec withOwnNetworks(ServiceSpec spec) {
        var networks = new ArrayList<NetworkAttachmentConfig>();
        for (NetworkAttachmentConfig each : spec.task().networks()) {
            String target = each.target();
            if (!NetworkAttachmentConfig.ON_EVERY_NODE.contains(target)) {
                String name = preview.ownName(target);
                if (!name.equals(target)) {
                    dropped.add("the shared network " + target);
                }
                networks.add(
                        new NetworkAttachmentConfig(name, each.aliases(), each.driverOptions()));
            } else if (target.equals("none") || !preview.closed()) {
                networks.add(each);
            } else {
                dropped.add("the network " + target);
            }
        }
        if (networks.isEmpty() && preview.closed()) {
            if (spec.task().networks().isEmpty()) {
                dropped.add("the network bridge");
            }
            networks.add(new NetworkAttachmentConfig("none", List.of(), Map.of()));
        }
        ServiceSpec attached = spec.changeTask(task -> task.withNetworks(networks));
        String lender = spec.container().networkService();
        if (lender.isEmpty() || preview.reserves(lender)) {
            return attached;
        }
        dropped.add("the network of service " + lender);
        return attached.changeContainer(container -> container.networkService(""));
    }

    private ServiceSpec withoutProxyLabels(ServiceSpec spec) {
        return spec.withLabels(withoutProxyLabels(spec.labels()))
                .changeContainer(container ->
                        container.labels(withoutProxyLabels(spec.container().labels())));
    }

    private Map<String, String> withoutProxyLabels(Map<String, String> labels) {
        var kept = new HashMap<>(labels);
        if (kept.keySet().removeIf(PROXY_LABEL.asMatchPredicate())) {
            dropped.add("the labels for Traefik or Caddy");
        }
        return kept;
    }

    private ServiceSpec withLocalLog(ServiceSpec spec) {
        LogDriver log = spec.task().logDriverOrDefault();
        if (LOCAL_LOGS.contains(log.name())) {
            return spec;
        }
        dropped.add("the log driver " + log.name());
        return spec.changeTask(task -> task.withLogDriver(null));
    }

    private ServiceSpec withoutEntrances(ServiceSpec spec) {
        Stream.concat(
                        spec.ports().stream().map(port -> PrivatePort.of("", port)),
                        spec.privatePorts().stream())
                .forEach(port ->
                        dropped.add(
                                "the published port %d/%s"
                                        .formatted(port.target(), Words.lower(port.protocol()))));
        var labels = new HashMap<>(spec.labels());
        for (String label : new TreeSet<>(labels.keySet())) {
            if (label.startsWith(Route.PREFIX) && label.endsWith(".host")) {
                String route = label.substring(0, label.length() - "host".length());
                if (!labels.containsKey(route + "basic_auth")) {
                    dropped.add("the route " + labels.get(label) + " without basic_auth");
                    labels.keySet().removeIf(each -> each.startsWith(route));
                }
            }
        }
        return (spec.ports().isEmpty() ? spec : spec.withPorts(List.of()))
                .withPrivatePorts(List.of())
                .withLabels(labels);
    }

    private ServiceSpec withoutPrivileges(ServiceSpec spec) {
        ContainerSpec container = spec.container();
        HostAccess.restricted(container).forEach(each -> dropped.add("the setting " + each));
        Privileges given = container.privileges();
        var confined =
                new Privileges(given.noNewPrivileges(), "", "", "", Privileges.NONE.selinux());
        boolean weakened = !given.securityOptions().equals(confined.securityOptions());
        if (weakened) {
            dropped.add("the setting security_opt");
        }
        var capabilities = new ArrayList<String>();
        for (String each : container.capabilityAdd()) {
            if (HARMLESS_CAPABILITY.matcher(each.toUpperCase(Locale.ROOT)).matches()) {
                capabilities.add(each);
            } else {
                dropped.add("the capability " + each);
            }
        }
        return spec.changeContainer(own ->
                own.privileged(false)
                        .pidMode("")
                        .ipcMode(container.ipcMode().equals("host") ? "" : container.ipcMode())
                        .devices(List.of())
                        .deviceRequests(List.of())
                        .ociRuntime(container.ociRuntime().equals("runc") ? "runc" : "")
                        .privileges(weakened ? confined : given)
                        .capabilityAdd(capabilities)
                        .capabilityDrop(withRawSockets(container.capabilityDrop())));
    }

    /// With raw sockets, a task could use the proxy on its network as a router, or resolve external names from the proxy's address.
    private static List<String> withRawSockets(List<String> denied) {
        return denied.stream().anyMatch(RAW_SOCKETS.asMatchPredicate())
                ? denied
                : Stream.concat(denied.stream(), Stream.of("CAP_NET_RAW")).sorted().toList();
    }
}

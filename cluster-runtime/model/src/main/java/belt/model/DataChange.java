package belt.model;

import belt.core.ClaimLabel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// A path at which a service would see other data than before.
public record DataChange(String service, Path path, Location before, Location after) {
    /// Where a path of a container is stored.
    ///
    /// @param source the name of a volume, or `/` for the node's file system; empty if the content does not outlast the container
    /// @param within the path in the source
    /// @param local whether the source is a volume on a node's own disk
    /// @param data false for content that comes from the image or the project's read-only files
    public record Location(String source, Path within, boolean local, boolean data) {
        private static final Location IMAGE = new Location("", Path.of(""), false, false);

        private String text() {
            if (source.isEmpty()) {
                return "no volume";
            }
            if (source.equals("/")) {
                return "the node's /" + within;
            }
            return "volume "
                    + source
                    + (Set.of("", ProjectMount.CONTENT).contains(within.toString())
                            ? ""
                            : " (" + within + ")");
        }
    }

    /// Compares every mount point of both specs. Mounting project files inside a volume is configuration, and is not reported.
    public static List<DataChange> between(ServiceSpec before, ServiceSpec after) {
        List<Path> mounted = targets(before).toList();
        var changes = new ArrayList<DataChange>();
        for (Path path :
                Stream.concat(mounted.stream(), targets(after)).distinct().sorted().toList()) {
            Location old = locate(before, path);
            Location next = locate(after, path);
            boolean same = old.source().equals(next.source()) && old.within().equals(next.within());
            boolean configuration =
                    !next.data()
                            || after.container().projectMounts().stream()
                                    .anyMatch(files ->
                                            files.source().equals(next.source())
                                                    && !files.seedOnly()
                                                    && !files.image().isEmpty());
            if (old.data() && !same && (!configuration || mounted.contains(path))) {
                changes.add(new DataChange(after.name(), path, old, next));
            }
        }
        return changes;
    }

    public static Stream<Path> targets(ServiceSpec spec) {
        return spec.container().mounts().stream().map(DataChange::target);
    }

    public static Stream<String> sources(ServiceSpec spec) {
        return targets(spec).map(path -> locate(spec, path).source());
    }

    private static Path target(Mount mount) {
        return Path.of("/", mount.target()).normalize();
    }

    private static Location locate(ServiceSpec spec, Path path) {
        return spec.container().mounts().stream()
                .filter(mount -> path.startsWith(target(mount)))
                .max(Comparator.comparingInt(mount -> target(mount).getNameCount()))
                .map(mount -> locate(spec, mount, target(mount).relativize(path)))
                .orElse(Location.IMAGE);
    }

    private static Location locate(ServiceSpec spec, Mount mount, Path below) {
        if (mount.isNamedVolume()) {
            Mount.VolumeOptions options = mount.volume();
            return new Location(
                    ClaimLabel.filled(mount.source(), spec.name(), 1),
                    Path.of(options == null ? "" : options.subpath()).resolve(below).normalize(),
                    mount.isLocalVolume(),
                    true);
        }
        return mount.type().equals("bind") && mount.source().startsWith("/")
                ? new Location(
                        "/",
                        Path.of("/").relativize(Path.of(mount.source()).resolve(below).normalize()),
                        false,
                        mount.mayHoldData())
                : Location.IMAGE;
    }

    public String text() {
        return "%s will no longer see its data in %s: it gets %s instead of %s, which is kept"
                .formatted(service, path, after.text(), before.text());
    }
}

package belt.model;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Files of a Compose project that a node puts into the source of a mount before the container starts.
///
/// @param source the {@link Mount#source} that gets the files: a volume's name, or the relative path of a read-only bind
/// @param image the pinned cluster image that holds the files; empty for an empty directory
/// @param seedOnly whether a volume gets the files only once, rather than with each new version
/// @param origin the project directory from which this version was first shipped; empty if unknown
/// @param dataPaths paths in the volume that are databases or declared as data, which updates leave alone once they are seeded
/// @param filePaths paths in the volume that are declared as files, where a change in the project replaces a container's change
/// @param shipment null if none was recorded, as for a read-only bind without untracked files
public record ProjectMount(
        String source,
        String image,
        boolean seedOnly,
        String origin,
        List<String> dataPaths,
        List<String> filePaths,
        @Nullable Shipment shipment) {
    /// The name of the bound file or directory, both in the layer and in a volume.
    public static final String CONTENT = "content";

    /// The feature of the nodes that support this; see {@link ContainerFeatures}.
    public static final String FEATURE = "container.projectMounts";

    /// Follows the stack's name in the name of a volume that replaces a bind.
    public static final String VOLUME_INFIX = "_bind-";

    public ProjectMount {
        dataPaths = List.copyOf(dataPaths);
        filePaths = List.copyOf(filePaths);
    }

    public ProjectMount(String source, String image, boolean seedOnly, String origin) {
        this(source, image, seedOnly, origin, List.of(), List.of(), null);
    }

    public ProjectMount(String source, String image, boolean seedOnly) {
        this(source, image, seedOnly, "");
    }

    public ProjectMount withImage(String other) {
        return new ProjectMount(source, other, seedOnly, origin, dataPaths, filePaths, shipment);
    }

    public ProjectMount withShipment(@Nullable Shipment other) {
        return new ProjectMount(source, image, seedOnly, origin, dataPaths, filePaths, other);
    }

    /// Whether the name says that the volume was filled only once, unless its own record says otherwise.
    public static boolean isDataVolume(String volume) {
        return volume.contains(VOLUME_INFIX + "data-");
    }

    /// Whether a volume replaces a bind, and has its files in {@link #CONTENT}. `dns_bind-config` is an ordinary volume.
    public static boolean replacesBind(String volume) {
        return (isDataVolume(volume) || volume.contains(VOLUME_INFIX + "files-"))
                && !isNodePath(volume);
    }

    /// Whether a claim stands for a directory of its node rather than for a volume.
    public static boolean isNodePath(String claim) {
        return claim.contains(VOLUME_INFIX + "host-");
    }

    /// Whether a claim stands for a given absolute path of its node.
    public static boolean isClaimFor(String claim, Path path) {
        return path.isAbsolute()
                && claim.endsWith(
                        VOLUME_INFIX
                                + "host-"
                                + encode(path.getRoot().relativize(path.normalize())));
    }

    /// Converts a relative path to the last part of a volume name.
    public static String encode(Path path) {
        String encoded =
                URLEncoder.encode(path.toString(), StandardCharsets.UTF_8)
                        .replace("_", "%5F")
                        .replace("*", "%2A")
                        .replace("+", "%20")
                        .replace("%2F", "__")
                        .replace('%', '_');
        return encoded.isEmpty() ? "." : encoded;
    }

    /// Identifies the files together with the rules by which they are applied.
    public String version() {
        return dataPaths.isEmpty() && filePaths.isEmpty() ? image : image + dataPaths + filePaths;
    }

    /// See {@link Shipment#sequence}; 0 if unknown.
    public long sequence() {
        return shipment == null ? 0 : shipment.sequence();
    }

    /// Whether it has the files to fill its volume again on another node.
    public boolean canRefill() {
        return !seedOnly && !image.isEmpty();
    }

    /// The innermost declared path that contains a path of the volume.
    public Optional<String> findDeclared(String path) {
        return Stream.concat(dataPaths.stream(), filePaths.stream())
                .filter(each -> (path + "/").startsWith(each + "/"))
                .max(Comparator.comparingInt(String::length));
    }
}

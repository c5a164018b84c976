package belt.operations.applications.bind;

import belt.core.BeltException;
import belt.model.Mount;
import belt.operations.applications.image.DigestCache;
import belt.operations.applications.image.Withheld;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A bind mount in a compose file.
///
/// @param place how messages refer to it
/// @param mount with an absolute source
/// @param project the project directory
/// @param local whether the source is on the operator's machine rather than on the nodes
/// @param declared the kind that the file states; null if none
/// @param excluded absolute paths inside the source that are not shipped
/// @param withheld the project's secret files and dumps
/// @param digests null to read every file
/// @param source the normalized source of the mount, or its target in the checkout if the file has named a link to it
public record Bind(
        String service,
        String place,
        Mount mount,
        Path project,
        boolean local,
        @Nullable BindKind declared,
        List<Path> excluded,
        Withheld.Files withheld,
        @Nullable DigestCache digests,
        Path source) {
    public Bind(
            String service,
            String place,
            Mount mount,
            Path project,
            boolean local,
            @Nullable BindKind declared) {
        this(
                service,
                place,
                mount,
                project,
                local,
                declared,
                List.of(),
                PrivateFiles.NONE,
                null,
                Path.of(mount.source()).normalize());
    }

    /// The name of the claim that keeps a stack's services on the node that has this absolute path.
    public static String claimOfNodePath(String stack, String path) {
        return new BindVolume(
                        stack, BindKind.HOST, Path.of("/").relativize(Path.of(path).normalize()))
                .name();
    }

    /// The same mount as a path on the nodes.
    Bind onNode() {
        return new Bind(service, place, mount, project, false, null);
    }

    boolean overlaps(Path path) {
        return source().startsWith(path) || path.startsWith(source());
    }

    /// Where the container sees a path at or below the source.
    String targetOf(Path path) {
        return Path.of(mount.target()).resolve(source().relativize(path)).toString();
    }

    /// A path as a compose file would spell it, which is the same in every checkout.
    String relative(Path path) {
        Path relative = project.relativize(path);
        return relative.startsWith("..") ? relative.toString() : "./" + relative;
    }

    BeltException invalid(BindProblem problem, Path path, String reason) {
        return new BeltException.InvalidInput(
                problem, place + ": " + relative(path) + " " + reason);
    }
}

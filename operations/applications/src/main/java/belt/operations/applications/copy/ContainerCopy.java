package belt.operations.applications.copy;

import belt.client.ContainerFiles;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.operations.applications.bind.Dumps;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/// Copies files to and from one container, with the path rules of `docker cp`.
///
/// @param followLink whether a source that is a symbolic link is replaced by its target
/// @param asContainerUser whether the container's user owns the uploaded files
public record ContainerCopy(
        ContainerFiles container,
        Environment environment,
        boolean followLink,
        boolean asContainerUser) {
    public void upload(String source, String destination) {
        try {
            Path path = environment.path(source);
            LocalTree tree =
                    LocalTree.scan(
                            followLink || namesDirectory(source) ? path.toRealPath() : path,
                            _ -> true);
            String resolved = resolveLink(destination);
            Optional<Boolean> existing =
                    container.find(resolved).map(ContainerFiles.Stat::directory);
            Path target = Path.of("/", resolved).normalize();
            if (copiesInto(
                    Files.isDirectory(tree.root(), LinkOption.NOFOLLOW_LINKS),
                    destination,
                    existing)) {
                container.extract(
                        resolved, out -> tree.write(out, baseName(source)), asContainerUser);
            } else {
                container.extract(
                        target.resolveSibling("").toString(),
                        out -> tree.write(out, baseName(resolved.replaceFirst("/\\.$", ""))),
                        asContainerUser);
            }
        } catch (IOException | BeltException.NotFound | BeltException.InvalidInput e) {
            throw failed(source, e);
        }
    }

    /// Extracts a tar archive, which may be compressed, into a directory of the container.
    public void upload(InputStream archive, String directory) {
        try {
            container.extract(directory, archive::transferTo, asContainerUser);
        } catch (BeltException.NotFound | BeltException.InvalidInput e) {
            throw failed("the archive", e);
        }
    }

    public void download(String source, String destination) {
        String resolved = followLink ? resolveLink(source) : source;
        // The engine locks the container while it sends an archive, so this request comes first.
        boolean directory =
                container.find(resolved).filter(ContainerFiles.Stat::directory).isPresent();
        try (InputStream archive = container.read(resolved)) {
            Path target = environment.path(destination);
            Optional<Boolean> existing = Optional.empty();
            if (Files.exists(target)) {
                if (!Files.isDirectory(target) && !Files.isRegularFile(target)) {
                    throw new IOException(destination + " is not a regular file or directory");
                }
                target = target.toRealPath();
                existing = Optional.of(Files.isDirectory(target));
            }
            if (copiesInto(directory, destination, existing)) {
                target = target.resolve(baseName(source)).normalize();
            }
            environment.expectFile(target);
            var extraction = new Extraction(target, _ -> true);
            try {
                extraction.run(archive);
            } finally {
                extraction.rememberDumps(Dumps.of(environment));
            }
        } catch (IOException | BeltException.NotFound | BeltException.InvalidInput e) {
            throw failed(source, e);
        }
    }

    /// Writes a tar archive.
    public void download(String source, OutputStream out) {
        try (InputStream archive = container.read(followLink ? resolveLink(source) : source)) {
            archive.transferTo(out);
            out.flush();
        } catch (IOException | BeltException.NotFound | BeltException.InvalidInput e) {
            throw failed(source, e);
        }
    }

    /// Whether the copy is placed inside the destination, instead of taking its name.
    ///
    /// @param toDirectory empty if the destination does not exist
    private static boolean copiesInto(
            boolean fromDirectory, String destination, Optional<Boolean> toDirectory)
            throws IOException {
        if (toDirectory.orElse(false)) {
            return true;
        }
        if (fromDirectory ? toDirectory.isPresent() : namesDirectory(destination)) {
            throw new IOException(destination + " is not a directory");
        }
        return false;
    }

    private String resolveLink(String path) {
        return container
                .find(path)
                .map(ContainerFiles.Stat::linkTarget)
                .filter(target -> !target.isEmpty())
                .orElse(path);
    }

    private static boolean namesDirectory(String path) {
        return path.endsWith("/") || baseName(path).equals(".");
    }

    /// The last element of a path, or `.` if the path stands for the contents of a directory.
    static String baseName(String path) {
        Path name = Path.of(path).getFileName();
        return name == null || name.toString().matches("\\.{0,2}") ? "." : name.toString();
    }

    static BeltException failed(Object source, Exception cause) {
        String file =
                cause instanceof FileSystemException known
                                && !source.toString().equals(known.getFile())
                        ? known.getFile() + ": "
                        : "";
        return new BeltException.OperationFailed(
                FileProblem.NOT_COPIED,
                "cannot copy " + source + ": " + file + FileFailure.reason(cause),
                cause);
    }
}

package belt.client;

import belt.client.link.Upload;
import belt.core.BeltException;
import belt.core.json.JsonObject;
import java.io.InputStream;
import java.util.Base64;
import java.util.Optional;

/// Reads and writes the files of a container on this client's node. The container does not have to be running.
public final class ContainerFiles {
    /// @param linkTarget the absolute path that a symbolic link resolves to; empty for other files
    public record Stat(boolean directory, String linkTarget) {}

    /// The engine reports the mode bits of Go's `os.FileMode`.
    private static final long DIRECTORY_BIT = 1L << 31;

    private final ApiRequests api;
    private final String container;

    ContainerFiles(ApiRequests api, String container) {
        this.api = api;
        this.container = container;
    }

    public Optional<Stat> find(String path) {
        try {
            String header = api.head(route(path)).header("x-docker-container-path-stat");
            JsonObject stat = api.object(Base64.getDecoder().decode(header));
            return Optional.of(
                    new Stat((stat.number("mode") & DIRECTORY_BIT) != 0, stat.text("linkTarget")));
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
    }

    /// Opens a tar archive whose first entry is the file or directory itself.
    public InputStream read(String path) {
        return api.stream(route(path));
    }

    /// Extracts a tar archive. Never replaces a directory with a file, or a file with a directory.
    ///
    /// @param asContainerUser whether the container's user owns the files, instead of the owners in the archive
    public void extract(String directory, Upload archive, boolean asContainerUser) {
        api.put(
                route(directory) + "&noOverwriteDirNonDir=true&copyUIDGID=" + asContainerUser,
                archive);
    }

    private String route(String path) {
        return "/containers/"
                + ApiRequests.word(container)
                + "/archive?path="
                + ApiRequests.word(path);
    }
}

package belt.operations.applications.image;

import belt.client.JsonObject;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.Sha256;
import belt.core.json.Json;
import belt.core.tar.TarOutput;
import belt.model.image.ClusterImage;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What an image is built from. The tag of its name is a digest of all that, so the name says whether it was built before.
public final class BuildSource {

    private final String place;
    private final BuildFolder folder;
    private final String content;
    private final Map<String, String> options;
    private final List<String> architectures;
    private final List<String> bases;
    private final ClusterImage image;

    private BuildSource(String service, String place, JsonObject build) throws IOException {
        Path context = Path.of(build.text("context"));
        this.place = place;
        this.folder =
                new BuildFolder(
                        context,
                        context.resolve(
                                build.has("dockerfile") ? build.text("dockerfile") : "Dockerfile"),
                        build.text("dockerfile_inline"));
        this.content = folder.write(new TarOutput(OutputStream.nullOutputStream()));
        this.bases = BaseImages.of(folder.instructions(), build.textMap("args"));
        this.options = options(build, folder.dockerfile(), bases);
        this.architectures =
                build.texts("platforms").stream()
                        .map(each ->
                                Builders.architecture(
                                        each.replaceFirst("^linux/", "").replaceFirst("/.*", "")))
                        .toList();
        String key = Sha256.ofText(Json.compact(List.of(content, options, architectures)));
        this.image =
                new ClusterImage(
                        repository(service), key.substring(0, ClusterImage.BUILD_TAG_DIGITS), "");
    }

    /// Reads all its files.
    ///
    /// @param service its name in the cluster
    /// @param place where the build stands in its file
    /// @param build the long form of a compose file
    /// @throws BeltException.InvalidInput if a file cannot be read
    public static BuildSource of(String service, String place, JsonObject build) {
        try {
            return new BuildSource(service, place, build);
        } catch (IOException e) {
            throw unreadable(place, e);
        }
    }

    private static BeltException unreadable(String place, IOException e) {
        String file =
                e instanceof FileSystemException known ? known.getFile() : "the build's context";
        return new BeltException.InvalidInput(
                ImageProblem.SOURCE,
                place + ": " + file + " cannot be read: " + FileFailure.reason(e),
                e);
    }

    /// Images have stricter names than services.
    private static String repository(String service) {
        String name =
                service.toLowerCase(Locale.ROOT)
                        .replaceAll("[._-]{2,}", "-")
                        .replaceAll("^[._-]|[._-]$", "");
        return name.isEmpty() ? "image" : name;
    }

    private static Map<String, String> options(
            JsonObject build, String dockerfile, List<String> bases) {
        var options = new TreeMap<String, String>();
        options.put("dockerfile", dockerfile);
        options.put("target", build.text("target"));
        options.put("networkmode", build.text("network"));
        options.put("buildargs", Json.compact(new TreeMap<>(build.textMap("args"))));
        options.put("labels", Json.compact(new TreeMap<>(build.textMap("labels"))));
        options.put("nocache", build.flag("no_cache") ? "1" : "");
        options.put("pull", build.flag("pull") ? "1" : "");
        options.put(
                ClusterImage.BASES,
                bases.stream()
                        .filter(base -> ClusterImage.find(base).isPresent())
                        .collect(Collectors.joining(",")));
        options.values().removeIf(String::isEmpty);
        return options;
    }

    /// Not pinned.
    public ClusterImage image() {
        return image;
    }

    /// The images that it builds on or copies from.
    public List<String> bases() {
        return bases;
    }

    /// Those that the file allows, as images name them; empty for any.
    List<String> architectures() {
        return architectures;
    }

    Map<String, String> options() {
        return options;
    }

    /// Writes the context.
    ///
    /// @throws BeltException if a file cannot be read, or has changed since the name was computed
    /// @throws IOException if the stream fails
    void send(OutputStream out) throws IOException {
        var tar = new TarOutput(new Sink(out));
        try {
            if (!folder.write(tar).equals(content)) {
                throw new BeltException.Conflict(
                                ImageProblem.SOURCE,
                                place + ": files of the build changed while they were read")
                        .withDetail(
                                "run the command again; files that change all the time belong in .dockerignore");
            }
            tar.finish();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (IOException e) {
            throw unreadable(place, e);
        }
    }

    /// Keeps the stream's failures apart from those of the files.
    private static final class Sink extends FilterOutputStream {
        Sink(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            try {
                out.write(bytes, offset, length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void flush() {}
    }
}

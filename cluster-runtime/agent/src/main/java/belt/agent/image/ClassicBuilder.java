package belt.agent.image;

import belt.core.BeltException;
import belt.core.Secret;
import belt.core.tar.TarOutput;
import belt.engine.EngineImages;
import belt.model.image.BuildRequest;
import belt.model.image.Dockerfile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds with the engine's classic builder. It refuses Dockerfiles that need BuildKit, because newer engines skip some of their steps
/// and report success.
record ClassicBuilder(EngineImages engine, ImageOrigins origins) {

    /// @return the image's id
    String build(
            BuildRequest request, BuildDirectory directory, boolean pull, Consumer<String> output)
            throws IOException, InterruptedException {
        refuse(request.classicDockerfile(), request.parseDockerfile());
        var parameters = new HashMap<>(request.options().parameters(request.classicDockerfile()));
        parameters.put("pull", pull ? "1" : "0");
        Path archive = directory.path().resolve("context.tar");
        pack(directory.context(request, 0), archive);
        return send(parameters, new BuildCredentials(request).registryConfig(), archive, output);
    }

    private String send(
            Map<String, String> parameters,
            @Nullable Secret logins,
            Path archive,
            Consumer<String> output)
            throws IOException, InterruptedException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(archive), 64 << 10)) {
            return engine.build(parameters, logins, in, origins.buildRecorder().andThen(output));
        }
    }

    private static void refuse(String name, Dockerfile dockerfile) {
        List<String> features =
                dockerfile.buildKitFeatures().stream()
                        .map(each -> name + ":" + each.line() + ": " + each.text())
                        .toList();
        if (!features.isEmpty()) {
            throw new BeltException.InvalidInput(
                    NodeImageProblem.BAD_CONTEXT,
                    "this Dockerfile needs BuildKit: " + String.join("; ", features));
        }
    }

    private static void pack(Path root, Path archive) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(archive), 64 << 10);
                Stream<Path> tree = Files.walk(root)) {
            var tar = new TarOutput(out);
            for (Iterator<Path> paths = tree.skip(1).iterator(); paths.hasNext(); ) {
                Path path = paths.next();
                String name = root.relativize(path).toString();
                BasicFileAttributes file =
                        Files.readAttributes(
                                path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                int mode =
                        (Integer) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS)
                                & 07777;
                Instant modified = file.lastModifiedTime().toInstant();
                if (file.isSymbolicLink()) {
                    tar.link(name, Files.readSymbolicLink(path).toString(), modified);
                } else if (file.isDirectory()) {
                    tar.folder(name, mode, modified);
                } else {
                    Blobs.requireRoom(root, file.size());
                    try (InputStream content = Files.newInputStream(path)) {
                        tar.file(name, mode, modified, file.size(), content);
                    }
                }
            }
            tar.finish();
        }
    }
}

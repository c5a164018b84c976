package belt.agent.image;

import belt.agent.describe.NodeDescriber;
import belt.core.BeltException;
import belt.core.Secret;
import belt.core.json.Json;
import belt.core.tar.TarInput;
import belt.core.tar.TarOutput;
import belt.engine.EngineImages;
import belt.model.image.BuildRequest;
import belt.model.image.Dockerfile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds with the engine's classic builder. It refuses Dockerfiles that need BuildKit, because newer engines skip some of their steps
/// and report success.
record ClassicBuilder(EngineImages engine, ImageOrigins origins) {
    private static final int MAX_DOCKERFILE_BYTES = 4 << 20;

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

    /// Builds an archive from an older `belt`, which neither checks the Dockerfile nor sets the platform arguments.
    ///
    /// @return the image's id
    String build(
            Map<String, String> parameters,
            InputStream context,
            BuildDirectory directory,
            Consumer<String> output)
            throws IOException, InterruptedException {
        Path archive = directory.path().resolve("context.tar");
        try (OutputStream out = Files.newOutputStream(archive)) {
            Blobs.copy(Blobs.unpacked(context), out, directory.path());
        }
        String name = parameters.getOrDefault("dockerfile", "Dockerfile");
        Dockerfile dockerfile = readDockerfile(archive, name);
        refuse(name, dockerfile);
        var args =
                new HashMap<Object, Object>(
                        dockerfile.platformArguments(NodeDescriber.platform().architecture()));
        if (ImageConfig.json(
                        parameters.getOrDefault("buildargs", "{}").getBytes(StandardCharsets.UTF_8))
                instanceof Map<?, ?> given) {
            args.putAll(given);
        }
        var completed = new HashMap<>(parameters);
        completed.put("buildargs", Json.compact(args));
        return send(completed, null, archive, output);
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

    private static Dockerfile readDockerfile(Path archive, String name) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(archive))) {
            var tar = new TarInput(in);
            for (Optional<String> file = tar.nextFile(); file.isPresent(); file = tar.nextFile()) {
                if (file.get().equals(name) || file.get().equals("./" + name)) {
                    return Dockerfile.parse(
                            new String(
                                    tar.readNBytes(MAX_DOCKERFILE_BYTES), StandardCharsets.UTF_8));
                }
            }
        }
        throw new BeltException.InvalidInput(
                NodeImageProblem.BAD_CONTEXT, "the build context has no file " + name);
    }

    private static void refuse(String name, Dockerfile dockerfile) {
        List<String> features =
                dockerfile.buildKitFeatures().stream()
                        .map(each -> name + ":" + each.line() + ": " + each.text())
                        .toList();
        if (!features.isEmpty()) {
            throw new BeltException.InvalidInput(
                    NodeImageProblem.BAD_CONTEXT,
                    "this Dockerfile needs BuildKit, which requires a newer belt command: "
                            + String.join("; ", features));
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

package belt.operations.applications.image;

import belt.core.BeltException;
import belt.core.ByteSize;
import belt.core.Bytes;
import belt.core.FileFailure;
import belt.core.Secret;
import belt.model.image.BuildOptions;
import belt.model.image.BuildRequest;
import belt.model.image.ImageName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The `build` section of a service.
///
/// @param place where it is in its compose file
/// @param inline the Dockerfile's text; empty to read the file
/// @param contexts the additional contexts, by name
/// @param secrets by id
/// @param extraHosts each as `name:address`
/// @param names the image names by which other services refer to the result
/// @param deployed false if it is built only as another build's context
public record BuildDefinition(
        String place,
        Path context,
        Path dockerfile,
        String inline,
        BuildOptions options,
        List<String> platforms,
        Map<String, Context> contexts,
        Map<String, SecretSource> secrets,
        List<String> extraHosts,
        List<String> names,
        boolean deployed) {
    public BuildDefinition {
        platforms = List.copyOf(platforms);
        contexts = Map.copyOf(contexts);
        secrets = Map.copyOf(secrets);
        extraHosts = List.copyOf(extraHosts);
        names = List.copyOf(names);
    }

    /// An additional context.
    public sealed interface Context {
        record Directory(Path path) implements Context {}

        record Image(String reference) implements Context {}

        /// The image that another service of the project builds.
        record Service(String name) implements Context {}
    }

    /// Where the value of a build secret comes from.
    public sealed interface SecretSource {
        /// Its name in the compose file.
        String name();

        record File(String name, Path path) implements SecretSource {}

        record Value(String name, Secret value) implements SecretSource {}
    }

    BuildDefinition withOptions(BuildOptions other) {
        return new BuildDefinition(
                place,
                context,
                dockerfile,
                inline,
                other,
                platforms,
                contexts,
                secrets,
                extraHosts,
                names,
                deployed);
    }

    public BuildDefinition alsoNamed(String image) {
        return new BuildDefinition(
                place,
                context,
                dockerfile,
                inline,
                options,
                platforms,
                contexts,
                secrets,
                extraHosts,
                Stream.concat(names.stream(), Stream.of(image)).toList(),
                deployed);
    }

    /// The Dockerfile, if it exists. Docker also accepts the default name in lower case.
    Optional<Path> findDockerfile() {
        return Stream.of(
                        dockerfile,
                        dockerfile.endsWith("Dockerfile")
                                ? dockerfile.resolveSibling("dockerfile")
                                : dockerfile)
                .filter(Files::exists)
                .findFirst();
    }

    /// The additional context that replaces a name in the Dockerfile.
    Optional<Context> findContext(String name) {
        return contexts.entrySet().stream()
                .filter(each -> ImageName.tagged(each.getKey()).equals(ImageName.tagged(name)))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    Stream<Path> secretFiles() {
        return secrets.values().stream()
                .flatMap(source ->
                        source instanceof SecretSource.File(_, Path path)
                                ? Stream.of(path)
                                : Stream.empty());
    }

    /// @throws BeltException.InvalidInput if a secret is unreadable or too large
    Map<String, Bytes> readSecrets() {
        var values = new HashMap<String, Bytes>();
        secrets.forEach((id, source) -> {
            byte[] value =
                    switch (source) {
                        case SecretSource.File(_, Path path) -> read(id, path);
                        case SecretSource.Value(_, Secret text) ->
                                text.reveal().getBytes(StandardCharsets.UTF_8);
                    };
            if (value.length > BuildRequest.MAX_SECRET_BYTES) {
                throw new BeltException.InvalidInput(
                        ImageProblem.SOURCE,
                        place
                                + ": the build secret "
                                + id
                                + " is larger than "
                                + new ByteSize(BuildRequest.MAX_SECRET_BYTES));
            }
            values.put(id, Bytes.of(value));
        });
        return values;
    }

    private byte[] read(String id, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(BuildRequest.MAX_SECRET_BYTES + 1);
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    ImageProblem.SOURCE,
                    place
                            + ": cannot read the build secret "
                            + id
                            + " from "
                            + file
                            + ": "
                            + FileFailure.reason(e),
                    e);
        }
    }

    BeltException unreadable(IOException e) {
        Object file = e instanceof FileSystemException known ? known.getFile() : context;
        return new BeltException.InvalidInput(
                ImageProblem.SOURCE,
                place + ": " + file + " cannot be read: " + FileFailure.reason(e),
                e);
    }
}

package belt.operations.applications.image;

import belt.client.link.Upload;
import belt.core.BeltException;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Programs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Archives of images on the operator's machine.
public final class ImageArchives {
    private static final int BUFFER_BYTES = 64 << 10;

    private ImageArchives() {}

    /// @param file `-` is standard input
    /// @throws BeltException.InvalidInput if it cannot be read
    public static Upload ofFile(Environment environment, String file) {
        if (file.equals("-")) {
            return out -> environment.in().transferTo(out);
        }
        Path path = environment.directory().resolve(file);
        if (!Files.isReadable(path) || Files.isDirectory(path)) {
            throw new BeltException.InvalidInput(
                    ImageProblem.SOURCE, path + " is not a readable file");
        }
        return out -> Files.copy(path, out);
    }

    /// What `docker save` writes, from the engine that the operator's `docker` uses.
    ///
    /// @throws BeltException.InvalidInput if there is no `docker`; the upload throws it if that fails
    public static Upload ofEngine(Environment environment, String image) {
        Path docker =
                Programs.find(environment, "docker")
                        .orElseThrow(() ->
                                new BeltException.InvalidInput(
                                                ImageProblem.SOURCE,
                                                "cannot export "
                                                        + image
                                                        + ": docker is not installed on this machine")
                                        .withRemedy("belt image push --archive FILE " + image));
        // without a tag docker would save every tag of the name
        String tagged =
                image.contains("@") || image.lastIndexOf(':') > image.lastIndexOf('/')
                        ? image
                        : image + ":latest";
        var command = new ProcessBuilder(docker.toString(), "save", "--", tagged);
        command.environment().clear();
        command.environment().putAll(environment.env());
        return out -> {
            Process process = command.start();
            try {
                process.getInputStream().transferTo(out);
                String said =
                        new String(
                                        process.getErrorStream().readNBytes(BUFFER_BYTES),
                                        StandardCharsets.UTF_8)
                                .strip();
                if (process.onExit().join().exitValue() != 0) {
                    throw new BeltException.InvalidInput(
                            ImageProblem.SOURCE, "docker save " + tagged + " failed: " + said);
                }
            } finally {
                process.destroy();
            }
        };
    }
}

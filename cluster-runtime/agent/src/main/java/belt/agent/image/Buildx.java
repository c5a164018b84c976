package belt.agent.image;

import belt.core.BeltException;
import belt.core.Bytes;
import belt.engine.EngineProblem;
import belt.linux.Command;
import belt.model.image.BuildOptions;
import belt.model.image.BuildRequest;
import belt.model.image.ClusterImage;
import belt.model.image.Dockerfile;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs Docker's buildx against the engine's own BuildKit. The monitor guards the cached version.
final class Buildx {
    /// Where Docker's client looks for the plugin, in its order.
    static final List<Path> LOCATIONS =
            Stream.of("/usr/local/lib", "/usr/local/libexec", "/usr/lib", "/usr/libexec")
                    .map(prefix -> Path.of(prefix, "docker/cli-plugins/docker-buildx"))
                    .toList();

    private static final String ERROR = "ERROR: ";

    private record Installed(Path program, FileTime modified, String version) {}

    private final List<Path> locations;
    private final Path socket;
    private @Nullable Installed installed;

    Buildx(List<Path> locations, Path socket) {
        this.locations = locations;
        this.socket = socket;
    }

    private Optional<Path> findProgram() {
        return locations.stream().filter(Files::isExecutable).findFirst();
    }

    /// Empty if buildx is not installed or does not run.
    synchronized String version() throws InterruptedException {
        Path program = findProgram().orElse(null);
        if (program == null) {
            return "";
        }
        try {
            FileTime modified = Files.getLastModifiedTime(program);
            if (installed == null
                    || !installed.program().equals(program)
                    || !installed.modified().equals(modified)) {
                String[] words =
                        Command.of(program.toString(), "version")
                                .output()
                                .strip()
                                .split("\\s+", -1);
                installed =
                        new Installed(program, modified, words.length > 1 ? words[1] : "unknown");
            }
            return installed.version();
        } catch (IOException | BeltException.OperationFailed _) {
            return "";
        }
    }

    /// Builds the contexts in a directory. Interrupting the caller cancels the build.
    ///
    /// @param pull whether BuildKit asks the registries for all base images
    /// @param tag the name of the result in the engine
    /// @throws BeltException.OperationFailed if the build fails
    void build(
            BuildRequest request,
            BuildDirectory directory,
            boolean pull,
            String tag,
            Consumer<String> output)
            throws IOException, InterruptedException {
        var credentials = new BuildCredentials(request);
        Path config =
                request.secrets().isEmpty() && request.logins().isEmpty()
                        ? Files.createDirectory(directory.path().resolve("config"))
                        : directory.createInMemory();
        Files.writeString(config.resolve("config.json"), credentials.dockerConfig().reveal());
        // BuildKit reuses its copy of a context only for the same client id.
        Files.writeString(
                Files.createDirectory(config.resolve("buildx")).resolve(".buildNodeID"), "belt");
        Path file =
                Files.createDirectory(directory.path().resolve("definition")).resolve("Dockerfile");
        Files.writeString(file, request.dockerfile());
        Files.writeString(
                file.resolveSibling("Dockerfile.dockerignore"),
                "# The context is already filtered.\n");

        var command =
                new ArrayList<>(
                        List.of(
                                findProgram()
                                        .orElseThrow(
                                                () -> new IOException("buildx is not installed"))
                                        .toString(),
                                "build",
                                "--progress=plain",
                                "--file=" + file,
                                "--tag=" + tag,
                                "--pull=" + pull));
        command.addAll(options(request, directory));
        for (Map.Entry<String, Bytes> secret : request.secrets().entrySet()) {
            Path source =
                    Files.write(
                            Files.createTempFile(config, "secret", ""),
                            secret.getValue().toArray());
            command.add("--secret=id=" + requireName(secret.getKey()) + ",src=" + source);
        }
        command.add(directory.context(request, 0).toString());
        ProcessBuilder process = process(command, config);

        Optional<String> failure = run(process, credentials, output);
        Dockerfile dockerfile = request.parseDockerfile();
        Optional<String> builtIn = dockerfile.withoutOfficialFrontend();
        if (builtIn.isPresent()
                && failure.filter(message -> message.contains("docker/dockerfile")).isPresent()) {
            output.accept(
                    "WARNING: cannot pull "
                            + dockerfile.findFrontend().orElseThrow()
                            + "; using the engine's built-in Dockerfile frontend\n");
            Files.writeString(file, builtIn.get());
            failure = run(process, credentials, output);
        }
        if (failure.isPresent()) {
            throw new BeltException.OperationFailed(EngineProblem.FAILED, failure.get());
        }
    }

    private static List<String> options(BuildRequest request, BuildDirectory directory) {
        BuildOptions options = request.options();
        var flags =
                new ArrayList<>(
                        List.of("--target=" + options.target(), "--no-cache=" + options.noCache()));
        if (!options.network().isEmpty()) {
            flags.add("--network=" + options.network());
        }
        options.args().forEach((name, value) -> flags.add("--build-arg=" + name + "=" + value));
        options.labels().forEach((name, value) -> flags.add("--label=" + name + "=" + value));
        request.extraHosts().forEach(host -> flags.add("--add-host=" + host));
        request.images()
                .forEach((name, image) ->
                        flags.add(
                                "--build-context="
                                        + requireName(name)
                                        + "=docker-image://"
                                        + ClusterImage.find(image)
                                                .map(ClusterImage::engineName)
                                                .orElse(image)));
        for (int i = 0; i < request.directories().size(); i++) {
            flags.add(
                    "--build-context="
                            + requireName(request.directories().get(i))
                            + "="
                            + directory.context(request, i + 1));
        }
        return flags;
    }

    private static String requireName(String name) {
        if (!BuildRequest.isName(name)) {
            throw new BeltException.InvalidInput(
                    NodeImageProblem.BAD_CONTEXT,
                    "'" + name + "' is not a valid name for a build secret or context");
        }
        return name;
    }

    private ProcessBuilder process(List<String> command, Path config) {
        var process =
                new ProcessBuilder(command).directory(config.toFile()).redirectErrorStream(true);
        Map<String, String> environment = process.environment();
        environment.clear();
        environment.put("HOME", config.toString());
        environment.put("DOCKER_CONFIG", config.toString());
        environment.put("DOCKER_HOST", "unix://" + socket);
        // Attestations would give each build of the same image a new id.
        environment.put("BUILDX_NO_DEFAULT_ATTESTATIONS", "1");
        // Git would run commands from a configuration in the context.
        environment.put("BUILDX_GIT_INFO", "0");
        // The engine requests registry tokens, because it has the proxy and CA settings.
        environment.put("BUILDKIT_NO_CLIENT_TOKEN", "1");
        return process;
    }

    /// @return the error message if the build failed
    private static Optional<String> run(
            ProcessBuilder command, BuildCredentials credentials, Consumer<String> output)
            throws IOException, InterruptedException {
        Process process = command.start();
        try {
            process.getOutputStream().close();
            var reading = new FutureTask<>(() -> relay(process, credentials, output));
            // A read from a pipe cannot be interrupted, and would block a carrier thread.
            Thread.ofPlatform().daemon().name("buildx-output").start(reading);
            String error = reading.get();
            int status = process.waitFor();
            return status == 0
                    ? Optional.empty()
                    : Optional.of(error.isEmpty() ? "buildx exited with status " + status : error);
        } catch (ExecutionException e) {
            throw new IOException("cannot relay the output of buildx", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static String relay(
            Process process, BuildCredentials credentials, Consumer<String> output)
            throws IOException {
        String error = "";
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(ERROR)) {
                    error =
                            credentials
                                    .mask(line.substring(ERROR.length()))
                                    .replaceFirst("^(failed to (build|solve): )+", "");
                } else {
                    output.accept(credentials.mask(line) + "\n");
                }
            }
        }
        return error;
    }
}

package belt.cli.command.swarm;

import belt.cli.command.Call;
import belt.operations.applications.image.KeyExposure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// Warns where docker would send belt's folder, with the cluster's keys, to an engine as part of a build.
final class BuildContext {
    private static final Set<String> BUILDERS = Set.of("build", "buildx", "builder", "image");

    private BuildContext() {}

    static void check(Call call) {
        List<String> words = call.arguments();
        if (!BUILDERS.contains(DockerWords.command(words)) || !words.contains("build")) {
            return;
        }
        Path folder = call.workspace().folder();
        Path context = call.io().path(words.getLast()).toAbsolutePath().normalize();
        if (Files.isDirectory(folder) && KeyExposure.find(folder, context).isPresent()) {
            call.out()
                    .warn(
                            "the build context includes "
                                    + folder
                                    + ", which contains this cluster's keys: add .belt to "
                                    + context.resolve(".dockerignore"));
        }
    }
}

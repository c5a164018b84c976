package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.ClusterFiles;
import belt.cli.command.Globals;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Compares the current cluster, which `belt compose` uses, with the one that `belt up` would use for the same project.
final class ProjectCluster {
    private ProjectCluster() {}

    /// @param directory the project's directory
    /// @throws BeltException.InvalidInput if the user could mean either of two existing clusters
    static void requireUnambiguous(Call call, Supplier<Path> directory) {
        Optional<String> active = call.workspace().active();
        if (call.find(Globals.CONTEXT).isPresent()
                || active.isEmpty()
                || call.workspace().clusters().size() < 2) {
            return;
        }
        Stream.of(
                        directory.get(),
                        call.io().directory(),
                        call.workspace().folder().resolveSibling(""))
                .flatMap(each -> ClusterFiles.findIn(each).stream())
                .findFirst()
                .ifPresent(file -> compare(call, file, active.get()));
    }

    /// Whether a cluster file names the cluster of `--context`, which need not exist yet.
    static boolean isDeclared(Call call) {
        return call.io().project().isPresent()
                || hasClusterFile(call, call.io().directory(), call.get(Globals.CONTEXT));
    }

    private static void compare(Call call, Path file, String active) {
        String named = findName(call, file).orElse(active);
        if (named.equals(active) || !call.workspace().clusters().contains(named)) {
            return;
        }
        String difference =
                "the current cluster is '%s', but %s names cluster '%s'"
                        .formatted(active, file, named);
        if (!hasClusterFile(call, file.resolveSibling(""), active)) {
            throw new BeltException.InvalidInput(CliProblem.OTHER_CLUSTER, difference)
                    .withDetail(
                            "nothing was changed; add --context %s or --context %s"
                                    .formatted(named, active))
                    .withRemedy("belt use " + named);
        }
        // The project has one file per environment, and belt use switches between them.
        call.out().warn(difference + "; using " + active);
    }

    /// Empty if the file is unreadable or is not a cluster file.
    private static Optional<String> findName(Call call, Path file) {
        try {
            return ClusterFiles.read(call, file).instance().findCluster();
        } catch (BeltException _) {
            return Optional.empty();
        }
    }

    private static boolean hasClusterFile(Call call, Path directory, String cluster) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().matches(".*\\.ya?ml(\\.peb)?"))
                    .flatMap(file -> findName(call, file).stream())
                    .anyMatch(cluster::equals);
        } catch (IOException _) {
            return false;
        }
    }
}

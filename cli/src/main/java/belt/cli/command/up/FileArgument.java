package belt.cli.command.up;

import belt.cli.command.Call;
import belt.cli.command.ClusterFiles;
import belt.cli.command.EnvironmentSelection;
import belt.cli.command.Globals;
import belt.cli.command.PlanInputs;
import belt.core.BeltException;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.ClusterFileReader;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.StateProblem;
import belt.operations.workspace.state.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The file that `up` and `down` are given: a path, a folder with `belt.yaml`, or the name of an example that came with
/// belt. Without an argument it is the `belt.yaml` of the working directory.
final class FileArgument {
    static final String SYNTAX = "[FILE|FOLDER]";

    private FileArgument() {}

    /// The command's name and argument, as a lock names its holder.
    static String holder(Call call) {
        return call.again().substring("belt ".length());
    }

    private static Path inFolder(Call call, Path folder) {
        return ClusterFiles.findIn(folder).orElseThrow(() -> missing(call, folder));
    }

    private static BeltException missing(Call call, Path folder) {
        var problem =
                new BeltException.InvalidInput(
                        FileProblem.UNREADABLE, "there is no belt.yaml in " + folder);
        return call.spec().name().equals("down")
                ? problem.withDetail(
                                "pass the cluster file as an argument; if the cluster has no file, remove its machines with belt rm")
                        .withRemedy("belt rm @all --plan")
                : problem.withDetail(
                                "belt.yaml defines the cluster, its machines and its Compose files; see the quickstart for an example")
                        .withRemedy("belt up quickstart --plan");
    }

    static ClusterFile read(Call call) {
        String word = call.arguments().isEmpty() ? "." : call.argument(0);
        Path file = word.equals(".") ? call.io().directory() : call.io().path(word);
        int maxNames = call.get(Globals.MAX_NAMES);
        if (Files.isDirectory(file)) {
            return besideItsState(call, inFolder(call, file), maxNames);
        }
        if (!Files.exists(file) && word.matches("[a-z][a-z0-9-]*")) {
            Path examples = call.io().home().resolve("examples");
            for (String name : List.of(".yaml", "/belt.yaml", "/belt.yaml.peb")) {
                Path example = examples.resolve(word + name);
                if (Files.isRegularFile(example)) {
                    call.out().detail("reading " + example);
                    return read(call, example, maxNames);
                }
            }
        }
        return besideItsState(call, file, maxNames);
    }

    /// `.belt` belongs to the working directory. From elsewhere `up` would make the cluster a second time, and `down` find none.
    private static ClusterFile besideItsState(Call call, Path path, int maxNames) {
        ClusterFile file = read(call, path, maxNames);
        Path folder = path.toAbsolutePath().normalize().resolveSibling("");
        var beside = new Workspace(folder.resolve(Workspace.FOLDER), Access.READ_ONLY);
        if (beside.clusters().contains(file.name())
                && !call.workspace().clusters().contains(file.name())) {
            throw new BeltException.NotFound(
                            StateProblem.NO_CLUSTER,
                            "cluster "
                                    + file.name()
                                    + " is stored in "
                                    + beside.folder()
                                    + ", but belt is using "
                                    + call.workspace().folder())
                    .withDetail("change to " + folder + " and run the command there");
        }
        return file;
    }

    private static ClusterFile read(Call call, Path file, int maxNames) {
        PlanInputs.addFile(file);
        ClusterFile read =
                ClusterFileReader.read(
                        EnvironmentSelection.choose(call, ClusterFiles.read(call, file)),
                        maxNames,
                        call.io().env());
        if (read.source().templated()) {
            PlanInputs.add(read.source().rendered().data(true));
        }
        return read;
    }
}

package belt.cli.command;

import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.operations.applications.compose.ComposeFiles;
import belt.operations.up.clusterfile.ClusterFileKeys;
import belt.operations.up.clusterfile.ClusterTemplate;
import belt.operations.up.clusterfile.FileInstance;
import belt.operations.workspace.file.OperatorFile;
import belt.operations.workspace.invocation.ProjectSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Makes the commands that read a Compose project follow the cluster file, so that they see the project as `belt up` does.
public final class ProjectSelection {
    private static final List<String> DEPLOYING =
            List.of("compose up", "compose run", "stack deploy");

    private ProjectSelection() {}

    /// Whether a command reads Compose files or derives a project name from them.
    static boolean concerns(Spec spec) {
        String name = spec.name();
        return (name.startsWith("compose ") && !name.equals("compose version"))
                || name.startsWith("secret ")
                || List.of("stack deploy", "stack config", "port-forward").contains(name);
    }

    /// Applies the settings of the cluster file that names the selected cluster.
    public static Call apply(Call call) {
        if (!concerns(call.spec()) || call.io().project().isPresent()) {
            return call;
        }
        Optional<Path> usual = ClusterFiles.findAbove(start(call));
        Optional<String> cluster = call.find(Globals.CONTEXT).or(call.workspace()::active);
        Optional<FileInstance> file =
                usual.flatMap(path ->
                                ClusterFiles.readIfMentions(call, path, ClusterFileKeys.SETTINGS))
                        .filter(each -> each.hasSettings() && each.environments().isEmpty())
                        .map(ClusterTemplate::instance)
                        .filter(each ->
                                cluster.isEmpty()
                                        || each.findCluster()
                                                .map(cluster.get()::equals)
                                                .orElse(true))
                        .or(() -> cluster.flatMap(name -> findOther(call, usual, name)));
        return file.filter(each -> isItsProject(call, each))
                .map(each -> follow(call, each.label(), each.settings()))
                .orElse(call);
    }

    private static Optional<FileInstance> findOther(
            Call call, Optional<Path> usual, String cluster) {
        List<FileInstance> files =
                ClusterFiles.listOthers(
                                call, usual.orElse(call.workspace().folder()).resolveSibling(""))
                        .stream()
                        .flatMap(each ->
                                each.environments().isEmpty()
                                        ? Stream.of(each.instance())
                                        : each.instances().stream())
                        .filter(each -> each.isOn(cluster))
                        .toList();
        if (files.size() > 1) {
            throw new BeltException.InvalidInput(
                            CliProblem.OTHER_CLUSTER,
                            "both %s and %s have settings for cluster %s"
                                    .formatted(
                                            files.getFirst().label(),
                                            files.getLast().label(),
                                            cluster))
                    .withDetail("declare the environments of one cluster in belt.yaml");
        }
        return files.stream().findFirst();
    }

    static Call follow(Call call, String file, ProjectSettings settings) {
        if (settings.variables().replacesDotEnv() && findValue(call, "--env-file").isPresent()) {
            throw new BeltException.InvalidInput(
                            CliProblem.UNSUPPORTED_OPTION,
                            "--env-file cannot be used, because " + file + " selects the variables")
                    .withDetail("list the file under env_file there");
        }
        if (needsVariableFiles(call, settings)) {
            settings.variables().files().stream()
                    .filter(Files::notExists)
                    .forEach(OperatorFile::text);
        }
        return call.withIo(call.io().withProject(settings));
    }

    /// A missing file may have set the project's name, files or profiles. A command that changes something must not use the defaults instead.
    private static boolean needsVariableFiles(Call call, ProjectSettings settings) {
        String name = call.spec().name();
        return DEPLOYING.contains(name)
                || (!EnvironmentSelection.reads(call)
                        && !name.equals("port-forward")
                        && settings.name().isEmpty()
                        && findValue(call, "--project-name").isEmpty());
    }

    /// A repository can have further Compose projects, to which the cluster file does not refer.
    static boolean isItsProject(Call call, FileInstance file) {
        ProjectSettings settings = file.settings();
        Optional<Path> meant =
                findNamedDirectory(call)
                        .or(() -> ComposeFiles.findDirectory(call.io().directory()));
        Path beside = Path.of(file.label()).resolveSibling("");
        return meant.isEmpty()
                || beside.startsWith(meant.get())
                || Stream.concat(
                                settings.directory().stream(),
                                settings.files().stream().map(each -> each.resolveSibling("")))
                        .anyMatch(meant.get()::equals);
    }

    /// Where the search for the cluster file begins.
    static Path start(Call call) {
        return findNamedDirectory(call)
                .filter(directory -> ClusterFiles.findAbove(directory).isPresent())
                .orElse(call.io().directory());
    }

    private static Optional<Path> findNamedDirectory(Call call) {
        return findValue(call, "--project-directory")
                .map(call.io()::path)
                .or(() ->
                        findValue(call, "--file")
                                .or(() -> findValue(call, "--compose-file"))
                                .filter(file -> !file.equals("-"))
                                .map(file -> call.io().path(file).resolveSibling("")));
    }

    /// The first value of one of the command's own options.
    static Optional<String> findValue(Call call, String option) {
        return call.spec().options().stream()
                .filter(each -> each.longName().equals(option))
                .flatMap(each -> call.find(each).stream())
                .flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value))
                .map(Object::toString)
                .findFirst();
    }
}

package belt.cli.command.up;

import belt.cli.command.Call;
import belt.cli.command.ClusterFiles;
import belt.cli.command.Globals;
import belt.cli.command.UnusedOptions;
import belt.cli.output.Yaml;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.NodePattern;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.ComposeFiles;
import belt.operations.applications.compose.ProjectReader;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.ClusterFileReader;
import belt.operations.up.clusterfile.ClusterTemplate;
import belt.operations.up.schema.EditorSchemas;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.state.ClusterName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Offers to write `belt.yaml` in a directory that has none.
final class StarterFile {
    /// Kept beside the cluster file, so that the reference to it works in every clone of the project.
    private static final String SCHEMA = "belt.schema.json";

    private StarterFile() {}

    /// @return empty if there is nothing to offer; with `--plan`, the file that would be written
    static Optional<ClusterFile> offer(Call call, StarterOptions options) {
        Path directory = call.io().path(call.arguments().isEmpty() ? "." : call.argument(0));
        if (!Files.isDirectory(directory)
                || call.find(Globals.ENVIRONMENT).isPresent()
                || ClusterFiles.findIn(directory).isPresent()) {
            return Optional.empty();
        }
        Environment environment = call.io().environment();
        Optional<Compose> project =
                ComposeFiles.find(ComposeFiles.Request.in(directory), environment)
                        .map(files -> new ProjectReader(files, environment).read(List.of()));
        if (project.isEmpty() && !options.hasDestination(call)) {
            return Optional.empty();
        }
        if (!call.workspace().clusters().isEmpty() && !options.hasDestination(call)) {
            throw new BeltException.InvalidInput(
                            FileProblem.UNREADABLE, "there is no belt.yaml in " + directory)
                    .withDetail(
                            "you can run the Compose file in that directory on your existing cluster, or create another cluster with --provider or --server")
                    .withRemedy("belt compose up -d");
        }
        UnusedOptions.reject(call, Globals.NODES, "to run a new cluster on a server, use --server");
        String name =
                call.find(Globals.CONTEXT)
                        .orElseGet(() ->
                                ClusterName.derive(
                                        project.map(Compose::name)
                                                .orElse(directory.toFile().getName())));
        call.workspace().planned(name); // rejects a name that is invalid or taken
        StarterOptions.FirstMachine machine =
                options.choose(call, project.filter(each -> !each.builds().isEmpty()).isPresent());
        String text =
                "# yaml-language-server: $schema=./"
                        + SCHEMA
                        + "\n"
                        + Yaml.text(Map.of("cluster", name))
                        + Yaml.text(Map.of("provider", machine.destination().provider().name()))
                        + "machines:\n"
                        + machine.yaml().replace("$", "$$").indent(2)
                        + (machine.yaml().contains("$") ? "variables: {}\n" : "")
                        + (project.isPresent() ? "project: .\n" : "");
        Path path = directory.resolve("belt.yaml");
        ClusterFile file =
                ClusterFileReader.read(
                        new ClusterTemplate(path.toString(), text, environment::deploymentVariable)
                                .instance(),
                        NodePattern.LIMIT,
                        Map.of());
        String introduction =
                project.isPresent()
                        ? "This directory has a Compose file but no belt.yaml. The following belt.yaml runs the project on "
                        : "The following belt.yaml creates a cluster on ";
        call.out().say(introduction + machine.destination().description() + ":");
        text.indent(2).lines().forEach(call.out()::say);
        if (call.access().writes()) {
            call.onCluster(name).prompt().confirm("Write " + path + "?");
            Path schema = directory.resolve(SCHEMA);
            if (!Files.exists(schema, LinkOption.NOFOLLOW_LINKS)) {
                write(environment, schema, EditorSchemas.clusterFile());
                call.out().say("wrote " + SCHEMA + " for your editor; commit it with belt.yaml");
            }
            write(environment, path, text);
        }
        return Optional.of(file);
    }

    private static void write(Environment environment, Path path, String text) {
        environment.expectFile(path);
        try {
            Files.writeString(path, text, StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    FileProblem.UNREADABLE,
                    "cannot write " + path + ": " + FileFailure.reason(e),
                    e);
        }
    }
}

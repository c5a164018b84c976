package belt.cli.command.up;

import belt.cli.command.Call;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.ComposeFiles;
import belt.operations.applications.compose.ProjectReader;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.ClusterFileReader;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/// Offers to write `belt.yaml` in a directory that has only a compose file.
final class StarterFile {
    /// The host's own engine may be too old for BuildKit.
    private static final String BUILDER_IMAGE = "\n    image: current-engine";

    private StarterFile() {}

    /// @return empty if there is nothing to offer; with `--plan`, the file that would be written
    static Optional<ClusterFile> offer(Call call) {
        Path directory = call.io().path(call.arguments().isEmpty() ? "." : call.argument(0));
        if (!Files.isDirectory(directory)
                || ClusterFileReader.NAMES.stream()
                        .map(directory::resolve)
                        .anyMatch(Files::exists)) {
            return Optional.empty();
        }
        Environment environment = call.io().environment();
        return ComposeFiles.find(ComposeFiles.Request.in(directory), environment)
                .map(files ->
                        write(
                                call,
                                directory.resolve("belt.yaml"),
                                new ProjectReader(files, environment).read(List.of())));
    }

    private static ClusterFile write(Call call, Path path, Compose project) {
        if (!call.workspace().clusters().isEmpty()) {
            throw new BeltException.InvalidInput(
                            FileProblem.UNREADABLE, "there is no belt.yaml in " + path.getParent())
                    .withDetail(
                            "you can run the Compose file in that directory on your existing cluster")
                    .withRemedy("belt compose up -d");
        }
        String text =
                """
                cluster: %s
                provider: local
                machines:
                  - name: node1
                    role: manager
                    size: 2gb%s
                project: .
                """
                        .formatted(
                                project.name().replace('.', '-'),
                                project.builds().isEmpty() ? "" : BUILDER_IMAGE);
        call.out()
                .say(
                        "This directory has a Compose file but no belt.yaml. The following belt.yaml runs the"
                                + " project on a local machine:");
        text.indent(2).lines().forEach(call.out()::say);
        if (call.access().writes()) {
            call.prompt().confirm("Write " + path + "?");
            try {
                call.io().environment().expectFile(path);
                Files.writeString(path, text, StandardOpenOption.CREATE_NEW);
            } catch (IOException e) {
                throw new BeltException.OperationFailed(
                        FileProblem.UNREADABLE,
                        "cannot write " + path + ": " + FileFailure.reason(e),
                        e);
            }
        }
        return ClusterFileReader.parse(path.toString(), text);
    }
}

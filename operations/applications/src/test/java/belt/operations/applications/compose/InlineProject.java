package belt.operations.applications.compose;

import belt.model.Dialect;
import belt.operations.SilentEnvironment;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.invocation.Environment;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Converts the text of a Compose file as `belt compose` does.
public final class InlineProject {
    private InlineProject() {}

    public static StackSpec of(
            String name, Path directory, Map<String, String> variables, String text) {
        Environment io = SilentEnvironment.of(directory, variables, text);
        var findings = Findings.none();
        var project =
                new Project(
                                Dialect.COMPOSE,
                                directory,
                                new Variables(Dialect.COMPOSE, findings, io::deploymentVariable),
                                findings)
                        .within(directory, List.of());
        return ProjectConverter.convert(
                name,
                new ComposeReader(List.of("-"), List.of(), directory, io)
                        .read(project, Dialect.COMPOSE, List.of(), false),
                io);
    }
}

package belt.cli.command;

import belt.model.ServiceSpec;
import belt.operations.applications.compose.Compose;
import belt.operations.workspace.invocation.DeclaredVariables;
import belt.operations.workspace.invocation.ProjectSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Prints the environment, where a deployment's variables come from, and the hostnames that it will serve.
public final class PlanHeading {
    private PlanHeading() {}

    /// @param name empty if there is no environment
    public static void showEnvironment(Call call, String name) {
        line(call, "environment", name.isEmpty() ? List.of() : List.of(name));
    }

    /// For `belt compose` and `belt stack`, if they follow a cluster file.
    public static void show(Call call, Compose compose, Collection<ServiceSpec> services) {
        call.io()
                .project()
                .ifPresent(project -> show(call, project, Optional.of(compose), services));
    }

    public static void show(
            Call call,
            ProjectSettings project,
            Optional<Compose> compose,
            Collection<ServiceSpec> services) {
        DeclaredVariables variables = project.variables();
        Path here = call.io().directory();
        var sources = new ArrayList<String>();
        Stream.concat(
                        variables.sources().stream(),
                        compose.stream().flatMap(each -> each.variableFiles().stream()))
                .filter(Files::exists)
                .map(file -> (file.startsWith(here) ? here.relativize(file) : file).toString())
                .distinct()
                .forEach(sources::add);
        List<String> exported =
                variables.takenFromShell().stream().filter(name -> !name.equals("HOME")).toList();
        if (!exported.isEmpty()) {
            sources.add("the shell (" + String.join(", ", exported) + ")");
        }
        if (!variables.overriddenInShell().isEmpty()) {
            call.out()
                    .warn(
                            "environment %s overrides the shell's %s"
                                    .formatted(
                                            project.environment(),
                                            String.join(", ", variables.overriddenInShell())));
        }
        line(call, "variables", sources);
        line(
                call,
                "hostnames",
                services.stream()
                        .flatMap(service -> service.routes().stream())
                        .map(route -> route.host())
                        .distinct()
                        .sorted()
                        .toList());
    }

    /// A preview has the line on standard output, so that a saved plan keeps it for the reviewer.
    private static void line(Call call, String label, List<String> values) {
        if (values.isEmpty()) {
            return;
        }
        String text = label + ": " + String.join(", ", values);
        if (call.planning() && !call.out().structured()) {
            call.out().line(text);
        } else {
            call.out().say(text);
        }
    }
}

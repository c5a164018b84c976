package belt.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// One tool's copy of a project. Scripts run in its directory, with the functions of `functions.sh`.
///
/// @param tool `compose` or `belt`
record ComposeSide(Terminal terminal, String tool, ComposeProject project) {
    static ComposeSide create(Terminal terminal, String tool, ComposeProject project)
            throws IOException {
        Path directory = terminal.operator().folder().resolve(tool).resolve(project.name());
        project.writeTo(directory);
        var side = new ComposeSide(terminal, tool, project);
        side.ok(project.value("prepare"));
        return side;
    }

    static String withFunctions(String script) {
        return "WORK=$PWD; . '%s/functions.sh'\n%s".formatted(ComposeProject.RESOURCES, script);
    }

    String script(String commands) {
        return withFunctions("SIDE=%s; cd $SIDE/%s\n%s".formatted(tool, project.name(), commands));
    }

    String ok(String commands) {
        return terminal.ok(script(commands));
    }

    Operator.Result run(String commands) {
        return terminal.run(script(commands));
    }

    /// Runs the tool with the project's flags, and returns all of its output.
    String compose(String arguments) {
        return ok("compose %s %s 2>&1".formatted(project.value("flags"), arguments)) + "\n";
    }

    /// The current facts. If machines give different answers on a port, its value lists them all.
    Map<String, String> observe() {
        return ok("observe %s '%s' '%s' '%s'"
                        .formatted(
                                project.name(),
                                project.value("names"),
                                project.value("ports"),
                                project.value("published")))
                .lines()
                .distinct()
                .sorted()
                .map(line -> line.split(" =", 2))
                .collect(
                        Collectors.toMap(
                                fact -> fact[0],
                                fact -> fact[fact.length - 1].strip(),
                                (a, b) -> a + " | " + b,
                                TreeMap::new));
    }
}

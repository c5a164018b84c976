package belt.cli.parse;

import belt.cli.command.Globals;
import belt.cli.command.Spec;
import belt.cli.command.Values;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.operations.workspace.invocation.RequestProblem;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reconciles `--host` with arguments that select nodes. It stands in for them where they are missing. Beside names it says
/// which node to ask. Beside a pattern it looks like a filter, which it is not.
public final class NodesOption {
    private static final Pattern SEVERAL = Pattern.compile("(^|[,@])@|[*?\\[=]");

    private NodesOption() {}

    /// @throws BeltException.InvalidInput if the command would work on more nodes than the option names
    public static Values apply(Spec spec, Values values) {
        if (!values.given(Globals.NODES)) {
            return values;
        }
        if (values.find(Globals.NODES).orElseThrow().isEmpty()) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, "--host needs a value: SELECTOR");
        }
        List<String> syntax = List.of(spec.arguments().split(" +"));
        if (lacksNodes(spec, syntax, values.arguments())) {
            return values.withNodesAsArguments();
        }
        for (String selector : selectors(spec, syntax, values.arguments())) {
            if (SEVERAL.matcher(selector).find()) {
                String named = String.join(",", values.find(Globals.NODES).orElseThrow());
                throw new BeltException.InvalidInput(
                                CliProblem.BAD_ARGUMENTS,
                                "--host "
                                        + named
                                        + " cannot be combined with the selector '"
                                        + selector
                                        + "': use one or the other")
                        .withDetail("usage: " + ArgumentSyntax.usage(spec))
                        .withRemedy("belt " + spec.name() + " --help");
            }
        }
        return values;
    }

    private static boolean lacksNodes(Spec spec, List<String> syntax, List<String> arguments) {
        return spec.takesNodes()
                ? arguments.size() == syntax.size() - 1
                : spec.target() == Spec.Target.MACHINES
                        && arguments.isEmpty()
                        && syntax.getFirst().startsWith("[");
    }

    private static List<String> selectors(Spec spec, List<String> syntax, List<String> arguments) {
        if (syntax.getFirst().startsWith("SOURCE")) {
            return arguments.stream()
                    .filter(word -> word.contains(":"))
                    .map(word ->
                            word.substring(
                                    0,
                                    word.indexOf(":/") < 0
                                            ? word.lastIndexOf(':')
                                            : word.indexOf(":/")))
                    .toList();
        }
        int first =
                spec.takesNodes()
                        ? syntax.size() - 1
                        : IntStream.range(0, syntax.size())
                                .filter(i -> syntax.get(i).contains("SELECTOR"))
                                .findFirst()
                                .orElse(-1);
        return first < 0
                ? List.of()
                : arguments.stream()
                        .skip(first)
                        .limit(syntax.get(first).contains("…") ? arguments.size() : 1)
                        .toList();
    }
}

package belt.cli;

import belt.cli.command.Command;
import belt.cli.command.Globals;
import belt.cli.command.Tree;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.ShellWords;
import belt.operations.workspace.state.SecretWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The first stage: finds the command by the first words, so that only that one command is built.
///
/// @param before belt's own options in front of the command
/// @param group the group to show the help of, where no command was named; empty for all
/// @param command the command; null where the overview is to be shown
/// @param behind the words behind the command's name
record Dispatch(List<String> before, String group, @Nullable Command command, List<String> behind) {
    /// SwarmKit's program: most of its words are belt's own.
    private static final String SWARMCTL = "swarmctl";

    static Dispatch of(List<String> words, Tree tree) {
        int at = 0;
        while (at < words.size() && words.get(at).startsWith("-") && words.get(at).length() > 1) {
            String word = words.get(at);
            if (word.equals("--version")) {
                return command("version", List.of(), List.of(), tree);
            }
            checkKnown(word);
            boolean alone = word.contains("=") || !LeadingOptions.takesNext(word);
            at += alone ? 1 : 2;
        }
        int end = Math.min(at, words.size());
        List<String> before = words.subList(0, end);
        List<String> rest = LeadingOptions.moved(words.subList(end, words.size()), tree);
        if (!rest.isEmpty() && rest.getFirst().equals(SWARMCTL)) {
            rest = rest.subList(1, rest.size());
        }
        if (rest.isEmpty()) {
            return new Dispatch(before, "", null, List.of());
        }
        return named(before, rest, tree);
    }

    private static Dispatch named(List<String> before, List<String> rest, Tree tree) {
        String first = rest.getFirst();
        if (rest.size() > 1) {
            String two = first + " " + rest.get(1);
            Command command = tree.find(two).orElse(null);
            if (command != null) {
                return new Dispatch(before, "", command, rest.subList(2, rest.size()));
            }
        }
        Command command = tree.find(first).orElse(null);
        if (command != null) {
            return new Dispatch(before, "", command, rest.subList(1, rest.size()));
        }
        if (!tree.isGroup(first)) {
            throw unknown("unknown command '" + first + "'", "", first, rest, tree);
        }
        boolean help = rest.size() == 1 || rest.get(1).equals("--help") || rest.get(1).equals("-h");
        if (help) {
            return new Dispatch(before, first, null, List.of());
        }
        String verb = rest.get(1);
        if (rest.size() == 2 && (verb.equals("--version") || verb.equals("-v"))) {
            // docker-machine was a program of its own and had these options
            String own = tree.find(first + " version").isPresent() ? first + " version" : "version";
            return command(own, before, List.of(), tree);
        }
        throw unknown("unknown command '" + verb + "' for belt " + first, first, verb, rest, tree);
    }

    private static Dispatch command(
            String name, List<String> before, List<String> behind, Tree tree) {
        return new Dispatch(before, "", tree.find(name).orElseThrow(), behind);
    }

    private static void checkKnown(String word) {
        String name = word.contains("=") ? word.substring(0, word.indexOf('=')) : word;
        String first = name.startsWith("--") ? name : name.substring(0, 2); // -qv is -q -v
        var names = new ArrayList<String>();
        Globals.ACCEPTED.forEach(option -> names.addAll(option.names()));
        if (names.contains(first)) {
            return;
        }
        String hint = Nearest.hint(name, names);
        var problem =
                new BeltException.InvalidInput(
                        CliProblem.UNKNOWN_OPTION, "unknown option '" + name + "'");
        throw (hint.isEmpty() ? problem : problem.withDetail(hint)).withRemedy("belt help");
    }

    private static BeltException unknown(
            String message, String group, String wrong, List<String> words, Tree tree) {
        var problem = new BeltException.InvalidInput(CliProblem.UNKNOWN_COMMAND, message);
        Optional<String> hint =
                ForeignWords.find(String.join(" ", words.subList(0, Math.min(2, words.size()))))
                        .or(() -> ForeignWords.find(group.isEmpty() ? wrong : group + " " + wrong));
        if (hint.isPresent()) {
            return problem.withRemedy(hint.get());
        }
        List<String> full = group.isEmpty() ? tree.endingWith(wrong) : List.of();
        if (full.size() == 1) {
            String rest = ShellWords.join(SecretWords.redacted(words.subList(1, words.size())));
            return problem.withRemedy(("belt " + full.getFirst() + " " + rest).strip());
        }
        List<String> near = Nearest.to(wrong, tree.wordsAfter(group));
        if (near.isEmpty()) {
            return problem.withRemedy(group.isEmpty() ? "belt help" : "belt " + group + " --help");
        }
        int end = group.isEmpty() ? 1 : 2;
        var corrected = new ArrayList<>(words);
        corrected.set(end - 1, near.getFirst());
        return problem.withDetail(Nearest.hint(wrong, tree.wordsAfter(group)))
                .withRemedy("belt " + ShellWords.join(SecretWords.redacted(corrected)));
    }
}

package belt.cli;

import belt.cli.command.Globals;
import belt.cli.command.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Options between the two words of a command: `belt node -c prod ls`, and Docker Machine's own, which always stood in front of
/// its verb, `belt machine -s DIR ls`. They are moved behind the second word, whose command knows them.
final class LeadingOptions {
    /// Docker Machine's; belt's are among {@link Globals}.
    private static final Set<String> WITH_VALUE =
            Set.of(
                    "-s",
                    "--storage-path",
                    "--tls-ca-cert",
                    "--tls-ca-key",
                    "--tls-client-cert",
                    "--tls-client-key",
                    "--github-api-token",
                    "--bugsnag-api-token");

    /// Compose's options and their long names: after the subcommand, `-f` and `-p` can have other meanings.
    private static final Map<String, String> COMPOSE =
            Map.of(
                    "-f",
                    "--file",
                    "--file",
                    "--file",
                    "-p",
                    "--project-name",
                    "--project-name",
                    "--project-name",
                    "--profile",
                    "--profile",
                    "--env-file",
                    "--env-file",
                    "--project-directory",
                    "--project-directory",
                    "--ansi",
                    "--color");

    /// Compose's options that make no difference in a cluster.
    private static final Set<String> COMPOSE_IGNORED = Set.of("--compatibility", "--all-resources");

    private LeadingOptions() {}

    /// @param words the words from the first that is no option of belt's
    static List<String> moved(List<String> words, Tree tree) {
        return withStopTimeout(move(words, tree));
    }

    /// For these commands, `--timeout` with a unit is belt's global option, and with plain seconds it is Compose's `-t`.
    private static List<String> withStopTimeout(List<String> words) {
        if (words.size() < 3
                || !words.getFirst().equals("compose")
                || !Set.of("down", "restart").contains(words.get(1))) {
            return words;
        }
        var result = new ArrayList<String>();
        for (String word : words) {
            if (word.matches("--timeout=[0-9]+")) {
                result.addAll(List.of("-t", word.substring(word.indexOf('=') + 1)));
                continue;
            }
            if (word.matches("[0-9]+") && result.getLast().equals("--timeout")) {
                result.set(result.size() - 1, "-t");
            }
            result.add(word);
        }
        return result;
    }

    private static List<String> move(List<String> words, Tree tree) {
        if (words.size() < 3
                || !words.get(1).startsWith("-")
                || tree.find(words.getFirst()).isPresent()
                || !tree.isGroup(words.getFirst())) {
            return words;
        }
        Map<String, String> longNames = words.getFirst().equals("compose") ? COMPOSE : Map.of();
        var spelled = new ArrayList<>(words);
        int end = 1;
        while (end < words.size() && words.get(end).startsWith("-")) {
            String word = words.get(end);
            String name = word.split("=", 2)[0];
            // After the second word, -e may be the command's own option.
            spelled.set(
                    end,
                    (name.equals("-e")
                                    ? Globals.ENVIRONMENT.longName()
                                    : longNames.getOrDefault(name, name))
                            + word.substring(name.length()));
            end +=
                    longNames.containsKey(word) || WITH_VALUE.contains(word) || takesNext(word)
                            ? 2
                            : 1;
        }
        if (end >= words.size()) {
            return words;
        }
        var moved = new ArrayList<String>(List.of(words.getFirst(), words.get(end)));
        moved.addAll(spelled.subList(1, end));
        if (!longNames.isEmpty()) {
            moved.removeAll(COMPOSE_IGNORED);
            moved.replaceAll(word -> word.equals("--no-ansi") ? "--color=never" : word);
            int limit = moved.indexOf("--parallel");
            if (limit >= 0 && words.get(end).equals("build")) {
                // Builds run one at a time, and their own --parallel takes no value.
                moved.subList(limit, Math.min(limit + 2, moved.size())).clear();
            }
        }
        moved.addAll(words.subList(end + 1, words.size()));
        return moved;
    }

    /// Whether the next word is the value of this global option.
    static boolean takesNext(String word) {
        return Globals.ACCEPTED.stream()
                .anyMatch(option -> option.takesNextWord() && option.names().contains(word));
    }
}

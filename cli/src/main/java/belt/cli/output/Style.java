package belt.cli.output;

import java.util.List;
import java.util.regex.Pattern;

/// How the operator wants things shown.
///
/// @param format the `-o` value
/// @param quiet `-q`
/// @param verbose how often `-v` was given
/// @param outColours whether stdout is coloured
/// @param errColours whether stderr is coloured
/// @param alwaysAligned whether tables are aligned even when piped, as docker's are
/// @param context the cluster that `-c` names; empty if the one in use is meant
/// @param environment the one that `-e` names; empty if none is selected
public record Style(
        String format,
        boolean quiet,
        int verbose,
        boolean outColours,
        boolean errColours,
        boolean alwaysAligned,
        String context,
        String environment) {
    /// Commands that are about no cluster, or name it themselves.
    private static final Pattern WITHOUT_CONTEXT =
            Pattern.compile(
                    "belt (help|cluster|use|up|down|account|provider|version|completion)\\b.*");

    /// Before the command line was read.
    public static final Style PLAIN = new Style("table", false, 0, false, false, false, "", "");

    /// A command to recommend: one for the cluster that this call is about.
    public String recommended(String command) {
        if (!environment.isEmpty()
                && command.matches(
                        "belt (?!-|help|use|account|provider|version|completion|cluster ls|up quickstart).*")) {
            return "belt -e " + environment + command.substring("belt".length());
        }
        return context.isEmpty()
                        || !command.startsWith("belt ")
                        || command.startsWith("belt -")
                        || WITHOUT_CONTEXT.matcher(command).matches()
                ? command
                : "belt -c " + context + command.substring("belt".length());
    }

    /// The style for errors in the command line itself: with `-o json` they are JSON too.
    public static Style guess(List<String> words, boolean errColours) {
        boolean json = words.contains("--output=json") || words.contains("-ojson");
        for (int i = 1; i < words.size() && !json; i++) {
            String before = words.get(i - 1);
            json =
                    words.get(i).equals("json")
                            && (before.equals("-o") || before.equals("--output"));
        }
        return new Style(json ? "json" : "table", false, 0, false, errColours, false, "", "");
    }
}

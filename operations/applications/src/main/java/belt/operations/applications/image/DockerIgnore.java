package belt.operations.applications.image;

import belt.core.BeltException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The rules of a `.dockerignore`. A rule covers the paths that it matches and all below them; the last one that covers a path decides.
final class DockerIgnore {
    /// @param fixed the text before its first wildcard
    private record Rule(Pattern pattern, boolean exception, String fixed, boolean literal) {}

    private final List<Rule> rules;

    private DockerIgnore(List<Rule> rules) {
        this.rules = rules;
    }

    /// @param file for messages
    /// @throws BeltException.InvalidInput if a line is no pattern
    static DockerIgnore parse(Path file, String text) {
        var rules = new ArrayList<Rule>();
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (lines.get(i).startsWith("#") || line.isEmpty()) {
                continue;
            }
            try {
                rules.add(rule(line));
            } catch (IllegalArgumentException e) {
                throw new BeltException.InvalidInput(
                        ImageProblem.SOURCE,
                        file + ":" + (i + 1) + ": invalid pattern '" + line + "'",
                        e);
            }
        }
        return new DockerIgnore(rules);
    }

    private static Rule rule(String line) {
        boolean exception = line.startsWith("!");
        if (line.equals("!")) {
            throw new IllegalArgumentException("nothing follows");
        }
        String glob =
                Path.of(exception ? line.substring(1).strip() : line)
                        .normalize()
                        .toString()
                        .replaceFirst("^/", "");
        String fixed = glob.replaceFirst("[*?\\[\\\\].*", "");
        return new Rule(
                Pattern.compile("(?s)" + regex(glob) + "(/.*)?"),
                exception,
                fixed,
                fixed.equals(glob));
    }

    private static String regex(String glob) {
        var regex = new StringBuilder();
        Matcher token = Pattern.compile("\\*\\*/?|\\[\\^?(?:\\\\.|[^\\]])+]|\\\\.|.").matcher(glob);
        while (token.find()) {
            String text = token.group();
            regex.append(
                    switch (text) {
                        case "**", "**/" -> token.end() == glob.length() ? ".*" : "(.*/)?";
                        case "*" -> "[^/]*";
                        case "?" -> "[^/]";
                        case "[", "\\" -> throw new IllegalArgumentException("it is not closed");
                        default ->
                                text.startsWith("[")
                                        ? "["
                                                + text.substring(1)
                                                        .replace("[", "\\[")
                                                        .replace("&", "\\&")
                                        : Pattern.quote(
                                                text.startsWith("\\") ? text.substring(1) : text);
                    });
        }
        return regex.toString();
    }

    /// @param path relative to the context
    boolean excludes(String path) {
        for (Rule rule : rules.reversed()) {
            if (rule.pattern().matcher(path).matches()) {
                return !rule.exception();
            }
        }
        return false;
    }

    /// Whether an exception has exactly this path.
    boolean asksFor(String path) {
        return rules.stream()
                .anyMatch(rule -> rule.exception() && rule.literal() && rule.fixed().equals(path));
    }

    /// Matches the paths that a pattern covers; none if it is invalid.
    static Predicate<String> matcher(String glob) {
        try {
            return Pattern.compile("(?s)" + regex(glob) + "(/.*)?").asMatchPredicate();
        } catch (IllegalArgumentException _) {
            return _ -> false;
        }
    }

    /// Whether an exception may bring back something in an excluded folder.
    boolean mayIncludeBelow(String folder) {
        String below = folder + "/";
        return rules.stream()
                .anyMatch(rule ->
                        rule.exception()
                                && (rule.fixed().startsWith(below)
                                        || !rule.literal() && below.startsWith(rule.fixed())));
    }
}

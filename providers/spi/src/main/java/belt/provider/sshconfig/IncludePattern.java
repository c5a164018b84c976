package belt.provider.sshconfig;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the files that an argument of `Include` names, by the rules of glob(7).
final class IncludePattern {
    /// `[…]` or `[!…]`. A `]` at its start is a member, and a bracket that stays open stands for itself.
    private static final Pattern SET =
            Pattern.compile("\\[(!?+)((?:\\[:[a-z]+:\\]|.)(?:\\[:[a-z]+:\\]|[^\\]])*+)\\]");

    private static final Pattern MEMBER = Pattern.compile("\\[:([a-z]+):\\]|(.)(?:-(.))?");
    private static final Map<String, String> CLASSES =
            Map.ofEntries(
                    Map.entry("alnum", "\\p{Alnum}"),
                    Map.entry("alpha", "\\p{Alpha}"),
                    Map.entry("blank", "\\p{Blank}"),
                    Map.entry("cntrl", "\\p{Cntrl}"),
                    Map.entry("digit", "\\p{Digit}"),
                    Map.entry("graph", "\\p{Graph}"),
                    Map.entry("lower", "\\p{Lower}"),
                    Map.entry("print", "\\p{Print}"),
                    Map.entry("punct", "\\p{Punct}"),
                    Map.entry("space", "\\p{Space}"),
                    Map.entry("upper", "\\p{Upper}"),
                    Map.entry("xdigit", "\\p{XDigit}"));

    /// One position of a pattern.
    ///
    /// @param repeats whether it takes any number of characters, as `*` does
    private record Step(IntPredicate takes, boolean repeats) {}

    private IncludePattern() {}

    /// The regular files that match, sorted by their whole paths.
    ///
    /// @param from where the pattern starts
    static List<Path> files(Path from, String pattern) {
        if (pattern.endsWith("/")) {
            return List.of(); // matches folders only
        }
        List<Path> found = List.of(from);
        for (String part : pattern.split("/", -1)) {
            found = found.stream().flatMap(each -> below(each, part).stream()).toList();
        }
        return found.stream().filter(Files::isRegularFile).sorted().toList();
    }

    private static List<Path> below(Path folder, String part) {
        if (part.chars().noneMatch(c -> "*?[\\".indexOf(c) >= 0)) {
            return List.of(folder.resolve(part));
        }
        List<Step> steps = steps(part);
        var found = new ArrayList<Path>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
            for (Path each : all) {
                String name = each.getFileName().toString();
                boolean hidden = name.startsWith(".") && !part.startsWith(".");
                if (!hidden && matches(steps, name)) {
                    found.add(each);
                }
            }
        } catch (IOException _) {
            return List.of(); // no such folder: ssh ignores it too
        }
        return found;
    }

    private static List<Step> steps(String part) {
        var steps = new ArrayList<Step>();
        Matcher set = SET.matcher(part);
        int at = 0;
        while (at < part.length()) {
            char c = part.charAt(at);
            if (set.region(at, part.length()).lookingAt()) {
                IntPredicate members = members(set.group(2));
                steps.add(new Step(set.group(1).isEmpty() ? members : members.negate(), false));
                at = set.end();
            } else if (c == '*' || c == '?') {
                steps.add(new Step(_ -> true, c == '*'));
                at++;
            } else {
                at += c == '\\' && at + 1 < part.length() ? 2 : 1;
                char wanted = part.charAt(at - 1);
                steps.add(new Step(seen -> seen == wanted, false));
            }
        }
        return steps;
    }

    private static IntPredicate members(String text) {
        var members = new ArrayList<IntPredicate>();
        Matcher member = MEMBER.matcher(text);
        while (member.find()) {
            if (member.group(1) != null) {
                String regex = CLASSES.getOrDefault(member.group(1), "");
                members.add(c -> Character.toString(c).matches(regex));
            } else {
                char low = member.group(2).charAt(0);
                char high = member.group(3) == null ? low : member.group(3).charAt(0);
                members.add(c -> low <= c && c <= high);
            }
        }
        return c -> members.stream().anyMatch(each -> each.test(c));
    }

    private static boolean matches(List<Step> steps, String name) {
        var reached = new boolean[name.length() + 1]; // the lengths that the steps so far match
        reached[0] = true;
        for (Step step : steps) {
            var next = new boolean[reached.length];
            next[0] = step.repeats() && reached[0];
            for (int i = 1; i < next.length; i++) {
                next[i] =
                        step.repeats()
                                ? reached[i] || next[i - 1]
                                : reached[i - 1] && step.takes().test(name.charAt(i - 1));
            }
            reached = next;
        }
        return reached[name.length()];
    }
}

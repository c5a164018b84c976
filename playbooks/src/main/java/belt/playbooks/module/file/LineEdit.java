package belt.playbooks.module.file;

import belt.playbooks.python.PythonRegex;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The result of `lineinfile` on a text, by Ansible's rules: the last matching line is replaced, else the line is added
/// where the task says, by default at the end.
///
/// @param line the required line; empty where lines are only removed
/// @param regexp which line it replaces
/// @param after behind the last line that matches, or `EOF`
/// @param before before the last line that matches, or `BOF`
record LineEdit(
        Optional<String> line,
        Optional<Pattern> regexp,
        Optional<String> after,
        Optional<String> before) {
    String present(String text) {
        String wanted = line.orElseThrow();
        List<String> lines = new ArrayList<>(text.lines().toList());
        int match =
                regexp.map(pattern -> last(lines, pattern))
                        .filter(at -> at >= 0)
                        .orElseGet(() -> lines.lastIndexOf(wanted));
        if (match >= 0) {
            lines.set(match, wanted);
        } else if (before.filter("BOF"::equals).isPresent()) {
            lines.addFirst(wanted);
        } else {
            int behind =
                    after.filter(p -> !p.equals("EOF"))
                            .map(p -> last(lines, PythonRegex.compile(p)))
                            .orElse(-1);
            int at = before.map(p -> last(lines, PythonRegex.compile(p))).orElse(-1);
            lines.add(behind >= 0 ? behind + 1 : at >= 0 ? at : lines.size(), wanted);
        }
        boolean same = match >= 0 && lines.equals(text.lines().toList());
        return same ? text : joined(lines);
    }

    /// With `backrefs`: the line may refer to groups of the expression, and nothing changes where that does not match.
    String referring(String text) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        int at = last(lines, regexp.orElseThrow());
        if (at < 0) {
            return text;
        }
        Matcher match = regexp.get().matcher(lines.get(at));
        var wanted = new StringBuilder();
        if (!match.find()) {
            return text;
        }
        match.appendReplacement(wanted, PythonRegex.replacement(line.orElseThrow()));
        lines.set(at, wanted.substring(match.start()));
        return lines.equals(text.lines().toList()) ? text : joined(lines);
    }

    String absent(String text) {
        Pattern gone = regexp.orElseGet(() -> exactly(line.orElseThrow()));
        List<String> left = text.lines().filter(each -> !gone.matcher(each).find()).toList();
        return left.size() == text.lines().count() ? text : joined(left);
    }

    private static int last(List<String> lines, Pattern pattern) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (pattern.matcher(lines.get(i)).find()) {
                return i;
            }
        }
        return -1;
    }

    private static Pattern exactly(String line) {
        return Pattern.compile("^" + Pattern.quote(line) + "$");
    }

    private static String joined(List<String> lines) {
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }
}

package belt.operations.applications.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the parts of a command line that may name its output. A file that `tail` or `grep` names was written by someone else.
public final class WritingWords {
    private static final Pattern READER =
            Pattern.compile(
                    "(\\S*/)?(z?cat|tail|head|less|more|[efz]?grep|cut|wc|ls|stat|du|file|diff|cmp|md5sum|sha\\d+sum)");
    private static final Pattern SHELL = Pattern.compile("(\\S*/)?(a|ba|da|z)?sh");
    private static final Pattern SEPARATOR = Pattern.compile("(?<!>)[&|]|[;\n()`]");
    private static final Pattern REDIRECTION = Pattern.compile(">(?!&\\d).*", Pattern.DOTALL);

    private WritingWords() {}

    /// @return empty if the command only reads
    public static List<String> of(List<String> command) {
        if (command.isEmpty() || READER.matcher(command.getFirst()).matches()) {
            return List.of();
        }
        if (command.size() != 3
                || !SHELL.matcher(command.getFirst()).matches()
                || !command.get(1).matches("-\\w*c")) {
            return command;
        }
        // A separator in quotes leaves a piece that starts with no reader, and so is kept.
        var words = new ArrayList<String>();
        for (String part : SEPARATOR.splitAsStream(command.get(2)).map(String::strip).toList()) {
            Matcher redirection = REDIRECTION.matcher(part);
            if (!part.isEmpty() && !READER.matcher(part.split("\\s", 2)[0]).matches()) {
                words.add(part);
            } else if (redirection.find()) {
                words.add(redirection.group());
            }
        }
        return words;
    }
}

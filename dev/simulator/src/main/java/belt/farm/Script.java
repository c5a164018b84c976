package belt.farm;

import belt.core.ShellWords;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A shell script that belt has sent. It is read, not executed.
record Script(String text) {
    boolean has(String part) {
        return text.contains(part);
    }

    boolean startsWith(String prefix) {
        return text.startsWith(prefix);
    }

    /// The first group of each match.
    List<String> findAll(String pattern) {
        return matches(pattern).toList();
    }

    private Stream<String> matches(String pattern) {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .map(match -> match.group(1));
    }

    /// The first group of the first match.
    String find(String pattern) {
        return matches(pattern)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the script has no " + pattern));
    }

    /// The first value that is assigned to a variable.
    String variable(String name) {
        return String.join(
                "",
                words(
                        find(
                                name
                                        + "=(?<!\\S"
                                        + name
                                        + "=)((?:'[^']*+'|\"[^\"]*+\"|\\\\.|[^\\s'\"\\\\]++)*+)")));
    }

    /// The here-document that follows a pattern.
    String document(String after) {
        return find("(?s)" + after + "[^\\n]*?<<'EOF'\\n(.*?)^EOF$");
    }

    static List<String> words(String line) {
        return ShellWords.split(line, IllegalArgumentException::new);
    }
}

package belt.playbooks.module.file;

import belt.playbooks.python.PythonRegex;
import java.util.Optional;
import java.util.regex.Matcher;

/// The result of `replace` on a text, by Ansible's rules: `^` and `$` match at each line.
///
/// @param regexp what is replaced, everywhere
/// @param replacement what stands there then, with references to groups
/// @param after only behind the first match of it, which may go over several lines
/// @param before only before the first match of it
record TextReplacement(
        String regexp, String replacement, Optional<String> after, Optional<String> before) {
    /// @throws java.util.regex.PatternSyntaxException if an expression cannot be read
    /// @throws RuntimeException if the replacement names a group that does not exist
    String apply(String text) {
        if (after.isEmpty() && before.isEmpty()) {
            return replaced(text);
        }
        String all = before.isPresent() ? ".*?" : ".*";
        Matcher part =
                PythonRegex.compile(
                                "(?s)"
                                        + after.orElse("")
                                        + "(?P<subsection>"
                                        + (after.isEmpty() ? ".*" : all)
                                        + ")"
                                        + before.orElse(""))
                        .matcher(text);
        return part.find()
                ? text.substring(0, part.start("subsection"))
                        + replaced(part.group("subsection"))
                        + text.substring(part.end("subsection"))
                : text;
    }

    private String replaced(String text) {
        return PythonRegex.compile(regexp, false, true)
                .matcher(text)
                .replaceAll(PythonRegex.replacement(replacement));
    }
}

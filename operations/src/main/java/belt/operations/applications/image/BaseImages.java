package belt.operations.applications.image;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the images that a Dockerfile builds on or copies from.
final class BaseImages {
    private static final Pattern ARG =
            Pattern.compile("(?im)^\\s*ARG\\s+(\\w+)=[\"']?([^\\s\"']*)");
    private static final Pattern SOURCE =
            Pattern.compile(
                    "(?im)^\\s*(?:FROM\\s+(?:--\\S+\\s+)*|COPY\\s+(?:--\\S+\\s+)*?--from=)(\\S+)");
    private static final Pattern VARIABLE =
            Pattern.compile("\\$(?:(\\w+)|\\{(\\w+)(?::-([^}]*))?})");

    private BaseImages() {}

    /// @param args the build's arguments
    /// @return their names, and those of stages
    static List<String> of(String dockerfile, Map<String, String> args) {
        String text = dockerfile.replaceAll("\\\\[ \\t]*\\r?\\n", "");
        var values = new HashMap<>(args);
        ARG.matcher(text).results().forEach(arg -> values.putIfAbsent(arg.group(1), arg.group(2)));
        return SOURCE.matcher(text)
                .results()
                .map(source -> filled(source.group(1), values))
                .distinct()
                .toList();
    }

    private static String filled(String name, Map<String, String> values) {
        return VARIABLE.matcher(name)
                .replaceAll(variable -> {
                    String value =
                            values.getOrDefault(
                                    variable.group(variable.group(1) == null ? 2 : 1), "");
                    return Matcher.quoteReplacement(
                            value.isEmpty()
                                    ? Objects.requireNonNullElse(variable.group(3), "")
                                    : value);
                });
    }
}

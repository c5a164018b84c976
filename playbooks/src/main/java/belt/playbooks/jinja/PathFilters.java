package belt.playbooks.jinja;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Filters that take paths and addresses apart, or put them together.
final class PathFilters {
    private PathFilters() {}

    static Object apply(String name, @Nullable Object of, Given given) {
        return switch (name) {
            case "splitext" -> withExtension(Values.print(of, given.offset()));
            case "path_join" -> of instanceof String path ? path : joined(of, given);
            default ->
                    of instanceof Map<?, ?> map
                            ? query(map, given)
                            : encoded(Values.print(of, given.offset()), "/");
        };
    }

    /// Dots at the start of a name begin no extension.
    private static List<String> withExtension(String path) {
        int name = path.lastIndexOf('/') + 1;
        int dot = path.lastIndexOf('.');
        boolean has = dot > name && !path.substring(name, dot).matches("\\.+");
        return has ? List.of(path.substring(0, dot), path.substring(dot)) : List.of(path, "");
    }

    /// An absolute part drops those before it.
    private static String joined(@Nullable Object parts, Given given) {
        String path = "";
        for (Object each : ListFilters.items(parts, given)) {
            String part = Values.print(each, given.offset());
            path =
                    part.startsWith("/") || path.isEmpty()
                            ? part
                            : path + (path.endsWith("/") ? "" : "/") + part;
        }
        return path;
    }

    private static String query(Map<?, ?> fields, Given given) {
        return fields.entrySet().stream()
                .map(field ->
                        encoded(Values.print(field.getKey(), given.offset()), "")
                                + "="
                                + encoded(Values.print(field.getValue(), given.offset()), ""))
                .collect(Collectors.joining("&"))
                .replace("%20", "+");
    }

    /// @param kept characters that stay beside those that RFC 3986 calls unreserved
    private static String encoded(String text, String kept) {
        var out = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            boolean plain =
                    b > 0 && (Character.isLetterOrDigit(b) || ("_.-~" + kept).indexOf(b) >= 0);
            out.append(plain ? Character.toString(b) : String.format("%%%02X", b));
        }
        return out.toString();
    }
}

package belt.operations.access.api;

import belt.client.JsonObject;
import belt.client.ServiceField;
import belt.core.ShellWords;
import belt.core.json.Json;
import belt.model.NodeSpec;
import belt.model.ServiceSpec;
import belt.operations.workspace.state.SecretWords;
import belt.spec.SpecChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What an update would change in the spec of a service or a node, in the API's names: `- Availability: active`,
/// `+ Availability: drain`.
public final class SpecDiff {
    /// Lists in which order and repetition count.
    private static final List<String[]> ORDERED =
            List.of(
                    ServiceField.container("Command"),
                    ServiceField.container("Args"),
                    ServiceField.PREFERENCES.path(),
                    ServiceField.container("Hosts"),
                    ServiceField.container("Healthcheck", "Test"),
                    ServiceField.container("DNSConfig", "Nameservers"),
                    ServiceField.container("DNSConfig", "Search"));

    private SpecDiff() {}

    /// The removed and the added lines; each element of a list has its own. Empty if nothing changes.
    public static List<String> lines(JsonObject before, JsonObject after) {
        List<String> old = flat(before);
        List<String> now = flat(after);
        var lines = new ArrayList<String>();
        old.stream()
                .filter(line -> !now.contains(line))
                .forEach(line -> lines.add("  - " + shown(line)));
        now.stream()
                .filter(line -> !old.contains(line))
                .forEach(line -> lines.add("  + " + shown(line)));
        for (String[] path : ORDERED) {
            if (before.find(path) instanceof List<?> was
                    && after.find(path) instanceof List<?> is
                    && !texts(was).equals(texts(is))
                    && Set.copyOf(texts(was))
                            .equals(Set.copyOf(texts(is)))) { // no line above tells of it
                lines.add("  - " + whole(path, was));
                lines.add("  + " + whole(path, is));
            }
        }
        return lines;
    }

    private static String whole(String[] path, List<?> list) {
        return String.join(".", path)
                + ": "
                + ShellWords.join(texts(list).stream().map(SecretWords::redacted).toList());
    }

    private static List<String> texts(List<?> list) {
        return list.stream()
                .map(each -> each instanceof Map ? Json.compact(each) : String.valueOf(each))
                .toList();
    }

    private static List<String> flat(JsonObject spec) {
        var lines = new ArrayList<String>();
        flatten("", spec.members(), lines);
        return lines;
    }

    private static void flatten(String path, @Nullable Object value, List<String> lines) {
        switch (value) {
            case null -> {}
            case Map<?, ?> map ->
                    map.forEach((name, each) ->
                            flatten(path.isEmpty() ? "" + name : path + "." + name, each, lines));
            case List<?> list -> texts(list).forEach(each -> lines.add(path + ": " + each));
            default -> lines.add(path + ": " + value);
        }
    }

    /// Secrets are hidden after the comparison: another password is a difference.
    private static String shown(String line) {
        int value = line.indexOf(": ") + 2;
        return line.substring(0, value) + SecretWords.redacted(line.substring(value));
    }

    public static List<String> lines(ServiceSpec before, ServiceSpec after) {
        return lines(SpecChanges.between(before, after));
    }

    public static List<String> lines(NodeSpec before, NodeSpec after) {
        return lines(SpecChanges.between(before, after));
    }

    /// The removed and the added lines; empty if nothing changes.
    public static List<String> lines(SpecChanges changes) {
        return Stream.concat(
                        changes.removed().stream().map(each -> "  - " + text(each)),
                        changes.added().stream().map(each -> "  + " + text(each)))
                .toList();
    }

    /// Secrets are hidden only after the comparison, because a changed password is a difference.
    private static String text(SpecChanges.Setting setting) {
        List<String> words = SecretWords.redacted(setting.words());
        return setting.label()
                + ": "
                + (words.size() == 1 ? words.getFirst() : ShellWords.join(words));
    }
}

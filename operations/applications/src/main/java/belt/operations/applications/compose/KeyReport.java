package belt.operations.applications.compose;

import belt.core.BeltException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects the keys that cannot be honoured, so that the operator sees all of them at once.
final class KeyReport {
    private static final int MAX_NAMES = 3;

    /// @param owner a service's name, or `networks.NAME`
    private record Use(String place, String owner) {}

    /// The uses of a key, by the text that follows their owner. Equal findings become one message.
    private final Map<String, List<Use>> notes = new LinkedHashMap<>();

    private final Map<String, List<Use>> rejections = new LinkedHashMap<>();

    /// A key without which the application still works.
    void ignore(String place, String owner, String key, String reason) {
        add(notes, key + " is ignored: " + reason, new Use(place, owner));
    }

    /// A key that is honoured with a difference.
    void note(String place, String owner, String key, String difference) {
        add(notes, key + ": " + difference, new Use(place, owner));
    }

    /// A key without which the application would break or be less safe.
    void reject(String place, String owner, String key, String reason) {
        add(rejections, key + " is not supported: " + reason, new Use(place, owner));
    }

    private static void add(Map<String, List<Use>> findings, String text, Use use) {
        findings.computeIfAbsent(text, _ -> new ArrayList<>()).add(use);
    }

    private static String message(Map.Entry<String, List<Use>> finding) {
        Use first = finding.getValue().getFirst();
        String message = first.place() + ": " + first.owner() + "." + finding.getKey();
        List<String> others =
                finding.getValue().stream().map(Use::owner).distinct().skip(1).toList();
        return others.isEmpty()
                ? message
                : message
                        + " (also in "
                        + (others.size() > MAX_NAMES
                                ? others.size() + " others"
                                : String.join(", ", others))
                        + ")";
    }

    /// @return the notices
    /// @throws BeltException.InvalidInput with all errors and notices, if there is an error
    List<String> finish() {
        List<String> notices = notes.entrySet().stream().map(KeyReport::message).toList();
        List<String> errors = rejections.entrySet().stream().map(KeyReport::message).toList();
        if (errors.isEmpty()) {
            return notices;
        }
        var problem = new BeltException.InvalidInput(ComposeProblem.UNSUPPORTED, errors.getFirst());
        String others =
                Stream.concat(errors.stream().skip(1), notices.stream())
                        .collect(Collectors.joining("\n"));
        throw others.isEmpty() ? problem : problem.withDetail(others);
    }
}

package belt.operations.applications.compose;

import belt.core.BeltException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects the keys that cannot be honoured, so that the operator sees all of them at once.
final class KeyReport {
    private final List<String> notices = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();

    /// A key without which the application still works.
    void ignore(String place, String key, String reason) {
        notices.add(place + ": " + key + " is ignored: " + reason);
    }

    /// A key that is honoured with a difference.
    void note(String place, String key, String difference) {
        notices.add(place + ": " + key + ": " + difference);
    }

    /// A key without which the application would break or be less safe.
    void reject(String place, String key, String reason) {
        errors.add(place + ": " + key + " is not supported: " + reason);
    }

    /// @return the notices
    /// @throws BeltException.InvalidInput with all errors and notices, if there is an error
    List<String> finish() {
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

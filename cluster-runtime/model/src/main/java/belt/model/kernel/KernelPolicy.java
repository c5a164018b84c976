package belt.model.kernel;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The kernel limits that an admin wants on all nodes.
///
/// @param automatic whether the profile grows with the numbers of nodes and tasks; if not, each node keeps the one that it has
/// @param nodes the profile is at least that for this many nodes; 0 for no floor
/// @param minimums the lowest values of single settings, by sysctl key
public record KernelPolicy(boolean automatic, int nodes, Map<String, Long> minimums) {
    public static final KernelPolicy DEFAULT = new KernelPolicy(true, 0, Map.of());

    /// With the length of a key, this bounds a relayed query.
    private static final int MAX_MINIMUMS = 40;

    private static final Pattern KEY = Pattern.compile("(?=.{1,80}$)[a-z]\\w*(\\.[\\w-]+)+");

    public KernelPolicy {
        minimums = Collections.unmodifiableMap(new TreeMap<>(minimums));
    }

    /// @throws IllegalArgumentException if the text is not a sysctl key
    public static String parseKey(String text) {
        if (!KEY.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a sysctl key, such as vm.max_map_count");
        }
        return text;
    }

    /// @throws IllegalArgumentException if the text is not a single number
    public static long parseMinimum(String text) {
        if (!text.matches("\\d{1,18}")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a whole number of at most 18 digits");
        }
        return Long.parseLong(text);
    }

    /// Why this policy is invalid; empty if it is valid.
    public Optional<String> findFault() {
        if (nodes < 0) {
            return Optional.of("the number of nodes is " + nodes + ", but must not be negative");
        }
        if (minimums.size() > MAX_MINIMUMS) {
            return Optional.of(
                    "there are " + minimums.size() + " minimums, but the limit is " + MAX_MINIMUMS);
        }
        try {
            minimums.forEach((key, value) -> {
                parseKey(key);
                parseMinimum(value.toString());
            });
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}

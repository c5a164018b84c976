package belt.operations.access.mirror;

import belt.operations.workspace.cluster.RetiredKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A folder's entries with the changes of others.
///
/// @param entries what the folder is to hold
/// @param displaced the keys of this folder's machines whose name another machine has in the cluster
record Merge(Map<String, String> entries, List<String> displaced) {
    /// @param own the folder's entries
    /// @param theirs the mirror's, at least of those keys that may have changed
    /// @param fetched whether `theirs` speaks for a key; the others are as agreed
    static Merge of(
            Agreed agreed,
            Map<String, String> own,
            Map<String, String> theirs,
            Predicate<String> fetched) {
        var merged = new LinkedHashMap<>(own);
        var keys = new TreeSet<>(own.keySet());
        keys.addAll(theirs.keySet());
        keys.removeIf(fetched.negate());
        RetiredKeys retired = RetiredKeys.parse(own.getOrDefault(RetiredKeys.FILE, ""));
        for (String key : keys) {
            String value = choose(agreed, key, own.get(key), theirs.get(key));
            if (value == null
                    || !own.containsKey(key)
                            && Entries.CLUSTER_KEYS.contains(key)
                            && retired.contains(value)) {
                merged.remove(key);
            } else {
                merged.put(key, value);
            }
        }
        Predicate<String> inCluster =
                key ->
                        fetched.test(key)
                                ? theirs.containsKey(key)
                                : agreed.digests().containsKey(key);
        List<String> machines =
                merged.keySet().stream()
                        .filter(key -> Entries.fileOf(key).equals(Entries.MACHINES))
                        .toList();
        Set<String> taken =
                machines.stream()
                        .filter(inCluster)
                        .map(Entries::subjectOf)
                        .collect(Collectors.toSet());
        List<String> displaced =
                machines.stream()
                        .filter(key ->
                                !inCluster.test(key) && taken.contains(Entries.subjectOf(key)))
                        .toList();
        displaced.forEach(merged::remove);
        return new Merge(merged, displaced);
    }

    private static @Nullable String choose(
            Agreed agreed, String key, @Nullable String own, @Nullable String theirs) {
        if (key.equals(RetiredKeys.FILE) && own != null && theirs != null) {
            return RetiredKeys.parse(own + "\n" + theirs).text();
        }
        if (Entries.CLUSTER_KEYS.contains(key)) {
            return own == null ? theirs : own;
        }
        if (agreed.expects(key, Entries.digest(theirs))) {
            return own;
        }
        if (agreed.digest(key).equals(Entries.digest(own))) {
            return theirs;
        }
        // both have changed it. A machine that was removed, or an operation that has ended, does
        // not come back
        String file = Entries.fileOf(key);
        if (own == null || theirs == null) {
            return file.equals(Entries.MACHINES) || file.equals(Entries.JOURNAL)
                    ? null
                    : own == null ? theirs : own;
        }
        return file.equals(Entries.JOURNAL) && own.startsWith(theirs) ? own : theirs;
    }
}

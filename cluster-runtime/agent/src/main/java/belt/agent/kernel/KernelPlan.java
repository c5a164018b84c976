package belt.agent.kernel;

import java.math.BigInteger;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Decides the values of a machine's kernel. A value is only lowered if belt has set it and no longer needs it.
///
/// @param previous belt's file as it is
/// @param next what the cluster asks for now; its values are unused
/// @param originals the values from before belt's first change
/// @param configured what the owner's and the system's files set at boot
record KernelPlan(
        DropIn previous,
        DropIn next,
        Map<String, BigInteger> originals,
        Map<String, BigInteger> configured) {
    /// The settings that are wanted, and those that belt may have to restore.
    SortedSet<String> keys() {
        var keys = new TreeSet<>(next.wanted().keySet());
        keys.addAll(originals.keySet());
        return keys;
    }

    /// The value that each of the present settings should get.
    Map<String, BigInteger> targets(Map<String, BigInteger> present) {
        Map<String, BigInteger> earlier = previous.wanted();
        Map<String, BigInteger> wanted = next.wanted();
        var targets = new TreeMap<String, BigInteger>();
        present.forEach((key, now) -> {
            BigInteger value = now;
            if (now.equals(previous.values().get(key))) {
                boolean sameRounding =
                        now.equals(previous.rounded().get(key))
                                && Objects.equals(earlier.get(key), wanted.get(key));
                if (previous.accountsFor(key, now) && !sameRounding) {
                    value = originals.getOrDefault(key, now).min(now);
                }
                // At boot, belt's file has overridden those that sort before it.
                value = value.max(configured.getOrDefault(key, value));
            }
            targets.put(key, value.max(wanted.getOrDefault(key, value)));
        });
        return targets;
    }

    /// The file that gives a kernel these values again at boot, without overriding a sufficient value of the owner's.
    ///
    /// @param rounded what the kernel has made of minimums, now or earlier
    /// @param changeable whether the machine may set a key
    DropIn dropIn(
            Map<String, BigInteger> reached,
            Map<String, BigInteger> rounded,
            Predicate<String> changeable) {
        var values = new TreeMap<String, BigInteger>();
        next.wanted()
                .forEach((key, minimum) -> {
                    // A setting is absent until its module is loaded.
                    BigInteger value = reached.getOrDefault(key, previous.values().get(key));
                    BigInteger owners = configured.get(key);
                    if (value != null
                            && changeable.test(key)
                            && (owners == null || owners.compareTo(minimum) < 0)
                            && (value.compareTo(minimum) >= 0
                                    || previous.values().containsKey(key))) {
                        values.put(key, value);
                    }
                });
        var current = new TreeMap<>(rounded);
        current.entrySet().retainAll(values.entrySet());
        return new DropIn(next.neighbours(), next.minimums(), values, current);
    }

    /// What the uninstallation has to restore. An original value is dropped once belt has restored it, or the owner has set a higher one
    /// than belt's. It is raised to what the owner has configured since.
    ///
    /// @param file belt's file after the changes
    Map<String, BigInteger> toRestore(
            Map<String, BigInteger> recorded, Map<String, BigInteger> reached, DropIn file) {
        var kept = new TreeMap<String, BigInteger>();
        recorded.forEach((key, original) -> {
            if (file.accountsFor(key, reached.getOrDefault(key, BigInteger.ZERO))) {
                kept.put(key, original.max(configured.getOrDefault(key, original)));
            }
        });
        return kept;
    }
}

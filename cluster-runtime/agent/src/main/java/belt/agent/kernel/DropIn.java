package belt.agent.kernel;

import belt.core.kernel.KernelProfile;
import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The content of belt's file in `/etc/sysctl.d`. Its comments record what the cluster asked for, so beltd can follow that without a leader.
///
/// @param neighbours the size of the profile; 0 for none
/// @param minimums the policy's single values
/// @param values what the system sets at boot
/// @param rounded the values that exceed their minimum only because the kernel has rounded it up
record DropIn(
        long neighbours,
        Map<String, BigInteger> minimums,
        Map<String, BigInteger> values,
        Map<String, BigInteger> rounded) {
    static final DropIn EMPTY = new DropIn(0, Map.of(), Map.of(), Map.of());

    private static final Pattern SIZE = Pattern.compile("^#.* for up to (\\d{1,9}) neighbours");
    private static final String MINIMUM = "# minimum: ";
    private static final String ROUNDED = "# rounded: ";

    static DropIn parse(String text) {
        Matcher size = SIZE.matcher(text);
        return new DropIn(
                size.find() ? 2 * Long.parseLong(size.group(1)) : 0,
                parseComments(text, MINIMUM),
                SysctlText.parse(text.lines().toList()),
                parseComments(text, ROUNDED));
    }

    private static Map<String, BigInteger> parseComments(String text, String prefix) {
        return SysctlText.parse(
                text.lines()
                        .filter(line -> line.startsWith(prefix))
                        .map(line -> line.substring(prefix.length()))
                        .toList());
    }

    String text() {
        return "# Written by belt"
                + (neighbours == 0 ? "" : " for " + new KernelProfile(neighbours).describe())
                + "; changes are overwritten.\n"
                + SysctlText.format(minimums, MINIMUM + "%s = %s")
                + SysctlText.format(rounded, ROUNDED + "%s = %s")
                + SysctlText.format(values, "%s = %s");
    }

    /// Whether a value is no higher than what belt has set. The file also repeats higher values, which are the owner's.
    boolean accountsFor(String key, BigInteger value) {
        BigInteger minimum = wanted().get(key);
        return minimum != null && (value.compareTo(minimum) <= 0 || value.equals(rounded.get(key)));
    }

    /// The lowest values by the profile and the minimums together.
    Map<String, BigInteger> wanted() {
        var all = new TreeMap<>(minimums);
        if (neighbours > 0) {
            new KernelProfile(neighbours)
                    .minimums()
                    .forEach((key, value) ->
                            all.merge(key, BigInteger.valueOf(value), BigInteger::max));
        }
        return all;
    }
}

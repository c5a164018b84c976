package belt.agent.kernel;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The `key = value` lines of sysctl.d(5).
final class SysctlText {
    private static final Pattern LINE = Pattern.compile("\\s*-?(\\w[\\w./-]*)\\s*=(.*)");
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,40}");

    private SysctlText() {}

    /// Some settings are unsigned 64-bit numbers.
    static Optional<BigInteger> findNumber(String text) {
        return NUMBER.matcher(text).matches()
                ? Optional.of(new BigInteger(text))
                : Optional.empty();
    }

    /// The numeric values. The last line of a key counts.
    static SortedMap<String, BigInteger> parse(List<String> lines) {
        var values = new TreeMap<String, BigInteger>();
        for (String text : lines) {
            Matcher line = LINE.matcher(text);
            if (line.matches()) {
                findNumber(line.group(2).strip())
                        .ifPresent(value -> values.put(line.group(1).replace('/', '.'), value));
            }
        }
        return values;
    }

    /// @param line a format for a key and its value
    static String format(Map<String, BigInteger> values, String line) {
        var text = new StringBuilder();
        new TreeMap<>(values)
                .forEach((key, value) ->
                        text.append(line.formatted(key, value.toString())).append('\n'));
        return text.toString();
    }
}

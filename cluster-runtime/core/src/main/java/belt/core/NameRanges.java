package belt.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeSet;

/// Writes many names as one short pattern: `w1, w2, w3, w7, db` → `db,w[1:3,7]`. The reverse of {@link NodePattern}.
public final class NameRanges {
    /// The most digits that a {@link NodePattern} reads as a number.
    private static final int MAX_DIGITS = 18;

    /// Output lists up to this many names individually.
    public static final int MAX_LISTED = 20;

    private static final int MAX_LENGTH = 100;
    private static final int EXAMPLES = 6;

    private NameRanges() {}

    /// The pattern for a message, which ends with a count if scattered names make it long: `w[3,10,17] and 57 more`. Commands,
    /// plans, confirmations and results need the complete {@link #of}.
    public static String abbreviate(Collection<String> names) {
        String pattern = of(names);
        if (pattern.length() <= MAX_LENGTH) {
            return pattern;
        }
        List<String> sorted = names.stream().distinct().sorted(NaturalOrder.INSTANCE).toList();
        return sorted.size() <= EXAMPLES
                ? pattern
                : of(sorted.subList(0, EXAMPLES)) + " and " + (sorted.size() - EXAMPLES) + " more";
    }

    /// The names separated by commas, or their abbreviated pattern and count if there are many.
    public static String summarize(Collection<String> names) {
        return names.size() > MAX_LISTED && of(names).length() > MAX_LENGTH
                ? abbreviate(names)
                : list(names);
    }

    /// Like {@link #summarize}, but omits no name.
    public static String list(Collection<String> names) {
        return names.size() > MAX_LISTED
                ? of(names) + " (" + names.size() + ")"
                : String.join(", ", names);
    }

    /// The pattern that stands for exactly these names, in natural order. Only the last number of a name becomes a range.
    public static String of(Collection<String> names) {
        var sorted = new TreeSet<>(NaturalOrder.INSTANCE);
        sorted.addAll(names);
        var series = new LinkedHashMap<Frame, List<Run>>();
        for (String name : sorted) {
            int end = endOfNumber(name);
            int start = startOfNumber(name, end);
            if (start == end || end - start > MAX_DIGITS) {
                series.put(new Frame(name, ""), List.of());
                continue;
            }
            var frame = new Frame(name.substring(0, start), name.substring(end));
            add(series.computeIfAbsent(frame, _ -> new ArrayList<>()), name.substring(start, end));
        }
        var parts = new ArrayList<String>();
        series.forEach((frame, runs) -> parts.add(text(frame, runs)));
        return String.join(",", parts);
    }

    private static void add(List<Run> runs, String digits) {
        if (!runs.isEmpty() && runs.getLast().precedes(digits)) {
            runs.add(runs.removeLast().upTo(digits));
        } else {
            runs.add(new Run(digits, digits));
        }
    }

    private static String text(Frame frame, List<Run> runs) {
        if (runs.isEmpty()) {
            return frame.before();
        }
        boolean one = runs.size() == 1 && runs.getFirst().isOne();
        String numbers = String.join(",", runs.stream().map(Run::text).toList());
        return frame.before() + (one ? numbers : "[" + numbers + "]") + frame.behind();
    }

    private static int endOfNumber(String name) {
        int end = name.length();
        while (end > 0 && !isDigit(name.charAt(end - 1))) {
            end--;
        }
        return end;
    }

    private static int startOfNumber(String name, int end) {
        int start = end;
        while (start > 0 && isDigit(name.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    /// The text around the number.
    private record Frame(String before, String behind) {}

    /// Consecutive numbers as they are written.
    private record Run(String first, String last) {
        boolean isOne() {
            return first.equals(last);
        }

        /// Whether a range that continues to this number makes exactly these digits. Zeros in front set its width.
        boolean precedes(String digits) {
            int width = first.startsWith("0") && first.length() > 1 ? first.length() : 0;
            String next = Long.toString(Long.parseLong(last) + 1);
            return digits.equals("0".repeat(Math.max(0, width - next.length())) + next);
        }

        Run upTo(String digits) {
            return new Run(first, digits);
        }

        String text() {
            return isOne() ? first : first + ":" + last;
        }
    }
}

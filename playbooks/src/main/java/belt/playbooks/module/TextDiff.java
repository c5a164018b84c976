package belt.playbooks.module;

import java.util.ArrayList;
import java.util.List;

/// The difference of two texts in the unified form, as `diff -u` prints it.
public record TextDiff(String path, String before, String after) {
    private static final int CONTEXT = 3;

    /// Texts with more lines than this are shown as replaced as a whole.
    private static final int MAX_LENGTH = 4000;

    /// A line with its sign, and how many lines of both texts stand before it.
    private record Line(char sign, String text, int old, int now) {}

    public List<String> lines() {
        List<Line> all = compare(before.lines().toList(), after.lines().toList());
        var shown = new ArrayList<String>();
        shown.add("--- " + path);
        shown.add("+++ " + path);
        int from = 0;
        while (from < all.size()) {
            int first = nextChange(all, from);
            if (first == all.size()) {
                break;
            }
            int start = Math.max(from, first - CONTEXT);
            int end = first;
            while (end < all.size() && nextChange(all, end) <= end + 2 * CONTEXT) {
                int next = nextChange(all, end);
                if (next == all.size()) {
                    break;
                }
                end = next + 1;
            }
            int stop = Math.min(all.size(), end + CONTEXT);
            hunk(all.subList(start, stop), shown);
            from = stop;
        }
        return shown.size() == 2 ? List.of() : shown;
    }

    private static int nextChange(List<Line> lines, int from) {
        int at = from;
        while (at < lines.size() && lines.get(at).sign() == ' ') {
            at++;
        }
        return at;
    }

    private static void hunk(List<Line> lines, List<String> shown) {
        long old = lines.stream().filter(line -> line.sign() != '+').count();
        long now = lines.stream().filter(line -> line.sign() != '-').count();
        Line first = lines.getFirst();
        shown.add("@@ -" + range(first.old(), old) + " +" + range(first.now(), now) + " @@");
        lines.forEach(line -> shown.add(line.sign() + line.text()));
    }

    private static String range(int before, long count) {
        return (count == 0 ? before : before + 1) + (count == 1 ? "" : "," + count);
    }

    /// By the longest common subsequence.
    private static List<Line> compare(List<String> old, List<String> now) {
        boolean small = old.size() <= MAX_LENGTH && now.size() <= MAX_LENGTH;
        int[][] common = small ? common(old, now) : new int[0][];
        var lines = new ArrayList<Line>();
        int i = 0;
        int j = 0;
        while (i < old.size() || j < now.size()) {
            if (small && i < old.size() && j < now.size() && old.get(i).equals(now.get(j))) {
                lines.add(new Line(' ', old.get(i), i, j));
                i++;
                j++;
            } else if (i < old.size()
                    && (j == now.size() || !small || common[i + 1][j] >= common[i][j + 1])) {
                lines.add(new Line('-', old.get(i), i, j));
                i++;
            } else {
                lines.add(new Line('+', now.get(j), i, j));
                j++;
            }
        }
        return lines;
    }

    private static int[][] common(List<String> old, List<String> now) {
        int[][] common = new int[old.size() + 1][now.size() + 1];
        for (int i = old.size() - 1; i >= 0; i--) {
            for (int j = now.size() - 1; j >= 0; j--) {
                common[i][j] =
                        old.get(i).equals(now.get(j))
                                ? common[i + 1][j + 1] + 1
                                : Math.max(common[i + 1][j], common[i][j + 1]);
            }
        }
        return common;
    }
}

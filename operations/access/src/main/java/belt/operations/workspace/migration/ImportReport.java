package belt.operations.workspace.migration;

import java.util.ArrayList;
import java.util.List;

/// What was taken over and what not.
public final class ImportReport {
    /// What became of one thing.
    public enum Fate {
        TAKEN("taken over"),
        KNOWN("known already"),
        LEFT("left out");

        private final String words;

        Fate(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }

    /// @param what `machine`, `cluster`, `credential`, …
    /// @param note where it is now, or why it was left out
    public record Line(String what, String name, Fate fate, String note) {}

    private final List<Line> lines = new ArrayList<>();
    private boolean failed;

    public void taken(String what, String name, String note) {
        lines.add(new Line(what, name, Fate.TAKEN, note));
    }

    public void known(String what, String name, String note) {
        lines.add(new Line(what, name, Fate.KNOWN, note));
    }

    /// Left out on purpose: nothing is wrong with it.
    public void left(String what, String name, String note) {
        lines.add(new Line(what, name, Fate.LEFT, note));
    }

    /// Left out because it could not be read or would clash.
    public void failed(String what, String name, String why) {
        failed = true;
        left(what, name, why);
    }

    /// How many things of this kind were taken over.
    public long count(String what) {
        return lines.stream()
                .filter(line -> line.what().equals(what) && line.fate() == Fate.TAKEN)
                .count();
    }

    /// In the order in which the things were met.
    public List<Line> lines() {
        return List.copyOf(lines);
    }

    /// Whether something could not be taken over.
    public boolean incomplete() {
        return failed;
    }
}

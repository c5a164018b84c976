package belt.playbooks.module;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.patch.DeltaType;
import com.github.difflib.patch.Patch;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

/// The difference of two texts in the unified form, as `diff -u` prints it.
public record TextDiff(String path, String before, String after) {
    private static final int CONTEXT = 3;

    /// The comparison takes time in the square of the number of added and removed lines.
    private static final int MAX_EDITS = 8000;

    private static final class EditLimit implements DiffAlgorithmListener {
        @Override
        public void diffStart() {}

        @Override
        public void diffStep(int edits, int most) {
            if (edits > MAX_EDITS) {
                throw new CancellationException();
            }
        }

        @Override
        public void diffEnd() {}
    }

    public List<String> lines() {
        List<String> old = split(before);
        Patch<String> patch = compare(old, split(after));
        List<String> unified =
                UnifiedDiffUtils.generateUnifiedDiff(path, path, old, patch, CONTEXT);
        return unified.stream().flatMap(String::lines).toList();
    }

    /// A text with too many edits is shown as replaced as a whole.
    private static Patch<String> compare(List<String> old, List<String> now) {
        try {
            return DiffUtils.diff(old, now, new EditLimit());
        } catch (CancellationException _) {
            return Patch.generate(
                    old, now, List.of(new Change(DeltaType.CHANGE, 0, old.size(), 0, now.size())));
        }
    }

    /// A line includes its ending, made visible where it is not the usual one.
    private static List<String> split(String text) {
        return Stream.of(text.split("(?<=\n)"))
                .filter(line -> !line.isEmpty())
                .map(line -> line.replace("\r", "^M"))
                .map(line -> line.endsWith("\n") ? line : line + "\n\\ No newline at end of file")
                .toList();
    }
}

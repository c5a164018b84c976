package belt.playbooks.module.file;

import belt.playbooks.python.PythonRegex;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The result of `blockinfile` on a text, by Ansible's rules: lines between two markers, which are replaced as a whole.
///
/// @param begin the line before the block
/// @param end the line after it
/// @param block its lines; empty to remove block and markers
/// @param after behind the last line that matches, or `EOF`, where there are no markers yet
/// @param before before the last line that matches, or `BOF`
record BlockEdit(
        String begin, String end, String block, Optional<String> after, Optional<String> before) {
    String apply(String text) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        int first = lines.lastIndexOf(begin);
        int last = lines.lastIndexOf(end);
        int at;
        if (first < 0 || last < 0) {
            at = place(lines);
        } else {
            at = Math.min(first, last);
            lines.subList(at, Math.max(first, last) + 1).clear();
        }
        if (!block.isEmpty()) {
            var added = new ArrayList<String>();
            added.add(begin);
            added.addAll(block.lines().toList());
            added.add(end);
            lines.addAll(at, added);
        }
        boolean same = lines.equals(text.lines().toList());
        return same ? text : lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }

    private int place(List<String> lines) {
        Optional<String> pattern =
                after.filter(p -> !p.equals("EOF")).or(() -> before.filter(p -> !p.equals("BOF")));
        if (pattern.isPresent()) {
            Pattern line = PythonRegex.compile(pattern.get());
            for (int i = lines.size() - 1; i >= 0; i--) {
                if (line.matcher(lines.get(i)).find()) {
                    return after.isPresent() ? i + 1 : i;
                }
            }
            return lines.size();
        }
        return before.isPresent() ? 0 : lines.size();
    }
}

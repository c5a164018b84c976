package belt.playbooks.module.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// One option in a file with sections, as Ansible's module `ini_file` sets and removes it.
///
/// @param section empty for what stands before the first one
/// @param option empty for the whole section
/// @param assign what stands between the option and its value
record IniEdit(String section, Optional<String> option, String assign) {
    private static final Pattern IDLE = Pattern.compile("[ \t]*([#;].*)?");

    /// @param value empty for an option without one
    String present(String text, Optional<String> value) {
        var lines = new ArrayList<>(text.isEmpty() ? List.of("") : text.lines().toList());
        int from = start(lines);
        if (from < 0) {
            lines.add("[" + section + "]");
            from = lines.size();
        }
        if (option.isEmpty()) {
            return joined(lines);
        }
        String wanted = option.get() + value.map(v -> assign + v).orElse("");
        Pattern line = line("[#;]?");
        List<Integer> found =
                IntStream.range(from, end(lines, from))
                        .filter(i -> line.matcher(lines.get(i)).matches())
                        .boxed()
                        .toList();
        if (found.isEmpty()) {
            int at = end(lines, from);
            while (at > from && IDLE.matcher(lines.get(at - 1)).matches()) {
                at--;
            }
            lines.add(at, wanted);
            return joined(lines);
        }
        int kept =
                found.stream()
                        .filter(i -> value.equals(value(line.matcher(lines.get(i)))))
                        .findFirst()
                        .orElse(found.getFirst());
        lines.set(kept, wanted);
        found.reversed().stream().filter(i -> i != kept).forEach(i -> lines.remove((int) i));
        return joined(lines);
    }

    private static Optional<String> value(Matcher line) {
        return line.matches() ? Optional.ofNullable(line.group("value")) : Optional.empty();
    }

    String absent(String text) {
        var lines = new ArrayList<>(text.lines().toList());
        int from = start(lines);
        if (from < 0) {
            return text;
        }
        List<String> part = lines.subList(from, end(lines, from));
        if (option.isPresent()) {
            Pattern line = line("");
            if (!part.removeIf(each -> line.matcher(each).matches())) {
                return text;
            }
        } else {
            part.clear();
            if (from > 0) {
                lines.remove(from - 1);
            }
        }
        return joined(lines);
    }

    /// The line behind the section's name; negative if there is none.
    private int start(List<String> lines) {
        return section.isEmpty()
                ? 0
                : IntStream.range(0, lines.size())
                                .filter(i -> lines.get(i).startsWith("[" + section + "]"))
                                .findFirst()
                                .orElse(-2)
                        + 1;
    }

    private static int end(List<String> lines, int from) {
        return IntStream.range(from, lines.size())
                .filter(i -> lines.get(i).startsWith("["))
                .findFirst()
                .orElse(lines.size());
    }

    private Pattern line(String comment) {
        return Pattern.compile(
                comment
                        + "[ \t]*"
                        + Pattern.quote(option.orElse(""))
                        + "[ \t]*(=[ \t]*(?<value>.*?)[ \t]*)?");
    }

    private static String joined(List<String> lines) {
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }
}

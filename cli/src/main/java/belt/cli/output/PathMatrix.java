package belt.cli.output;

import belt.operations.diagnosis.doctor.Diagnosis;
import belt.operations.diagnosis.doctor.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Which nodes reach which.
public record PathMatrix(Diagnosis diagnosis) {
    /// A larger matrix has only the nodes with broken paths.
    private static final int WIDE = 30;

    private record Pair(String from, String to) {}

    /// A line for each sender, a column for each receiver: `.` for all packets, `%` for a share, `!` for small ones only, `e` for all but
    /// encrypted ones, `X` for none.
    public List<String> lines() {
        List<String> nodes = shown();
        if (nodes.size() < 2) {
            return List.of();
        }
        var states = new HashMap<Pair, Path.State>();
        diagnosis
                .paths()
                .forEach(path ->
                        states.put(new Pair(path.from().name(), path.to().name()), path.state()));
        int digits = Integer.toString(nodes.size()).length();
        int width = nodes.stream().mapToInt(String::length).max().orElse(0);
        String cell = "%" + (digits + 1) + "s";
        String start = "%" + digits + "s %-" + Math.max(width, "from \\ to".length()) + "s ";
        var lines = new ArrayList<String>();
        var head = new StringBuilder(start.formatted("", "from \\ to"));
        for (int column = 1; column <= nodes.size(); column++) {
            head.append(cell.formatted(column));
        }
        lines.add(head.toString());
        for (int row = 0; row < nodes.size(); row++) {
            var line = new StringBuilder(start.formatted(row + 1, nodes.get(row)));
            for (String to : nodes) {
                line.append(cell.formatted(sign(states.get(new Pair(nodes.get(row), to)))));
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }

    private List<String> shown() {
        if (diagnosis.nodes().size() <= WIDE) {
            return diagnosis.nodes();
        }
        var broken = new HashSet<String>();
        diagnosis.paths().stream()
                .filter(path -> path.state() != Path.State.OPEN)
                .forEach(path -> {
                    broken.add(path.from().name());
                    broken.add(path.to().name());
                });
        return diagnosis.nodes().stream().filter(broken::contains).limit(WIDE).toList();
    }

    /// @param state null for nodes that did not probe each other
    private static String sign(Path.@Nullable State state) {
        return switch (state) {
            case null -> " ";
            case OPEN -> ".";
            case LOSSY -> "%";
            case SMALL_ONLY -> "!";
            case UNENCRYPTED_ONLY -> "e";
            case CLOSED -> "X";
        };
    }
}

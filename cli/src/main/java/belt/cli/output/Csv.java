package belt.cli.output;

import belt.cli.term.VisibleText;
import belt.core.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Comma-separated values as RFC 4180 has them, with a header line.
final class Csv {
    private static final Pattern FORMULA = Pattern.compile("\\s*[-=+@]|[\\t\\r]");

    /// Numbers with a sign, and the dash of a cell without a value.
    private static final Pattern HARMLESS = Pattern.compile("-|[-+]\\d+(\\.\\d+)?([eE][-+]?\\d+)?");

    private Csv() {}

    /// The view's columns; the members of its data if it has none.
    static <T> List<String> lines(View<T> view, List<T> rows) {
        List<Column<T>> columns = view.columns(true);
        if (columns.isEmpty()) {
            return lines(rows.stream().map(view::data).toList());
        }
        var lines = new ArrayList<String>();
        lines.add(header(columns));
        rows.forEach(row -> lines.add(row(columns, row)));
        return lines;
    }

    /// A column for each member that any row has, nested ones by their path: `Spec.Name`. A list is one cell of JSON.
    static List<String> lines(List<? extends Map<String, ?>> data) {
        var rows = new ArrayList<Map<String, String>>();
        var paths = new LinkedHashSet<String>();
        for (Map<String, ?> each : data) {
            var cells = new LinkedHashMap<String, String>();
            flatten("", each, cells);
            paths.addAll(cells.keySet());
            rows.add(cells);
        }
        paths.remove("apiVersion");
        var lines = new ArrayList<String>();
        if (!paths.isEmpty()) {
            lines.add(join(paths));
        }
        for (Map<String, String> row : rows) {
            lines.add(join(paths.stream().map(path -> row.getOrDefault(path, "")).toList()));
        }
        return lines;
    }

    private static void flatten(String prefix, Map<?, ?> members, Map<String, String> cells) {
        members.forEach((name, value) -> {
            switch (value) {
                case null -> cells.put(prefix + name, "");
                case Map<?, ?> nested -> flatten(prefix + name + ".", nested, cells);
                default -> cells.put(prefix + name, Json.plain(value));
            }
        });
    }

    static <T> String header(List<Column<T>> columns) {
        return join(columns.stream().map(Column::header).toList());
    }

    static <T> String row(List<Column<T>> columns, T row) {
        return join(columns.stream().map(column -> column.text().apply(row)).toList());
    }

    private static String join(Collection<String> cells) {
        return String.join(",", cells.stream().map(Csv::inert).map(Csv::quote).toList());
    }

    /// Others have written labels and messages: neither a spreadsheet nor a terminal may run them.
    private static String inert(String cell) {
        boolean formula = FORMULA.matcher(cell).lookingAt() && !HARMLESS.matcher(cell).matches();
        return (formula ? "'" : "") + VisibleText.of(cell);
    }

    private static String quote(String cell) {
        boolean special = cell.chars().anyMatch(c -> ",\"\r\n".indexOf(c) >= 0);
        return special ? '"' + cell.replace("\"", "\"\"") + '"' : cell;
    }
}

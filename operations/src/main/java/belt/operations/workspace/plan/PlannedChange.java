package belt.operations.workspace.plan;

import java.util.List;
import java.util.stream.Stream;

/// What a command does to one thing.
///
/// @param kind of the thing: `machine`
/// @param name which one; empty where it is about no single one
/// @param detail what else there is to say
/// @param fields what exactly differs, a line each
/// @param kindWidth to which the kind is padded, where a plan has many kinds
public record PlannedChange(
        Action action,
        String kind,
        String name,
        String detail,
        List<String> fields,
        int kindWidth) {
    /// That of `firewall`.
    private static final int ALIGNED = 8;

    public PlannedChange {
        fields = List.copyOf(fields);
    }

    public enum Action {
        CREATE("+", "create"),
        REMOVE("-", "remove"),
        UPDATE("~", "change"),
        /// Made, and removed again before the command ends.
        TRY("±", "change"),
        KEEP("=", "keep");

        private final String sign;
        private final String word;

        Action(String sign, String word) {
            this.sign = sign;
            this.word = word;
        }

        /// For programs.
        public String word() {
            return word;
        }
    }

    public static PlannedChange of(Action action, String kind, String name, String detail) {
        return new PlannedChange(action, kind, name, detail, List.of(), 0);
    }

    public static PlannedChange create(String kind, String name, String detail) {
        return of(Action.CREATE, kind, name, detail);
    }

    public static PlannedChange remove(String kind, String name, String detail) {
        return of(Action.REMOVE, kind, name, detail);
    }

    public static PlannedChange update(String kind, String name, String detail) {
        return of(Action.UPDATE, kind, name, detail);
    }

    public static PlannedChange keep(String kind, String name, String detail) {
        return of(Action.KEEP, kind, name, detail);
    }

    /// An update, unless no field differs.
    public static PlannedChange ofFields(String kind, String name, List<String> fields) {
        return of(fields.isEmpty() ? Action.KEEP : Action.UPDATE, kind, name, "").with(fields);
    }

    public PlannedChange with(List<String> differences) {
        return new PlannedChange(
                action,
                kind,
                name,
                detail,
                differences.stream().map(String::strip).toList(),
                kindWidth);
    }

    /// The same with its name in a column.
    public PlannedChange aligned() {
        return new PlannedChange(action, kind, name, detail, fields, ALIGNED);
    }

    public boolean changes() {
        return action != Action.KEEP;
    }

    /// `~ service web  replicas 2 → 4`.
    public String line() {
        String padded = kind + " ".repeat(Math.max(0, kindWidth - kind.length()));
        return action.sign
                + " "
                + padded
                + (name.isEmpty() ? "" : " " + name)
                + (detail.isEmpty() ? "" : "  " + detail.replace("\n", "\\n"));
    }

    /// Its line, and the fields below it.
    public List<String> lines() {
        return Stream.concat(Stream.of(line()), fields.stream().map(each -> "  " + each)).toList();
    }

    public static List<String> lines(List<PlannedChange> changes) {
        return changes.stream().flatMap(each -> each.lines().stream()).toList();
    }
}

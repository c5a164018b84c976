package belt.operations.workspace.plan;

import belt.core.Secret;
import java.util.List;
import java.util.stream.Stream;

/// What a command does to one thing. Saved plans compare its action, kind, name and inputs, and the data of its phrases. A detail that is
/// passed as a string is a value, so it must not contain wording.
///
/// @param kind of the thing: `machine`
/// @param name which one; empty where it is about no single one
/// @param detail what else there is to say
/// @param fields what exactly differs, a line each
/// @param inputs what else determines the change; never printed, and saved only as a digest
/// @param kindWidth to which the kind is padded, where a plan has many kinds
public record PlannedChange(
        Action action,
        String kind,
        String name,
        Phrase detail,
        List<Phrase> fields,
        List<Secret> inputs,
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
        /// Changes nothing, but holds up the following steps.
        WAIT("=", "keep"),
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

    public static PlannedChange of(Action action, String kind, String name, Phrase detail) {
        return new PlannedChange(action, kind, name, detail, List.of(), List.of(), 0);
    }

    public static PlannedChange create(String kind, String name, Phrase detail) {
        return of(Action.CREATE, kind, name, detail);
    }

    public static PlannedChange create(String kind, String name, String value) {
        return create(kind, name, Phrase.value(value));
    }

    public static PlannedChange remove(String kind, String name, Phrase detail) {
        return of(Action.REMOVE, kind, name, detail);
    }

    public static PlannedChange remove(String kind, String name, String value) {
        return remove(kind, name, Phrase.value(value));
    }

    public static PlannedChange update(String kind, String name, Phrase detail) {
        return of(Action.UPDATE, kind, name, detail);
    }

    public static PlannedChange update(String kind, String name, String value) {
        return update(kind, name, Phrase.value(value));
    }

    /// Saved plans ignore what is kept.
    public static PlannedChange keep(String kind, String name, String note) {
        return of(Action.KEEP, kind, name, Phrase.note(note));
    }

    /// An update, unless no field differs.
    public static PlannedChange ofFields(String kind, String name, List<Phrase> fields) {
        return of(fields.isEmpty() ? Action.KEEP : Action.UPDATE, kind, name, Phrase.NONE)
                .with(fields);
    }

    public PlannedChange with(List<Phrase> differences) {
        return new PlannedChange(action, kind, name, detail, differences, inputs, kindWidth);
    }

    public PlannedChange named(String other) {
        return new PlannedChange(action, kind, other, detail, fields, inputs, kindWidth);
    }

    /// Adds inputs that the lines do not show.
    ///
    /// @param values their string form must be the same in every process
    public PlannedChange binding(Object... values) {
        Stream<Secret> more =
                Stream.of(values)
                        .map(value ->
                                value instanceof Secret secret
                                        ? secret
                                        : Secret.of(value.toString()));
        return new PlannedChange(
                action,
                kind,
                name,
                detail,
                fields,
                Stream.concat(inputs.stream(), more).toList(),
                kindWidth);
    }

    /// The same with its name in a column.
    public PlannedChange aligned() {
        return new PlannedChange(action, kind, name, detail, fields, inputs, ALIGNED);
    }

    public boolean changes() {
        return action != Action.KEEP && action != Action.WAIT;
    }

    /// `~ service web  replicas 2 → 4`.
    public String line() {
        String padded = kind + " ".repeat(Math.max(0, kindWidth - kind.length()));
        return action.sign
                + " "
                + padded
                + (name.isEmpty() ? "" : " " + name)
                + (detail.isEmpty() ? "" : "  " + detail.text().replace("\n", "\\n"));
    }

    public List<String> fieldLines() {
        return fields.stream().map(field -> field.text().strip()).toList();
    }

    /// Its line, and the fields below it.
    public List<String> lines() {
        return Stream.concat(Stream.of(line()), fieldLines().stream().map(each -> "  " + each))
                .toList();
    }

    public static List<String> lines(List<PlannedChange> changes) {
        return changes.stream().flatMap(each -> each.lines().stream()).toList();
    }
}

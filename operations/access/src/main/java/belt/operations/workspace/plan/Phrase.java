package belt.operations.workspace.plan;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A part of a plan's line that keeps its data apart from its wording. Saved plans compare only the data.
public sealed interface Phrase {
    @SuppressWarnings("ClassInitializationDeadlock") // only this interface creates values
    Phrase NONE = new Value("");

    /// What the operator reads.
    String text();

    /// The IDs and values, as strings in nested lists.
    Object data();

    /// @param id identifies the meaning; saved plans contain it, so it never changes
    /// @param wording `{0}` is the first argument, and `{0|task}` counts it: `2 tasks`
    /// @param arguments phrases, values, or collections of them; their order never changes either
    static Phrase of(String id, String wording, Object... arguments) {
        return new Template(id, wording, Stream.of(arguments).map(Phrase::value).toList());
    }

    /// A name, number or other value that is printed as it is. A collection is separated by commas.
    static Phrase value(Object value) {
        return switch (value) {
            case Phrase phrase -> phrase;
            case Collection<?> parts -> join(", ", parts);
            default -> new Value(value.toString());
        };
    }

    /// An explanation that is not compared. It must not be the only difference between two steps.
    static Phrase note(String text) {
        return new Note(text);
    }

    /// The parts that are not empty, separated by commas.
    static Phrase list(Object... parts) {
        return value(List.of(parts));
    }

    static Phrase join(String separator, Collection<?> parts) {
        return new Sequence(
                separator,
                parts.stream().map(Phrase::value).filter(part -> !part.isEmpty()).toList());
    }

    static Phrase transition(Object before, Object after) {
        return of("transition", "{0} → {1}", before, after);
    }

    static Phrase removed(String setting, String value) {
        return of("setting.removed", "- {0}: {1}", setting, value);
    }

    static Phrase added(String setting, String value) {
        return of("setting.added", "+ {0}: {1}", setting, value);
    }

    /// This phrase if the condition holds, otherwise {@link #NONE}.
    default Phrase when(boolean condition) {
        return condition ? this : NONE;
    }

    default boolean isEmpty() {
        return text().isEmpty();
    }

    record Value(String text) implements Phrase {
        @Override
        public Object data() {
            return text;
        }
    }

    record Note(String text) implements Phrase {
        @Override
        public Object data() {
            return "";
        }
    }

    record Sequence(String separator, List<Phrase> parts) implements Phrase {
        @Override
        public String text() {
            return parts.stream().map(Phrase::text).collect(Collectors.joining(separator));
        }

        @Override
        public Object data() {
            return parts.stream()
                    .filter(part -> !(part instanceof Note))
                    .map(Phrase::data)
                    .toList();
        }
    }

    record Template(String id, String wording, List<Phrase> arguments) implements Phrase {
        @Override
        public String text() {
            var text = new StringBuilder();
            int at = 0;
            for (int open = wording.indexOf('{'); open >= 0; open = wording.indexOf('{', at)) {
                String value = arguments.get(wording.charAt(open + 1) - '0').text();
                text.append(wording, at, open).append(value);
                at = wording.indexOf('}', open) + 1;
                if (wording.charAt(open + 2) == '|') {
                    text.append(' ')
                            .append(wording, open + 3, at - 1)
                            .append(value.equals("1") ? "" : "s");
                }
            }
            return text.append(wording.substring(at)).toString();
        }

        @Override
        public Object data() {
            return Stream.concat(Stream.of(id), arguments.stream().map(Phrase::data)).toList();
        }
    }
}

package belt.core.json;

import java.io.StringWriter;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.SerializableString;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;

/// Writes data as JSON: maps, lists, strings, numbers, booleans, null. Stored digests are computed from this text, so its
/// escapes, numbers and order must not change.
public final class Json {
    /// Writes backspace and form feed by their codes, like the other rare control characters.
    private static final class Escapes extends CharacterEscapes {
        private static final long serialVersionUID = 1;
        private final int[] codes = standardAsciiEscapesForJSON();

        Escapes() {
            codes['\b'] = ESCAPE_STANDARD;
            codes['\f'] = ESCAPE_STANDARD;
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return codes;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int character) {
            return null;
        }
    }

    private static final JsonFactory FACTORY =
            new JsonFactoryBuilder()
                    .characterEscapes(new Escapes())
                    .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
                    // what was read at the reader's limit can be written inside another value
                    .streamWriteConstraints(
                            StreamWriteConstraints.builder()
                                    .maxNestingDepth(Integer.MAX_VALUE)
                                    .build())
                    .build();

    private Json() {}

    /// On one line.
    public static String compact(@Nullable Object data) {
        return write(data, null);
    }

    /// On one line, with blanks behind colons and commas: for a value in a file that people edit.
    public static String spaced(@Nullable Object data) {
        return write(
                data,
                printer(Separators.Spacing.AFTER, DefaultPrettyPrinter.NopIndenter.instance()));
    }

    /// Indented by two spaces.
    public static String pretty(@Nullable Object data) {
        return write(data, printer(Separators.Spacing.NONE, new DefaultIndenter("  ", "\n")));
    }

    /// A text as itself, everything else as compact JSON.
    public static String plain(@Nullable Object data) {
        return data instanceof String string ? string : compact(data);
    }

    private static PrettyPrinter printer(
            Separators.Spacing comma, DefaultPrettyPrinter.Indenter indenter) {
        return new DefaultPrettyPrinter(
                        Separators.createDefaultInstance()
                                .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                                .withObjectEntrySpacing(comma)
                                .withArrayElementSpacing(comma)
                                .withObjectEmptySeparator("")
                                .withArrayEmptySeparator(""))
                .withObjectIndenter(indenter)
                .withArrayIndenter(indenter);
    }

    private static String write(@Nullable Object data, @Nullable PrettyPrinter printer) {
        var text = new StringWriter();
        var context =
                new ObjectWriteContext.Base() {
                    @Override
                    public @Nullable PrettyPrinter getPrettyPrinter() {
                        return printer;
                    }
                };
        try (JsonGenerator out = FACTORY.createGenerator(context, text)) {
            write(out, data);
        }
        return escapeLoneSurrogates(text.toString());
    }

    private static void write(JsonGenerator out, @Nullable Object data) {
        if (data == null || data instanceof Double number && !Double.isFinite(number)) {
            out.writeNull();
        } else if (data instanceof Map<?, ?> map) {
            out.writeStartObject();
            for (Map.Entry<?, ?> member : Ordered.map(map).entrySet()) {
                out.writeName(String.valueOf(member.getKey()));
                write(out, member.getValue());
            }
            out.writeEndObject();
        } else if (data instanceof Iterable<?> list) {
            out.writeStartArray();
            for (Object element : Ordered.list(list)) {
                write(out, element);
            }
            out.writeEndArray();
        } else if (data instanceof JsonObject object) {
            write(out, object.members());
        } else if (data instanceof Boolean flag) {
            out.writeBoolean(flag);
        } else if (data instanceof Number) {
            out.writeNumber(data.toString());
        } else {
            out.writeString(data.toString());
        }
    }

    /// Jackson passes them on, and UTF-8 cannot encode them.
    private static String escapeLoneSurrogates(String text) {
        var escaped = new StringBuilder();
        int copied = 0;
        for (int i = 0; i < text.length(); ) {
            int point = text.codePointAt(i);
            if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
                escaped.append(text, copied, i)
                        .append("\\u")
                        .append(HexFormat.of().toHexDigits((char) point));
                copied = i + 1;
            }
            i += Character.charCount(point);
        }
        return copied == 0 ? text : escaped.append(text, copied, text.length()).toString();
    }
}

package belt.core.json;

import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;

/// Reads JSON as a stream of values or as a tree of maps, lists, strings, numbers, booleans and null. Strict (RFC 8259);
/// nesting and the length of numbers are limited, so that no input exhausts the stack or the processor.
///
/// A number is a long, a `BigInteger` if it needs more than 64 bits, a double if it has a fraction or an exponent. Of
/// members with the same name the last one counts. {@link #exact} is for texts where this would lose data.
public final class JsonReader {
    /// The text is invalid JSON, or does not have the expected type. The message quotes at most one character of a value, which
    /// may be a secret.
    public static final class Malformed extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final String reason;
        private final int line;

        Malformed(String reason, int line, int column) {
            super(reason + " at " + (line > 1 ? "line " + line + ", " : "") + "column " + column);
            this.reason = reason;
            this.line = line;
        }

        /// The reason, without the position.
        public String reason() {
            return reason;
        }

        /// The position in lines, counted from 1 from the start of the part that was read.
        public int line() {
            return line;
        }
    }

    /// Strings and names may be as long as the text, whose size the callers limit.
    private static final JsonFactory FACTORY =
            new JsonFactoryBuilder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxNestingDepth(1000)
                                    .maxNumberLength(1000)
                                    .maxStringLength(Integer.MAX_VALUE)
                                    .maxNameLength(Integer.MAX_VALUE)
                                    .build())
                    // users choose names, such as those of labels
                    .disable(JsonFactory.Feature.INTERN_PROPERTY_NAMES)
                    .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
                    .disable(JsonFactory.Feature.CHARSET_DETECTION)
                    .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
                    .build();

    private final JsonParser parser;
    private final boolean exact;

    /// Whether the parser's current token has been looked at but not consumed.
    private boolean peeked;

    /// Reads a part of an array of UTF-8. U+FFFD replaces invalid UTF-8.
    public JsonReader(byte[] text, int from, int to) {
        this(parser(new String(text, from, to - from, StandardCharsets.UTF_8)), false);
    }

    private JsonReader(JsonParser parser, boolean exact) {
        this.parser = parser;
        this.exact = exact;
    }

    private static JsonParser parser(String text) {
        return parser(text.getBytes(StandardCharsets.UTF_8), 0);
    }

    private static JsonParser parser(byte[] text, int from) {
        return FACTORY.createParser(ObjectReadContext.empty(), text, from, text.length - from);
    }

    /// Reads a complete text from an external source: invalid UTF-8 is rejected, a byte order mark is skipped.
    public static JsonReader of(byte[] text) {
        return new JsonReader(checked(text), false);
    }

    /// Reads UTF-8 as it arrives, and leaves the stream open. A failure of the stream is an {@link UncheckedIOException}.
    static JsonReader of(InputStream text) {
        return new JsonReader(FACTORY.createParser(ObjectReadContext.empty(), text), false);
    }

    /// As {@link #of(byte[])}, but lossless: each number is a `BigDecimal` with all its digits, and duplicate names in an
    /// object are rejected.
    public static JsonReader exact(byte[] text) {
        return new JsonReader(checked(text), true);
    }

    /// Jackson would accept some invalid UTF-8, such as overlong forms.
    private static JsonParser checked(byte[] text) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        var bytes = ByteBuffer.wrap(text);
        var scratch = CharBuffer.allocate(Math.clamp(text.length, 2, 4096));
        while (bytes.hasRemaining()) {
            if (decoder.decode(bytes, scratch.clear(), true).isError()) {
                String[] lines =
                        new String(text, 0, bytes.position(), StandardCharsets.UTF_8)
                                .split("\n", -1);
                throw new Malformed(
                        "invalid UTF-8", lines.length, lines[lines.length - 1].length() + 1);
            }
        }
        int mark =
                text.length >= 3
                                && text[0] == (byte) 0xef
                                && text[1] == (byte) 0xbb
                                && text[2] == (byte) 0xbf
                        ? 3
                        : 0;
        return parser(text, mark);
    }

    /// Parses a text that contains exactly one value.
    public static @Nullable Object parse(String text) {
        var reader = new JsonReader(parser(text), false);
        Object value = reader.value();
        reader.end();
        return value;
    }

    /// Enters an object; then call {@link #nextName} until it is null.
    public void beginObject() {
        expect(JsonToken.START_OBJECT, "an object");
    }

    /// The name of the next member, whose value must be read next; null at the end of the object, which is then left.
    public @Nullable String nextName() {
        return next() == JsonToken.PROPERTY_NAME ? text() : null;
    }

    /// Enters an array; then read a value each time {@link #hasNext} is true.
    public void beginArray() {
        expect(JsonToken.START_ARRAY, "a list");
    }

    /// Whether the array has another value; leaves the array otherwise.
    public boolean hasNext() {
        peeked = next() != JsonToken.END_ARRAY;
        return peeked;
    }

    /// Whether anything but blanks is left.
    public boolean hasMore() {
        try {
            peeked = next() != null;
            return peeked;
        } catch (Malformed _) {
            return true;
        }
    }

    /// Fails if anything but blanks is left.
    public void end() {
        if (hasMore()) {
            throw wrong("unexpected text after the value");
        }
    }

    /// A string.
    public String string() {
        expect(JsonToken.VALUE_STRING, "a string");
        return text();
    }

    /// A string, or null for `null`.
    public @Nullable String stringOrNull() {
        return skipNull() ? null : string();
    }

    /// Whether the next value is `null`, which is then consumed.
    boolean skipNull() {
        peeked = next() != JsonToken.VALUE_NULL;
        return !peeked;
    }

    /// A whole number.
    public long integer() {
        if (next() == JsonToken.VALUE_NUMBER_INT && number(false) instanceof Long value) {
            return value;
        }
        throw wrong("expected a 64-bit integer");
    }

    /// A list of strings.
    public List<String> strings() {
        var list = new ArrayList<String>();
        beginArray();
        while (hasNext()) {
            list.add(string());
        }
        return list;
    }

    /// An object whose values are all strings.
    public Map<String, String> stringMap() {
        var map = new LinkedHashMap<String, String>();
        beginObject();
        for (String name = nextName(); name != null; name = nextName()) {
            map.put(name, string());
        }
        return map;
    }

    /// Any value, as a tree.
    public @Nullable Object value() {
        JsonToken token = next();
        if (token == null) {
            throw wrong("unexpected end of input");
        }
        return switch (token) {
            case START_OBJECT -> members();
            case START_ARRAY -> elements();
            case VALUE_STRING -> text();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(exact);
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            default -> throw wrong("expected a value");
        };
    }

    /// An object, as a tree.
    public Map<String, @Nullable Object> object() {
        beginObject();
        return members();
    }

    private Map<String, @Nullable Object> members() {
        var map = new LinkedHashMap<String, @Nullable Object>();
        for (String name = nextName(); name != null; name = nextName()) {
            if (exact && map.containsKey(name)) {
                throw wrong("duplicate key " + name);
            }
            map.put(name, value());
        }
        return map;
    }

    private List<@Nullable Object> elements() {
        var list = new ArrayList<@Nullable Object>();
        while (hasNext()) {
            list.add(value());
        }
        return list;
    }

    private Number number(boolean exactly) {
        try {
            if (exactly) {
                return parser.getDecimalValue();
            }
            return switch (parser.getNumberType()) {
                case INT, LONG -> Long.valueOf(parser.getLongValue());
                case BIG_INTEGER -> parser.getBigIntegerValue();
                case FLOAT, DOUBLE, BIG_DECIMAL -> Double.valueOf(parser.getDoubleValue());
            };
        } catch (JacksonException | NumberFormatException _) { // their messages quote the number
            throw wrong("a number with too large an exponent");
        }
    }

    private void expect(JsonToken token, String what) {
        JsonToken found = next();
        if (found != token) {
            throw wrong(found == null ? "unexpected end of input" : "expected " + what);
        }
    }

    /// Null at the end of the text.
    private @Nullable JsonToken next() {
        if (peeked) {
            peeked = false;
            return parser.currentToken();
        }
        try {
            return parser.nextToken();
        } catch (JacksonException e) {
            throw failure(e);
        }
    }

    private String text() {
        try {
            return parser.getString();
        } catch (JacksonException e) {
            throw failure(e);
        }
    }

    /// Jackson's exception is not kept as the cause, because it quotes whole words of the text.
    private RuntimeException failure(JacksonException invalid) {
        if (invalid instanceof JacksonIOException broken) {
            return new UncheckedIOException(broken.getCause());
        }
        String reason =
                invalid.getOriginalMessage()
                        .replaceFirst(
                                "(?s)^(Unrecognized|Non-standard) token.*", "expected a value")
                        .replaceFirst("(?s)^Unexpected end-of-input.*", "unexpected end of input")
                        // codes of characters, and Jackson's own settings and locations
                        .replaceFirst(" \\(code [^)]*\\)", "")
                        .replaceFirst(", from `[^`]*`", "")
                        .replaceFirst(
                                "(?s)( \\((JSON String|for |not recognized|consider)|: enable ).*",
                                "");
        return malformed(
                reason.substring(0, 1).toLowerCase(Locale.ROOT) + reason.substring(1),
                invalid.getLocation() == null ? parser.currentLocation() : invalid.getLocation());
    }

    private Malformed wrong(String reason) {
        return malformed(
                reason,
                parser.hasCurrentToken()
                        ? parser.currentTokenLocation()
                        : parser.currentLocation());
    }

    private static Malformed malformed(String reason, TokenStreamLocation at) {
        return new Malformed(reason, at.getLineNr(), Math.max(1, at.getColumnNr()));
    }
}

package belt.spec.json;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes JSON in the format of Go's encoder. Methods named `…IfAny` leave the member out when Go's `omitempty` would:
/// empty string, zero, empty collection, null.
public final class JsonWriter {
    private final JsonSink out;

    private final boolean request;

    /// Writes a response.
    public JsonWriter(JsonSink out) {
        this(out, false);
    }

    /// Writes what a client sends.
    static JsonWriter ofRequest(JsonSink out) {
        return new JsonWriter(out, true);
    }

    private JsonWriter(JsonSink out, boolean request) {
        this.request = request;
        this.out = out;
    }

    /// Writes an object as the next value.
    public void object(Consumer<JsonWriter> members) {
        out.startObject();
        members.accept(this);
        out.endObject();
    }

    /// Writes an array as the next value; `each` writes one element.
    public <T> void array(Iterable<T> elements, BiConsumer<JsonWriter, T> each) {
        out.startArray();
        elements.forEach(element -> each.accept(this, element));
        out.endArray();
    }

    /// Writes a string as the next value.
    public void value(String text) {
        out.text(text);
    }

    /// Writes a boolean as the next value.
    public void value(boolean flag) {
        out.flag(flag);
    }

    /// Writes `null` as the next value.
    public void nothing() {
        out.nothing();
    }

    /// Writes the name of a member; its value must follow.
    public void name(String name) {
        out.name(name);
    }

    /// A string member.
    public void text(String name, String value) {
        out.name(name);
        out.text(value);
    }

    /// A string member unless empty.
    public void textIfAny(String name, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            text(name, value);
        }
    }

    /// A number member.
    public void number(String name, long value) {
        out.name(name);
        out.number(value);
    }

    /// A number member unless zero.
    public void numberIfAny(String name, long value) {
        if (value != 0) {
            number(name, value);
        }
    }

    /// A floating-point member, written as Go does: without a decimal point if it is whole.
    public void fraction(String name, double value) {
        if (value == Math.rint(value) && Math.abs(value) < 1e15) {
            number(name, (long) value);
        } else {
            out.name(name);
            out.fraction(value);
        }
    }

    /// A boolean member.
    public void flag(String name, boolean value) {
        out.name(name);
        out.flag(value);
    }

    /// A boolean member, only if true.
    public void flagIfTrue(String name, boolean value) {
        if (value) {
            flag(name, true);
        }
    }

    /// A `null` member.
    public void nothing(String name) {
        out.name(name);
        out.nothing();
    }

    /// A duration in nanoseconds.
    public void duration(String name, Duration value) {
        number(name, value.toNanos());
    }

    /// A duration in nanoseconds unless absent.
    public void durationIfAny(String name, @Nullable Duration value) {
        if (value != null) {
            duration(name, value);
        }
    }

    /// A timestamp; null is Go's zero time.
    public void time(String name, @Nullable Instant value) {
        text(name, GoTime.text(value));
    }

    /// An object member.
    public void object(String name, Consumer<JsonWriter> members) {
        name(name);
        object(members);
    }

    /// An array member, `[]` when empty.
    public <T> void array(String name, Iterable<T> elements, BiConsumer<JsonWriter, T> each) {
        name(name);
        array(elements, each);
    }

    /// An array member unless empty.
    public <T> void arrayIfAny(
            String name, Collection<T> elements, BiConsumer<JsonWriter, T> each) {
        if (!elements.isEmpty()) {
            array(name, elements, each);
        }
    }

    /// An array of strings unless empty.
    public void textsIfAny(String name, Collection<String> texts) {
        arrayIfAny(name, texts, JsonWriter::value);
    }

    /// An object of strings, `{}` when empty; sorted by name, as Go writes maps.
    public void texts(String name, Map<String, String> members) {
        object(name, o -> new TreeMap<>(members).forEach(o::text));
    }

    /// An object of strings unless empty.
    public void textsIfAny(String name, Map<String, String> members) {
        if (!members.isEmpty()) {
            texts(name, members);
        }
    }

    boolean isRequest() {
        return request;
    }
}

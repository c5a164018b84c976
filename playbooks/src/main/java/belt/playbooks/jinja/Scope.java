package belt.playbooks.jinja;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Variables and their values. An inner scope sees the outer one; what is set inside stays inside, as in Jinja's loops.
public final class Scope {
    private final @Nullable Scope outer;
    private final Map<String, @Nullable Object> values = new HashMap<>();
    private final BiFunction<Object, Scope, @Nullable Object> onRead;
    private final Lookups lookups;

    /// @param values the outermost variables
    /// @param onRead transforms each value that is read: variables may hold templates themselves
    /// @param lookups what the function "lookup" uses
    public Scope(
            Map<String, @Nullable Object> values,
            BiFunction<Object, Scope, @Nullable Object> onRead,
            Lookups lookups) {
        this.outer = null;
        this.onRead = onRead;
        this.lookups = lookups;
        this.values.putAll(values);
    }

    /// Variables of a text that looks up nothing.
    public Scope(
            Map<String, @Nullable Object> values,
            BiFunction<Object, Scope, @Nullable Object> onRead) {
        this(
                values,
                onRead,
                (kind, _, _, _) -> {
                    throw JinjaException.unsupported(-1, "the lookup '" + kind + "' in this text");
                });
    }

    private Scope(Scope outer) {
        this.outer = outer;
        this.onRead = outer.onRead;
        this.lookups = outer.lookups;
    }

    /// A scope nested in this one.
    public Scope inner() {
        return new Scope(this);
    }

    Lookups lookups() {
        return lookups;
    }

    public void set(String name, @Nullable Object value) {
        values.put(name, value);
    }

    public boolean has(String name) {
        return values.containsKey(name) || outer != null && outer.has(name);
    }

    @Nullable Object read(String name) {
        if (values.containsKey(name)) {
            Object value = values.get(name);
            return value == null ? null : onRead.apply(value, this);
        }
        return outer == null ? null : outer.read(name);
    }

    /// The names of all variables.
    public Set<String> names() {
        var all = new TreeSet<>(values.keySet());
        if (outer != null) {
            all.addAll(outer.names());
        }
        return all;
    }
}

package belt.spec.json;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Collects the members of one object as maps and lists.
final class TreeSink implements JsonSink {
    private final Map<String, @Nullable Object> root = new LinkedHashMap<>();
    private final Deque<Consumer<@Nullable Object>> open = new ArrayDeque<>();
    private String name = "";

    TreeSink() {
        open.push(value -> root.put(name, value));
    }

    Map<String, @Nullable Object> members() {
        return root;
    }

    private void add(@Nullable Object value) {
        open.getFirst().accept(value);
    }

    @Override
    public void startObject() {
        var object = new LinkedHashMap<String, @Nullable Object>();
        add(object);
        open.push(value -> object.put(name, value));
    }

    @Override
    public void endObject() {
        open.pop();
    }

    @Override
    public void startArray() {
        var array = new ArrayList<@Nullable Object>();
        add(array);
        open.push(array::add);
    }

    @Override
    public void endArray() {
        open.pop();
    }

    @Override
    public void name(String name) {
        this.name = name;
    }

    @Override
    public void text(String value) {
        add(value);
    }

    @Override
    public void number(long value) {
        add(value);
    }

    @Override
    public void fraction(double value) {
        add(value);
    }

    @Override
    public void flag(boolean value) {
        add(value);
    }

    @Override
    public void nothing() {
        add(null);
    }
}

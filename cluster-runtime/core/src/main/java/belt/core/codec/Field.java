package belt.core.codec;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One component of a record on the wire.
final class Field {
    private enum Shape {
        SINGLE,
        LIST,
        MAP
    }

    private final String name;
    private final int number;
    private final Shape shape;
    private final Form form;
    private final boolean nullable;
    private final MethodHandle getter;

    /// Null unless the component is {@link MapEncoded}.
    private final @Nullable Constructor<?> fromMap;

    private volatile @Nullable Object missing;

    private Field(
            String name,
            int number,
            Shape shape,
            Form form,
            boolean nullable,
            MethodHandle getter,
            @Nullable Constructor<?> fromMap) {
        this.name = name;
        this.number = number;
        this.shape = shape;
        this.form = form;
        this.nullable = nullable;
        this.getter = getter;
        this.fromMap = fromMap;
    }

    static Field of(int number, RecordComponent component, MethodHandle accessor)
            throws NoSuchMethodException {
        Class<?> raw = component.getType();
        boolean encoded = MapEncoded.class.isAssignableFrom(raw);
        Shape shape =
                raw == List.class
                        ? Shape.LIST
                        : raw == Map.class || encoded ? Shape.MAP : Shape.SINGLE;
        Class<?> element =
                switch (shape) {
                    case SINGLE -> raw;
                    case LIST -> argument(component.getGenericType(), 0);
                    case MAP -> encoded ? String.class : argument(component.getGenericType(), 1);
                };
        boolean nullable = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
        return new Field(
                component.getDeclaringRecord().getSimpleName() + "." + component.getName(),
                number,
                shape,
                Form.of(element),
                nullable,
                accessor.asType(MethodType.methodType(Object.class, Object.class)),
                encoded ? raw.getConstructor(Map.class) : null);
    }

    private static Class<?> argument(Type type, int index) {
        if (type instanceof ParameterizedType p) {
            Type argument = p.getActualTypeArguments()[index];
            if (argument instanceof Class<?> c) {
                return c;
            }
        }
        throw new IllegalArgumentException(type + " is too general for the wire");
    }

    /// Made on first use: a record may contain others of its type.
    private @Nullable Object defaultValue() {
        Object known = missing;
        if (known == null) {
            known = form.defaultValue();
            missing = known;
        }
        return known;
    }

    int wire() {
        return shape == Shape.MAP ? 2 : form.wire();
    }

    private void key(WireWriter out) {
        out.writeVarint(((long) number << 3) | wire());
    }

    void write(WireWriter out, Object record) {
        Object value;
        try {
            value = (Object) getter.invokeExact(record);
        } catch (Throwable e) {
            throw new IllegalStateException(name + " cannot be read", e);
        }
        if (value == null) {
            return;
        }
        switch (shape) {
            case SINGLE -> {
                if (nullable || !value.equals(defaultValue())) {
                    key(out);
                    form.write(out, value);
                }
            }
            case LIST -> {
                for (Object element : (List<?>) value) {
                    key(out);
                    form.write(out, element);
                }
            }
            case MAP ->
                    writeMap(
                            out,
                            value instanceof MapEncoded encoded
                                    ? encoded.toMap()
                                    : (Map<?, ?>) value);
        }
    }

    private void writeMap(WireWriter out, Map<?, ?> map) {
        if (!map.isEmpty()) {
            map.entrySet().stream()
                    .sorted((a, b) -> a.getKey().toString().compareTo(b.getKey().toString()))
                    .forEach(entry -> writeEntry(out, entry));
        }
    }

    private void writeEntry(WireWriter out, Map.Entry<?, ?> entry) {
        key(out);
        int start = out.beginNested();
        out.writeString((String) entry.getKey());
        form.write(out, entry.getValue());
        out.endNested(start);
    }

    @SuppressWarnings("unchecked")
    void read(WireReader in, @Nullable Object[] values) {
        Object before = values[number - 1];
        switch (shape) {
            case SINGLE -> values[number - 1] = form.read(in);
            case LIST -> {
                var list = before == null ? new ArrayList<Object>() : (List<Object>) before;
                list.add(form.read(in));
                values[number - 1] = list;
            }
            case MAP -> {
                var map =
                        before == null
                                ? new LinkedHashMap<String, Object>()
                                : (Map<String, Object>) before;
                WireReader entry = in.readNested();
                map.put(entry.readString(), form.read(entry));
                values[number - 1] = map;
            }
        }
    }

    @Nullable Object finish(@Nullable Object read) throws ReflectiveOperationException {
        if (fromMap != null) {
            return fromMap.newInstance(read == null ? Map.of() : read);
        }
        if (read != null || nullable) {
            return read;
        }
        return switch (shape) {
            case SINGLE -> defaultValue();
            case LIST -> List.of();
            case MAP -> Map.of();
        };
    }
}

package belt.core.testkit;

import belt.core.Bytes;
import belt.core.Secret;
import belt.core.codec.MapEncoded;
import belt.core.codec.WireWriter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Bytes of records in the form of {@link belt.core.codec.RecordCodec}, with random values of the right types in all
/// components. A record may still refuse its values.
public final class WireSamples {
    /// From here on, lists and maps are empty: a record may contain others of its type.
    private static final int DEEPEST = 6;

    private final RandomGenerator random;
    private final WireWriter out = new WireWriter();

    private WireSamples(RandomGenerator random) {
        this.random = random;
    }

    /// An endless stream, the same each time.
    public static Stream<byte[]> of(Class<?> type) {
        var random = new Random(1);
        return Stream.generate(() -> {
            var sample = new WireSamples(random);
            sample.writeRecord(type, 0);
            return sample.out.toArray();
        });
    }

    private void writeRecord(Class<?> type, int depth) {
        RecordComponent[] components = type.getRecordComponents();
        for (int i = 0; i < components.length; i++) {
            boolean encoded = MapEncoded.class.isAssignableFrom(components[i].getType());
            Class<?> raw = encoded ? Map.class : components[i].getType();
            boolean many = raw == List.class || raw == Map.class;
            int times = many ? depth > DEEPEST ? 0 : random.nextInt(3) : 1;
            for (; times > 0; times--) {
                if (raw == Map.class) {
                    key(i, 2);
                    int start = out.beginNested();
                    out.writeString(text());
                    writeValue(
                            encoded ? String.class : argument(components[i].getGenericType(), 1),
                            depth + 1);
                    out.endNested(start);
                } else {
                    Class<?> element = many ? argument(components[i].getGenericType(), 0) : raw;
                    key(i, wire(element));
                    writeValue(element, depth + 1);
                }
            }
        }
    }

    private static Class<?> argument(Type type, int index) {
        return (Class<?>) ((ParameterizedType) type).getActualTypeArguments()[index];
    }

    private void key(int component, int wire) {
        out.writeVarint((component + 1L) << 3 | wire);
    }

    private static int wire(Class<?> type) {
        boolean fixed = type == double.class || type == Double.class;
        boolean number =
                type.isPrimitive()
                        || type.isEnum()
                        || Number.class.isAssignableFrom(type)
                        || type == Boolean.class
                        || type == Duration.class;
        return fixed ? 1 : number ? 0 : 2;
    }

    private void writeValue(Class<?> type, int depth) {
        if (wire(type) == 1) {
            out.writeFixed64(Double.doubleToLongBits(random.nextDouble()));
        } else if (type.isEnum()) {
            out.writeVarint(random.nextInt(type.getEnumConstants().length));
        } else if (type == boolean.class || type == Boolean.class) {
            out.writeVarint(random.nextInt(2));
        } else if (wire(type) == 0) {
            out.writeZigzag(random.nextInt(100));
        } else if (type == String.class || type == Secret.class || type == Bytes.class) {
            out.writeString(text());
        } else {
            int start = out.beginNested();
            if (type == Instant.class) {
                out.writeZigzag(random.nextInt());
                out.writeVarint(random.nextInt(1_000_000_000));
            } else if (type.isRecord()) {
                writeRecord(type, depth);
            } else {
                Class<?>[] cases = type.getPermittedSubclasses();
                int number = random.nextInt(cases.length);
                out.writeVarint(number);
                writeRecord(cases[number], depth);
            }
            out.endNested(start);
        }
    }

    /// A word or an address: most validations accept one of them.
    private String text() {
        return random.nextInt(3) == 0
                ? "10.0.0." + random.nextInt(256)
                : "n" + Integer.toString(random.nextInt(1 << 20), 36);
    }
}

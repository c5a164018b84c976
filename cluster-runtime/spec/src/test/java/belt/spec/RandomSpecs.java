package belt.spec;

import belt.model.NodeSettings;
import belt.model.Resources;
import belt.model.ServiceSettings;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Random specs that the API can represent. Records are filled by reflection, so new components are
/// included.
public final class RandomSpecs {
    private final Random random;

    public RandomSpecs(long seed) {
        random = new Random(seed);
    }

    public <T> T next(Class<T> type) {
        return type.cast(value(type));
    }

    private Object value(Type generic) {
        if (generic instanceof ParameterizedType collection) {
            var values =
                    Stream.generate(() -> value(collection.getActualTypeArguments()[0]))
                            .limit(random.nextInt(4));
            return collection.getRawType().equals(List.class)
                    ? values.toList()
                    : values.collect(Collectors.toMap(key -> key, _ -> word()));
        }
        Class<?> type = (Class<?>) generic;
        if (type.isEnum()) {
            return pick(type.getEnumConstants());
        }
        if (type.isSealed()) {
            return value(pick(type.getPermittedSubclasses()));
        }
        return switch (type.getSimpleName()) {
            case "String" -> word();
            case "NodeSettings" -> new NodeSettings(Map.of(word(), word()));
            case "ServiceSettings" -> new ServiceSettings(Map.of(word(), word()));
            case "boolean", "Boolean" -> random.nextBoolean();
            case "int" -> random.nextInt(1, 65_536);
            case "long", "Long" -> random.nextLong(1, 1L << 40);
            case "double" -> random.nextDouble();
            case "Duration" -> Duration.ofNanos(random.nextLong(1, 1L << 40));
            default -> record(type);
        };
    }

    private Object record(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        var values = new @Nullable Object[components.length];
        var types = new Class<?>[components.length];
        for (int i = 0; i < components.length; i++) {
            values[i] = component(components[i]);
            types[i] = components[i].getType();
        }
        try {
            return type.getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private @Nullable Object component(RecordComponent component) {
        boolean optional =
                !component.getType().isEnum()
                        && component.getAnnotatedType().isAnnotationPresent(Nullable.class);
        return switch (component.getDeclaringRecord().getSimpleName() + "." + component.getName()) {
            case "ServiceSpec.registryAuth" -> null;
            case "TaskSpec.limits" -> next(Resources.class).withGeneric(List.of());
            case "TaskSpec.reservations" -> next(Resources.class).withPids(0);
            case "GenericResource.value" -> "";
            case "ContainerSpec.ulimits" -> List.of(word() + "=1:2");
            case "Mount.type" -> pick(new String[] {"bind", "volume", "tmpfs"});
            case "Privileges.seccomp" -> "custom";
            case "Privileges.appArmor" -> "disabled";
            default ->
                    optional && random.nextInt(4) == 0 ? null : value(component.getGenericType());
        };
    }

    private <T> T pick(T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String word() {
        return "ü\"" + Long.toHexString(random.nextLong());
    }
}

package belt.daemon;

import belt.api.Message;
import belt.api.MessageCodec;
import belt.core.Bytes;
import belt.core.Secret;
import belt.model.NodeSettings;
import belt.model.ServiceSettings;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// Makes one message of each kind that there is, so that a new kind is in the test without being named.
///
/// @param ids what stands in components of these types, such as a task's id
/// @param text what stands in every text
record EveryMessage(Map<Class<?>, Object> ids, String text) {
    List<Message> all() {
        return MessageCodec.kinds().values().stream().map(kind -> (Message) value(kind)).toList();
    }

    private Object value(Type type) {
        if (type instanceof ParameterizedType generic) {
            return generic.getRawType() == List.class
                    ? List.of(value(generic.getActualTypeArguments()[0]))
                    : Map.of();
        }
        Class<?> plain = (Class<?>) type;
        Object id = ids.get(plain);
        if (id != null) {
            return id;
        }
        if (plain.isEnum()) {
            return plain.getEnumConstants()[0];
        }
        if (plain.isSealed()) {
            return value(plain.getPermittedSubclasses()[0]);
        }
        return plain.isRecord() ? record(plain) : simple(plain);
    }

    private Object simple(Class<?> type) {
        return switch (type.getSimpleName()) {
            case "String" -> text;
            case "NodeSettings" -> new NodeSettings(Map.of());
            case "ServiceSettings" -> new ServiceSettings(Map.of());
            case "Secret" -> Secret.of(text);
            case "Bytes" -> Bytes.empty();
            case "Duration" -> Duration.ofSeconds(1);
            case "Instant" -> Instant.EPOCH;
            case "boolean", "Boolean" -> true;
            case "int", "Integer" -> 1;
            case "long", "Long" -> 1L;
            case "double", "Double" -> 1.0;
            default -> throw new AssertionError("no value for " + type);
        };
    }

    private Object record(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Object[] values =
                Arrays.stream(components).map(each -> value(each.getGenericType())).toArray();
        try {
            var constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot make a " + type, e);
        }
    }
}

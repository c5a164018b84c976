package belt.model;

import belt.core.codec.MapEncoded;
import belt.model.NodeOperations.Retirement;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A node's operations, applied engine options and labels. They are encoded as labels, like {@link ServiceSettings}, so an upgrade can
/// record its progress on managers of the previous release. This class is the only place that knows the encoding.
public final class NodeSettings implements MapEncoded {
    /// In it, the CLI of 0.4.0 and earlier kept a node's former availability while it drained the node.
    public static final String OBSOLETE_DRAIN_LABEL = "belt.evacuated";

    private static final String UPGRADING = "belt.upgrading";

    private static final String RESTARTING = "belt.restarting";
    private static final String REPLACED_BY = "belt.replaced-by";
    private static final String REPLACES = "belt.replaces";
    private static final String REPLACED = "belt.replaced";
    private static final String RETIRING = "belt.retiring";
    private static final String ENGINE = "belt.yaml.engine";

    private final Map<String, String> labels;
    private final NodeOperations operations;

    /// Accepts any labels.
    public NodeSettings(Map<String, String> labels) {
        this.labels = Map.copyOf(labels);
        String replaced = labels.getOrDefault(REPLACED, "");
        operations =
                new NodeOperations(
                        labels.get(UPGRADING),
                        labels.get(RESTARTING),
                        labels.get(REPLACED_BY),
                        labels.get(REPLACES),
                        replaced.isEmpty() ? List.of() : List.of(replaced.split(",")),
                        constant(labels.get(RETIRING), Retirement.IDLE));
    }

    private static <E extends Enum<E>> @Nullable E constant(@Nullable String word, E unknown) {
        try {
            return word == null
                    ? null
                    : Enum.valueOf(unknown.getDeclaringClass(), word.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException _) {
            return unknown;
        }
    }

    public NodeOperations operations() {
        return operations;
    }

    /// Values that do not change keep their spelling.
    public NodeSettings withOperations(NodeOperations other) {
        Map<String, @Nullable String> before = encode(operations);
        var changed = new HashMap<>(labels);
        encode(other)
                .forEach((label, value) -> {
                    if (!Objects.equals(value, before.get(label))) {
                        changed.compute(label, (_, _) -> value);
                    }
                });
        return new NodeSettings(changed);
    }

    private static Map<String, @Nullable String> encode(NodeOperations state) {
        Map<String, @Nullable String> encoded = new HashMap<>();
        encoded.put(UPGRADING, state.upgrade());

        encoded.put(RESTARTING, state.restart());
        encoded.put(REPLACED_BY, state.successor());
        encoded.put(REPLACES, state.predecessor());
        encoded.put(
                REPLACED, state.replaced().isEmpty() ? null : String.join(",", state.replaced()));
        encoded.put(RETIRING, word(state.retirement()));
        return encoded;
    }

    private static @Nullable String word(@Nullable Enum<?> constant) {
        return constant == null ? null : constant.name().toLowerCase(Locale.ROOT);
    }

    /// The engine options that a cluster file applied, so that a plan needs no SSH access and a replacement inherits them; empty for none.
    public String engineOptions() {
        return labels.getOrDefault(ENGINE, "");
    }

    public NodeSettings withEngineOptions(String options) {
        var changed = new HashMap<>(labels);
        changed.compute(ENGINE, (_, _) -> options.isEmpty() ? null : options);
        return new NodeSettings(changed);
    }

    /// These settings, completed by those of a node whose place this one takes.
    public NodeSettings inheriting(NodeSettings former) {
        var all = new HashMap<>(former.withOperations(former.operations.inherited()).labels);
        all.putAll(labels);
        return new NodeSettings(all);
    }

    @Override
    public Map<String, String> toMap() {
        return labels;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeSettings settings && labels.equals(settings.labels);
    }

    @Override
    public int hashCode() {
        return labels.hashCode();
    }

    @Override
    public String toString() {
        return labels.toString();
    }
}

package belt.operations.applications.stack.merge;

import belt.client.PublishedPort;
import belt.model.PortConfig;
import belt.model.ServiceSpec;
import belt.operations.workspace.plan.Phrase;
import belt.spec.ServiceField;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A field of a service whose entries are owned one by one: a file can set one variable and leave the others alone.
///
/// @param name identifies an entry without revealing a value that may be secret
/// @param same whether two entries with the same name have the same effect
record EntryField<T>(
        ServiceField field,
        Function<ServiceSpec, List<T>> reader,
        BiFunction<ServiceSpec, List<T>, ServiceSpec> writer,
        Function<T, String> name,
        BiPredicate<T, T> same) {
    static final EntryField<Map.Entry<String, String>> LABELS =
            new EntryField<>(
                    ServiceField.LABELS,
                    spec -> List.copyOf(new TreeMap<>(spec.labels()).entrySet()),
                    (spec, labels) ->
                            spec.withLabels(
                                    labels.stream()
                                            .collect(
                                                    Collectors.toMap(
                                                            Map.Entry::getKey,
                                                            Map.Entry::getValue))),
                    Map.Entry::getKey,
                    Object::equals);

    static final EntryField<String> ENV =
            new EntryField<>(
                    ServiceField.ENV,
                    ServiceSpec::env,
                    (spec, env) -> spec.changeContainer(container -> container.env(env)),
                    variable -> variable.split("=", 2)[0],
                    Object::equals);

    static final EntryField<String> CONSTRAINTS =
            new EntryField<>(
                    ServiceField.CONSTRAINTS,
                    ServiceSpec::constraints,
                    ServiceSpec::withConstraints,
                    rule -> rule.replace(" ", ""),
                    (_, _) -> true);

    static final EntryField<PortConfig> PORTS =
            new EntryField<>(
                    ServiceField.PORTS,
                    ServiceSpec::ports,
                    ServiceSpec::withPorts,
                    port -> PublishedPort.of(port).toString(),
                    (_, _) -> true);

    Set<String> names(ServiceSpec spec) {
        return byName(spec).keySet();
    }

    /// Keeps the order of the live entries, and appends new ones.
    ///
    /// @param owned the names of the entries that the file set last time
    ServiceSpec merge(
            ServiceSpec live, ServiceSpec file, Set<String> owned, Consumer<String> kept) {
        Map<String, T> remaining = byName(file);
        var merged = new ArrayList<T>();
        for (T entry : reader.apply(live)) {
            T given = remaining.remove(name.apply(entry));
            if (given != null) {
                merged.add(same.test(entry, given) ? entry : given);
            } else if (!owned.contains(name.apply(entry))) {
                merged.add(entry);
                kept.accept(field.key() + " " + name.apply(entry));
            }
        }
        merged.addAll(remaining.values());
        return writer.apply(live, merged);
    }

    /// For example `env -OLD ~CHANGED +NEW`.
    Phrase describe(ServiceSpec before, ServiceSpec after) {
        var words = new ArrayList<>(List.of(Phrase.value(field.key())));
        Map<String, T> remaining = byName(after);
        for (T entry : reader.apply(before)) {
            T next = remaining.remove(name.apply(entry));
            if (!entry.equals(next)) {
                words.add(
                        next == null
                                ? Phrase.of("entry.removed", "-{0}", name.apply(entry))
                                : Phrase.of("entry.changed", "~{0}", name.apply(entry)));
            }
        }
        remaining.keySet().forEach(added -> words.add(Phrase.of("entry.added", "+{0}", added)));
        return Phrase.join(" ", words);
    }

    private Map<String, T> byName(ServiceSpec spec) {
        var entries = new LinkedHashMap<String, T>();
        reader.apply(spec).forEach(entry -> entries.put(name.apply(entry), entry));
        return entries;
    }
}

package belt.cluster.data;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One entry of a schedule.
///
/// @param operations one operation, or two that run concurrently
/// @param fault what goes wrong meanwhile
/// @param seed determines the details: the data set, the update order, the fault's victim and its moment
/// @param data overrides the seed's choice; null for none
record Step(List<Operation> operations, Fault fault, long seed, @Nullable DataSet data) {
    /// Parses `move`, `move+power-loss` or `move/deploy`, which may end with a data set, as in `move@project`.
    static Step parse(String text, long seed) {
        String[] target = text.split("@", 2);
        String[] parts = target[0].split("\\+", 2);
        List<Operation> operations =
                Stream.of(parts[0].split("/", 2))
                        .map(word -> named(word, Operation.values()))
                        .toList();
        Fault fault = parts.length == 1 ? Fault.NONE : named(parts[1], Fault.values());
        Operation first = operations.getFirst();
        if ((fault != Fault.NONE && !first.faults().contains(fault))
                || (operations.size() > 1 && !first.companions().contains(operations.getLast()))) {
            throw new IllegalArgumentException("the combination '" + text + "' is not supported");
        }
        return new Step(
                operations,
                fault,
                seed,
                target.length == 1 ? null : named(target[1], DataSet.values()));
    }

    private static <T extends Enum<T>> T named(String word, T[] values) {
        return Stream.of(values)
                .filter(value -> word(value).equals(word))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "'"
                                        + word
                                        + "' is not one of "
                                        + Stream.of(values).map(Step::word).toList()));
    }

    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Whether nothing can excuse a failure.
    boolean isUndisturbed() {
        return fault == Fault.NONE && operations.size() == 1;
    }

    @Override
    public String toString() {
        return operations.stream().map(Step::word).collect(Collectors.joining("/"))
                + (fault == Fault.NONE ? "" : "+" + word(fault))
                + (data == null ? "" : "@" + word(data));
    }
}

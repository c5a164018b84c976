package belt.provider;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The calls that carry out a request. Planning costs nothing and reserves nothing.
///
/// @param batches the calls to make; every name of the request is in exactly one of them, except those in `existing`
/// @param existing names that already exist at the provider, in this cluster: they are not requested again
/// @param together the maximum of concurrent batches
/// @param notes lines for the operator, for example that an image is being retired
/// @param platform of the new machines; empty if the provider does not know it
public record CreatePlan(
        List<Batch> batches,
        Set<String> existing,
        int together,
        List<String> notes,
        Optional<Platform> platform) {
    /// @param architecture `x86_64` or `arm64`
    /// @param image its name, such as `debian-12`, or its id
    public record Platform(String architecture, String image) {}

    public CreatePlan {
        batches = List.copyOf(batches);
        existing = Set.copyOf(existing);
        together = Math.max(1, together);
        notes = List.copyOf(notes);
    }

    public CreatePlan(List<Batch> batches, Set<String> existing, int together, List<String> notes) {
        this(batches, existing, together, notes, Optional.empty());
    }

    /// A plan without notes.
    public static CreatePlan of(List<Batch> batches, int together) {
        return new CreatePlan(batches, Set.of(), together, List.of());
    }

    /// The same plan with every batch changed.
    public CreatePlan map(UnaryOperator<Batch> change) {
        return new CreatePlan(
                batches.stream().map(change).toList(), existing, together, notes, platform);
    }

    /// The total price of its new machines; empty if any price is unknown.
    public Optional<Price> price() {
        Price sum = Price.ZERO;
        for (Batch batch : batches) {
            Price each = batch.price();
            if (each == null) {
                return Optional.empty();
            }
            sum = sum.plus(each.times(batch.names().size()));
        }
        return Optional.of(sum);
    }

    /// The number of machines that it creates.
    public int count() {
        return batches.stream().mapToInt(batch -> batch.names().size()).sum();
    }

    /// The names of the machines that it creates.
    public List<String> names() {
        return batches.stream().flatMap(batch -> batch.names().stream()).toList();
    }

    /// The plan for each of its regions.
    public Map<String, CreatePlan> byRegion() {
        return batches.stream()
                .collect(
                        Collectors.groupingBy(
                                batch -> batch.spec().region(),
                                LinkedHashMap::new,
                                Collectors.collectingAndThen(
                                        Collectors.toList(), some -> of(some, together))));
    }
}

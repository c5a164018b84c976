package belt.operations.machines.machine;

import belt.core.BeltException;
import belt.core.NameRanges;
import belt.operations.machines.creation.Creation;
import belt.operations.workspace.state.StateProblem;
import belt.provider.Batch;
import belt.provider.CreatePlan;
import belt.provider.Price;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The machines that a plan showed to the operator, in their providers' own terms. It limits what may be bought.
///
/// @param offers by machine name, in the plan's order; free machines are left out
public record Quote(Map<String, Offer> offers) {
    public static final Quote NONE = new Quote(Map.of());

    /// @param regions the preferred region, then its fallbacks
    /// @param price of one machine; null if unknown
    public record Offer(String size, List<String> regions, @Nullable Price price) {
        static Offer of(Batch batch) {
            return new Offer(batch.spec().size(), batch.spec().possibleRegions(), batch.price());
        }

        boolean covers(Offer other) {
            return size.equals(other.size)
                    && regions.containsAll(other.regions)
                    && (price == null
                            || other.price != null
                                    && other.price.perHour().compareTo(price.perHour()) <= 0
                                    && other.price.perMonth().compareTo(price.perMonth()) <= 0);
        }

        String text() {
            return size
                    + (regions.isEmpty() ? "" : " in " + String.join(" or ", regions))
                    + (price == null ? ", price unknown" : ", each " + price);
        }
    }

    public Quote plus(CreatePlan plan) {
        var all = new LinkedHashMap<>(offers);
        for (Batch batch : plan.batches()) {
            if (!isFree(batch)) {
                batch.names().forEach(name -> all.put(name, Offer.of(batch)));
            }
        }
        return new Quote(Collections.unmodifiableMap(all));
    }

    public Cost cost() {
        return offers.values().stream()
                .map(offer -> new Cost(offer.price()))
                .reduce(Cost.NONE, Cost::plus);
    }

    /// One line for each kind of machine.
    public List<String> lines() {
        var names = new LinkedHashMap<Offer, List<String>>();
        offers.forEach(
                (name, offer) -> names.computeIfAbsent(offer, _ -> new ArrayList<>()).add(name));
        return names.entrySet().stream()
                .map(each ->
                        "order "
                                + NameRanges.of(each.getValue())
                                + ": "
                                + each.getValue().size()
                                + " x "
                                + each.getKey().text())
                .toList();
    }

    /// Whether an unfinished order may send its recorded calls again. For paid machines that is useful only if a reply was lost.
    /// Otherwise a new order is better, because the recorded zone or image may be the reason why it failed.
    boolean allowsResuming(Creation creation) {
        List<Batch> batches = creation.batches();
        return creation.planned()
                && (batches.stream().allMatch(Quote::isFree)
                        || !creation.unanswered().isEmpty()
                                && batches.stream().allMatch(batch -> uncovered(batch).isEmpty()));
    }

    /// @throws BeltException.Conflict if the plan has another machine, size or region, or a higher price
    void requireCovers(CreatePlan plan) {
        for (Batch batch : plan.batches()) {
            List<String> names = uncovered(batch);
            if (!names.isEmpty()) {
                Offer shown = offers.get(names.getFirst());
                if (shown == null) {
                    throw new BeltException.Conflict(
                                    StateProblem.OUTDATED,
                                    NameRanges.of(names)
                                            + " must be ordered again, which the plan did not show")
                            .withDetail(
                                    "the machines of an earlier order failed to start or no longer exist");
                }
                throw new BeltException.Conflict(
                                StateProblem.OUTDATED,
                                "the provider's offer for "
                                        + NameRanges.of(names)
                                        + " changed after the plan was shown")
                        .withDetail(
                                "planned: " + shown.text() + "\nnow: " + Offer.of(batch).text());
            }
        }
    }

    private List<String> uncovered(Batch batch) {
        return isFree(batch)
                ? List.of()
                : batch.names().stream()
                        .filter(name -> {
                            Offer shown = offers.get(name);
                            return shown == null || !shown.covers(Offer.of(batch));
                        })
                        .toList();
    }

    private static boolean isFree(Batch batch) {
        return Price.ZERO.equals(batch.price());
    }
}

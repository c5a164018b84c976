package belt.operations.membership.power;

import belt.core.BeltException;
import belt.operations.machines.machine.Cost;
import belt.operations.machines.machine.MachinePower;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Capability;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSize;
import belt.provider.MachineSpec;
import belt.provider.Price;
import belt.provider.ProviderType;
import belt.provider.SizeOffer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Which machines get another size, and the consequences. Nothing is changed yet.
///
/// @param changes machines that get another size
/// @param same machines that have it already
public record ResizePlan(List<Change> changes, List<Machine> same) {
    /// One machine.
    ///
    /// @param size its new size
    /// @param down whether it has to be stopped for it
    /// @param before what it costs now; null if the provider does not say
    /// @param after what it will cost; null if the provider does not say
    public record Change(
            Machine machine,
            MachineSize size,
            boolean down,
            @Nullable Price before,
            @Nullable Price after) {}

    /// Asks the providers for sizes and prices.
    ///
    /// @throws BeltException.Refused if a provider of one of them cannot do it
    /// @throws BeltException.InvalidInput for a size that does not exist
    public static ResizePlan of(ClusterProviders providers, List<Machine> machines, String size)
            throws InterruptedException {
        var byProvider = new LinkedHashMap<String, List<Machine>>();
        machines.forEach(machine ->
                byProvider
                        .computeIfAbsent(machine.provider(), _ -> new ArrayList<>())
                        .add(machine));
        for (String name : byProvider.keySet()) { // check all before the first request
            ProviderType type = providers.type(name);
            if (!type.can(Capability.RESIZE)) {
                throw Capability.RESIZE.missing(type).withRemedy("belt create SIZE NAME");
            }
        }
        var changes = new ArrayList<Change>();
        var same = new ArrayList<Machine>();
        for (var group : byProvider.entrySet()) {
            try (MachineProvider provider = providers.open(group.getKey())) {
                boolean live = provider.type().can(Capability.RESIZE_RUNNING);
                var others = new ArrayList<Machine>();
                for (Machine machine : group.getValue()) {
                    SizeOffer offer = provider.findResizeOffer(machine, size).orElse(null);
                    if (offer == null) {
                        others.add(machine);
                    } else if (MachinePower.has(machine, offer.size())) {
                        same.add(machine);
                    } else {
                        Price before =
                                provider.findResizeOffer(machine, machine.size())
                                        .map(SizeOffer::price)
                                        .orElse(null);
                        changes.add(
                                new Change(
                                        machine,
                                        offer.size(),
                                        !live && runs(machine),
                                        before,
                                        offer.price()));
                    }
                }
                if (others.isEmpty()) {
                    continue;
                }
                MachineSize wanted = provider.size(size);
                var prices = prices(provider, wanted, others);
                for (Machine machine : others) {
                    if (MachinePower.has(machine, wanted)) {
                        same.add(machine);
                    } else {
                        changes.add(
                                new Change(
                                        machine,
                                        wanted,
                                        !live && runs(machine),
                                        before(machine, prices),
                                        prices.get(wanted.text())));
                    }
                }
            }
        }
        return new ResizePlan(List.copyOf(changes), List.copyOf(same));
    }

    /// Size → price, for the sizes that the provider lists.
    private static Map<String, Price> prices(
            MachineProvider provider, MachineSize wanted, List<Machine> machines)
            throws InterruptedException {
        var prices = new LinkedHashMap<String, Price>();
        for (SizeOffer offer : provider.sizes()) {
            note(prices, offer.size().text(), offer.price());
        }
        if (prices.isEmpty() && provider.type().can(Capability.PRICES)) { // sizes are free text
            var sizes = new TreeSet<>(machines.stream().map(Machine::size).toList());
            sizes.add(wanted.text());
            for (String size : sizes) {
                var one = CreateRequest.of(List.of("resized"), MachineSpec.of(size, ""));
                note(prices, size, provider.plan(one).price().orElse(null));
            }
        }
        return prices;
    }

    private static void note(Map<String, Price> prices, String size, @Nullable Price price) {
        if (price != null) {
            prices.put(size, price);
        }
    }

    private static boolean runs(Machine machine) {
        return switch (machine.state()) {
            case STOPPED, FAILED -> false;
            case ACTIVE, NEW, CHANGING -> true;
        };
    }

    private static @Nullable Price before(Machine machine, Map<String, Price> prices) {
        Price listed = prices.get(machine.size());
        BigDecimal hourly = machine.pricePerHour();
        return listed != null ? listed : hourly == null ? null : Price.hourly(hourly);
    }

    List<Machine> machines() {
        return changes.stream().map(Change::machine).toList();
    }

    public long down() {
        return changes.stream().filter(Change::down).count();
    }

    /// The names of these machines.
    public Set<String> stopped() {
        return changes.stream()
                .filter(Change::down)
                .map(change -> change.machine().name())
                .collect(Collectors.toSet());
    }

    public List<PlannedChange> planned() {
        return Stream.concat(
                        changes.stream()
                                .map(change ->
                                        PlannedChange.update(
                                                        "machine",
                                                        change.machine().name(),
                                                        Phrase.of(
                                                                "machine.resize",
                                                                "{0} → {1}{2}",
                                                                change.machine().size(),
                                                                change.size().text(),
                                                                Phrase.of(
                                                                                "machine.resize-stops",
                                                                                "  stops for it and starts again")
                                                                        .when(change.down())))
                                                .binding(change.machine().id())),
                        same.stream()
                                .map(machine ->
                                        PlannedChange.keep(
                                                "machine",
                                                machine.name(),
                                                "is " + machine.size() + " already")))
                .toList();
    }

    /// What all of it costs more, negative for less; empty if a provider does not say.
    public Optional<Price> more() {
        Price sum = Price.ZERO;
        for (Change change : changes) {
            Price before = change.before();
            Price after = change.after();
            if (before == null || after == null) {
                return Optional.empty();
            }
            sum =
                    new Price(
                            sum.perHour().add(after.perHour()).subtract(before.perHour()),
                            sum.perMonth().add(after.perMonth()).subtract(before.perMonth()));
        }
        return Optional.of(sum);
    }

    /// One line about the cost.
    public Phrase cost() {
        Optional<Price> more = more();
        if (more.isEmpty()) {
            return new Cost(null).planned();
        }
        int sign = more.get().perHour().signum();
        Price amount = new Price(more.get().perHour().abs(), more.get().perMonth().abs());
        if (sign == 0) {
            return Phrase.of("cost.same", "no change of cost");
        }
        Phrase cost = new Cost(amount).planned();
        return sign > 0
                ? Phrase.of("cost.more", "{0} more", cost)
                : Phrase.of("cost.less", "{0} less", cost);
    }
}

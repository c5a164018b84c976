package belt.operations.up.autoscale;

import belt.core.BeltException;
import belt.model.state.GroupAction;
import belt.operations.machines.machine.Cost;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.Group;
import belt.provider.Batch;
import belt.provider.Billing;
import belt.provider.CreatePlan;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSize;
import belt.provider.MachineSpec;
import belt.provider.MachineState;
import belt.provider.Price;
import belt.provider.ProviderProblem;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What one machine of a group costs and has. Its provider is asked once an hour, and before each change. Not thread-safe.
public final class Offers {
    private static final Duration LIFE = Duration.ofHours(1);

    private final GroupOrders orders;
    private final InstantSource clock;
    private final StatusBoard board;

    /// By all that the file says of the group.
    private final Map<Group, Offer> known = new HashMap<>();

    /// Groups whose known offer the provider has yet to confirm.
    private final Set<Group> unconfirmed = new HashSet<>();

    record Offer(
            Cost price,
            MachineSize size,
            String architecture,
            Billing billing,
            boolean soldOut,
            Instant asked) {}

    public Offers(GroupOrders orders, InstantSource clock, StatusBoard board) {

        this.orders = orders;
        this.clock = clock;
        this.board = board;
    }

    /// Empty if the provider has never answered.
    Optional<Offer> find(Group group) throws InterruptedException {
        Instant now = clock.instant();
        Offer last = known.get(group);

        if (last == null || now.isAfter(last.asked().plus(LIFE))) {
            unconfirmed.add(group);
        }
        if (unconfirmed.contains(group) && !board.blocks(group, GroupAction.ADD)) {
            ClusterFile.Machines machines = group.machines();
            try (MachineProvider provider = orders.openForPrices(group)) {
                // a name that exists would cost nothing
                CreateRequest one =
                        orders.request(group, List.of(machines.names().getFirst() + "-0"));
                CreatePlan plan = provider.plan(one);
                MachineSpec spec =
                        plan.batches().stream().map(Batch::spec).findFirst().orElse(one.spec());
                known.put(
                        group,
                        new Offer(
                                Cost.of(plan),
                                provider.size(spec.size()),
                                plan.platform().map(CreatePlan.Platform::architecture).orElse(""),
                                provider.type().billing(),
                                spec.resolved().containsKey(MachineSpec.SOLD_OUT),
                                now));
                unconfirmed.remove(group);
            } catch (BeltException e) {
                board.failed(group, GroupAction.ADD, e, false);
            }
        }
        return Optional.ofNullable(known.get(group));
    }

    /// Asks the provider again, and returns whether its offer is unchanged.
    boolean confirm(Group group) throws InterruptedException {
        Offer before = known.get(group);
        unconfirmed.add(group);
        return find(group)
                        .filter(now ->
                                before != null
                                        && now.soldOut() == before.soldOut()
                                        && now.price().equals(before.price())
                                        && now.size().equals(before.size()))
                        .isPresent()
                && !unconfirmed.contains(group);
    }

    Situation.Supply supply(Group group) {
        Offer offer = known.get(group);
        if (unconfirmed.contains(group)
                || (offer != null && offer.soldOut())
                || board.blocks(group, GroupAction.ADD)) {
            return Situation.Supply.UNAVAILABLE;
        }
        return board.status()
                        .findFailure(group.pattern(), GroupAction.ADD)
                        .filter(failure -> failure.code().equals(ProviderProblem.QUOTA.id()))
                        .isPresent()
                ? Situation.Supply.AT_QUOTA
                : Situation.Supply.AVAILABLE;
    }

    /// What a member costs. Its listed price counts if it differs from a new machine: it has another size, or is stopped.
    ///
    /// @param gone whether the provider no longer has the machine
    Member.Bill bill(Group group, Member member, @Nullable Machine machine, boolean gone) {
        if (machine == null) {
            return Member.Bill.AS_NEW;
        }
        Offer offer = known.get(group);
        boolean sameSize =
                machine.size().equals(group.machines().size())
                        || (offer != null && machine.size().equals(offer.size().text()));
        if (gone && member.isDeadWithData()) {
            return new Member.Bill(sameSize, Optional.of(Cost.NONE));
        }
        BigDecimal hourly = machine.pricePerHour();
        if (hourly == null
                || (offer != null && sameSize && machine.state() != MachineState.STOPPED)) {
            return new Member.Bill(sameSize, Optional.empty());
        }
        // Listings have hourly prices only; the offer shows how many hours the vendor bills in a
        // month.
        Price usual = offer == null ? null : offer.price().price();
        Price price =
                usual == null || usual.perHour().signum() == 0
                        ? Price.hourly(hourly)
                        : new Price(
                                hourly,
                                hourly.multiply(usual.perMonth())
                                        .divide(usual.perHour(), MathContext.DECIMAL64));
        return new Member.Bill(sameSize, Optional.of(new Cost(price)));
    }

    /// How long a machine can stay without costing more.
    Duration prepaid(Group group, Machine machine) {
        Offer offer = known.get(group);
        return offer == null || offer.price().isNothing()
                ? Duration.ZERO
                : offer.billing().prepaid(machine.createdAt(), clock.instant());
    }
}

package belt.operations.up.autoscale;

import belt.core.BeltException;
import belt.model.state.GroupAction;
import belt.operations.machines.machine.Cost;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.Group;
import belt.provider.CreateRequest;
import belt.provider.MachineProvider;
import belt.provider.MachineSize;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What one machine of a group costs and has. Its provider is asked once an hour. Not thread-safe.
public final class Offers {
    private static final Duration LIFE = Duration.ofHours(1);

    private final GroupOrders orders;
    private final InstantSource clock;
    private final StatusBoard board;

    /// By all that the file says of the group.
    private final Map<Group, Offer> known = new HashMap<>();

    record Offer(Cost price, MachineSize size, Instant asked) {}

    public Offers(GroupOrders orders, InstantSource clock, StatusBoard board) {

        this.orders = orders;
        this.clock = clock;
        this.board = board;
    }

    /// Empty if the provider has never answered.
    Optional<Offer> find(Group group) throws InterruptedException {
        Instant now = clock.instant();
        Offer last = known.get(group);

        if ((last == null || now.isAfter(last.asked().plus(LIFE)))
                && !board.blocks(group, GroupAction.ADD)) {
            ClusterFile.Machines machines = group.machines();
            try (MachineProvider provider = orders.openForPrices(group)) {
                // a name that exists would cost nothing
                CreateRequest one =
                        orders.request(group, List.of(machines.names().getFirst() + "-0"));
                known.put(
                        group,
                        new Offer(
                                Cost.of(provider.plan(one)), provider.size(machines.size()), now));
            } catch (BeltException e) {
                board.failed(group, GroupAction.ADD, e, false);
            }
        }
        return Optional.ofNullable(known.get(group));
    }
}

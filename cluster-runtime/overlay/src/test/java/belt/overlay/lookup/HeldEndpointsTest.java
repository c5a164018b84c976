package belt.overlay.lookup;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.Gateway;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.api.NetworkMessage.ServiceKey;
import belt.api.NetworkMessage.ServingChange;
import belt.model.Meta;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.ServiceId;
import belt.overlay.table.NetworkTable;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Node 1, which has been told of a task on each of three nodes.
class HeldEndpointsTest {
    private static final String NETWORK = "n";
    private static final long LATER = HeldEndpoints.TIME.toNanos();

    private final NetworkTable table = new NetworkTable();
    private final HeldEndpoints held = new HeldEndpoints(() -> "192.0.2.1");

    private static Endpoint task(String id, long node, String address) {
        return new Endpoint(
                new EndpointKey(NETWORK, id),
                node,
                "192.0.2." + node,
                List.of(address),
                new ServiceId("web"),
                List.of(),
                true);
    }

    private static Endpoint on(long node) {
        return task("t" + node, node, "10.0.0." + node);
    }

    private static Gateway gateway(long node) {
        return new Gateway(node, "192.0.2." + node);
    }

    private static NetworkUpdate full(boolean partial, long... nodes) {
        var spec =
                new NetworkSpec(
                        "ingress", Map.of(), "overlay", Map.of(), false, false, true, false,
                        "default", Map.of(), List.of(), "");
        var network = new Network(NETWORK, Meta.NEW, spec, 4096, List.of());
        return new NetworkUpdate(
                true,
                1,
                List.of(new NetworkDelivery(network, 4789, 0, false, partial)),
                List.of(),
                LongStream.of(nodes).mapToObj(HeldEndpointsTest::on).toList(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                LongStream.of(nodes).mapToObj(HeldEndpointsTest::gateway).toList(),
                List.of());
    }

    private void apply(NetworkUpdate update) {
        table.apply(held.keep(update, table, 0));
    }

    private void tell(Endpoint endpoint) {
        apply(
                NetworkUpdate.nothing(2)
                        .plus(
                                List.of(endpoint),
                                List.of(),
                                List.of(gateway(endpoint.node())),
                                List.of()));
    }

    @BeforeEach
    void knowsAll() {
        apply(full(false, 1, 2, 3));
    }

    @Test
    void whatAFullUpdateLeavesOutRestsAndThenGoes() {
        apply(full(true, 1, 2));

        assertThat(table.endpoints(NETWORK))
                .containsExactlyInAnyOrder(on(1), on(2), on(3).resting());
        assertThat(table.gateways()).contains(gateway(3));
        assertThat(held.contains(NETWORK, "10.0.0.3")).isTrue();
        assertThat(held.contains(NETWORK, "10.0.0.2")).isFalse();
        assertThat(held.expire(table, LATER - 1)).isEmpty();

        table.apply(held.expire(table, LATER).orElseThrow());
        assertThat(table.endpoints(NETWORK)).containsExactlyInAnyOrder(on(1), on(2));
        assertThat(table.gateways()).containsExactly(gateway(1), gateway(2));
        assertThat(held.isEmpty()).isTrue();
    }

    @Test
    void whatIsToldAgainStays() {
        apply(full(true, 1, 2));
        tell(on(3).resting());

        assertThat(held.isEmpty()).isTrue();
        assertThat(table.endpoints(NETWORK)).contains(on(3).resting());
    }

    @Test
    void anAddressHasOneOwner() {
        apply(full(true, 1, 2));
        Endpoint successor = task("new", 2, "10.0.0.3");
        tell(successor);

        assertThat(table.endpoints(NETWORK)).containsExactlyInAnyOrder(on(1), on(2), successor);
        assertThat(held.contains(NETWORK, "10.0.0.3")).isFalse();
    }

    @Test
    void ownTasksAndThoseOfWholeNetworksAreGoneAtOnce() {
        apply(full(false, 1, 2));
        assertThat(table.endpoints(NETWORK)).containsExactlyInAnyOrder(on(1), on(2));

        apply(full(true, 2));
        assertThat(table.endpoints(NETWORK)).containsExactly(on(2));
    }

    @Test
    void oneThatIsWithdrawnByItselfIsHeldToo() {
        var change = new ServingChange(NETWORK, ServingChange.To.WITHDRAWN, List.of("t3", "never"));
        apply(
                new NetworkUpdate(
                        false,
                        2,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(change)));

        assertThat(table.endpoints(NETWORK))
                .containsExactlyInAnyOrder(on(1), on(2), on(3).resting());
        assertThat(held.expire(table, LATER).orElseThrow().removedEndpoints())
                .containsExactly(on(3).key());
    }

    private static NetworkUpdate onDemand(NetworkService... services) {
        NetworkUpdate update = full(false);
        Network network = update.networks().getFirst().network();
        return update.withNetworks(
                        List.of(new NetworkDelivery(network, 4789, 0, false, false, true)))
                .plusServices(List.of(services), List.of());
    }

    private static NetworkService subscribed(String name, String address) {
        var id = new ServiceId(name);
        return new NetworkService(
                new ServiceKey(NETWORK, id),
                List.of(name),
                List.of(address),
                List.of(id),
                List.of(),
                "");
    }

    private static Endpoint container(int number) {
        return new Endpoint(
                new EndpointKey(NETWORK, "c" + number),
                2,
                "192.0.2.2",
                List.of("10.0.1." + number),
                null,
                List.of(),
                true);
    }

    private void define(NetworkService service) {
        apply(NetworkUpdate.nothing(2).plusServices(List.of(service), List.of()));
    }

    @Test
    void aVirtualAddressDisplacesAHeldEndpoint() {
        apply(onDemand(subscribed("db", "10.0.0.3")));
        assertThat(table.endpoints(NETWORK)).containsExactly(on(2));
    }

    @Test
    void theEndpointsOfAnEndedSubscriptionGetNoNewConnections() {
        define(subscribed("web", "10.0.0.100"));
        apply(onDemand());
        assertThat(table.endpoints(NETWORK))
                .containsExactlyInAnyOrder(on(2).resting(), on(3).resting());
    }

    @Test
    void subscribingToOneContainerKeepsTheOthersOfItsNode() {
        tell(container(1));
        tell(container(2));
        apply(onDemand());
        tell(container(1));
        assertThat(table.endpoints(NETWORK)).contains(container(2));
    }

    @Test
    void aHeldServiceLeavesOnlyItsCurrentAliases() {
        var former =
                new NetworkService(on(2).owner(), List.of("old.example"), List.of("10.0.0.100"));
        var current = new NetworkService(on(2).owner(), List.of("new.example"), List.of());
        define(former);
        apply(onDemand(current));
        assertThat(table.services(NETWORK)).containsExactly(former);

        table.apply(held.expire(table, LATER).orElseThrow());
        assertThat(table.services(NETWORK)).containsExactly(current);
    }
}

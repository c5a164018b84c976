package belt.control.allocator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.migration.StateMigration;
import belt.control.ops.ServiceOps;
import belt.control.problem.ControlProblem;
import belt.core.RandomId;
import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.store.Action;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PortAllocatorTest {
    private final SteppedCluster cluster = new SteppedCluster();

    private static PortConfig ingress(int target, int published) {
        return new PortConfig("", Protocol.TCP, target, published, PublishMode.INGRESS);
    }

    private static PortConfig host(int target, int published) {
        return new PortConfig("", Protocol.TCP, target, published, PublishMode.HOST);
    }

    private static ServiceSpec spec(String name, PortConfig... ports) {
        return Specs.withEndpoint(
                Specs.replicated(name, 1), new EndpointSpec(EndpointMode.VIP, List.of(ports)));
    }

    private List<PortConfig> choose(ServiceId id, ServiceSpec spec) {
        return cluster.store.read(view -> PortAllocator.choose(view, id, spec));
    }

    private List<PortConfig> choose(ServiceSpec spec) {
        return choose(new ServiceId(RandomId.next()), spec);
    }

    private Service create(ServiceSpec spec) {
        Service service = Specs.service(spec).withPorts(choose(spec));
        cluster.propose(new Action.PutService(service, 0));
        return service;
    }

    @Test
    void aReleasedNumberGoesToAnotherServiceOnlyWhenNoneIsUnused() {
        var services =
                new ServiceOps(cluster.store, cluster.log, PortAllocator::choose, cluster.clock);
        Service unrecorded = create(spec("older", ingress(80, 0)));
        StateMigration.run(cluster.store, cluster.log);
        services.remove(unrecorded.id());
        services.remove(services.create(spec("web", ingress(80, 0))));

        assertThat(choose(spec("db", ingress(5432, 0)))).containsExactly(ingress(5432, 30_002));
        assertThat(choose(spec("web", ingress(81, 0), ingress(80, 0))))
                .containsExactly(ingress(81, 30_002), ingress(80, 30_001));

        create(
                spec(
                        "rest",
                        IntStream.rangeClosed(30_002, 32_767)
                                .mapToObj(port -> ingress(port, port))
                                .toArray(PortConfig[]::new)));
        assertThat(choose(spec("db", ingress(5432, 0)))).containsExactly(ingress(5432, 30_000));
    }

    @Test
    void choosesTheNextFreeNumberForEachProtocol() {
        create(spec("one", ingress(80, 0), ingress(81, 30_001)));
        var udp = new PortConfig("", Protocol.UDP, 53, 0, PublishMode.INGRESS);
        assertThat(choose(spec("two", ingress(80, 0), udp)))
                .containsExactly(ingress(80, 30_002), udp.withPublished(30_000));
    }

    @Test
    void keepsANumberThatItChoseBefore() {
        create(spec("one", ingress(80, 0)));
        Service two = create(spec("two", ingress(80, 0)));
        cluster.remove(cluster.store.read(v -> v.serviceByName("one").orElseThrow().id()));
        assertThat(choose(two.id(), spec("two", ingress(81, 0), ingress(80, 0))))
                .containsExactly(ingress(81, 30_000), ingress(80, 30_001));
    }

    @Test
    void anotherPortWithTheSameTargetGetsANumberOfItsOwn() {
        Service web = create(spec("web", ingress(80, 8080)));
        assertThat(choose(web.id(), spec("web", ingress(80, 0), ingress(80, 8080))))
                .containsExactly(ingress(80, 30_000), ingress(80, 8080));
    }

    @Test
    void refusesAPortThatAnotherServiceHas() {
        Service api = create(spec("api", ingress(80, 8080)));
        Service edge = create(spec("edge", host(80, 9090)));
        assertThatThrownBy(() -> choose(spec("web", ingress(80, 8080))))
                .hasMessage(
                        "port '8080' is already in use by service 'api' (%s) as an ingress port",
                        api.id())
                .hasFieldOrPropertyWithValue("code", ControlProblem.PORT_TAKEN);
        assertThatThrownBy(() -> choose(spec("web", host(80, 8080))))
                .hasMessageContaining("as an ingress port");
        assertThatThrownBy(() -> choose(spec("web", ingress(80, 9090))))
                .hasMessage(
                        "port '9090' is already in use by service 'edge' (%s) as a host-published"
                                + " port",
                        edge.id());
        assertThat(choose(spec("web", host(80, 9090)))).containsExactly(host(80, 9090));
        assertThat(choose(api.id(), spec("api", ingress(80, 8080)))).hasSize(1);
    }

    @Test
    void leavesHostPortsToTheNodes() {
        assertThat(choose(spec("web", host(80, 0)))).containsExactly(host(80, 0));
    }
}

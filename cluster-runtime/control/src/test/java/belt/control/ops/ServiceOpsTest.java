package belt.control.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.TaskBudget;
import belt.model.UpdateStatus;
import belt.store.Action;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceOpsTest {
    private final SteppedCluster cluster = new SteppedCluster();
    private final ServiceOps services =
            new ServiceOps(cluster.store, cluster.log, (_, _, _) -> List.of(), cluster.clock);

    private Service service(ServiceId id) {
        return cluster.store.read(view -> view.service(id).orElseThrow());
    }

    @Test
    void whatTheControlPlaneWritesMeanwhileRefusesNoUpdate() {
        ServiceId id = services.create(Specs.replicated("web", 1));
        Service seen = service(id);
        var status =
                new UpdateStatus(
                        UpdateStatus.State.COMPLETED,
                        cluster.clock.instant(),
                        cluster.clock.instant(),
                        "update completed");
        cluster.propose(
                new Action.PutService(seen.withUpdateStatus(status), seen.meta().version()));

        services.update(id, seen.meta().version(), Specs.replicated("web", 2));

        assertThat(service(id).spec()).isEqualTo(Specs.replicated("web", 2));
    }

    @ParameterizedTest
    @CsvSource({"256, 155000", "512, 320000", "1024, 640000", "2048, 1280000"})
    void aHeapHoldsTheTasksThatTheSizingGuideStates(long heapMiB, long tasks) {
        assertThat(TaskBudget.limitOfHeap(heapMiB << 20)).isBetween(tasks, tasks + tasks / 20);
    }

    @Test
    void refusesMoreTasksThanTheManagersMemoryHolds() {
        var small =
                new ServiceOps(
                        cluster.store,
                        cluster.log,
                        (_, _, _) -> List.of(),
                        new TaskCapacity(100),
                        cluster.clock);
        small.create(Specs.replicated("db", 30));
        ServiceId web = small.create(Specs.replicated("web", 70));

        assertThatThrownBy(() -> small.create(Specs.replicated("api", 1)))
                .hasMessageEndingWith(
                        "the managers have memory for 100 tasks in total: service api can have 0, not 1; see belt help control.too-many-tasks")
                .hasFieldOrPropertyWithValue("code", ControlProblem.TOO_MANY_TASKS);
        assertThatThrownBy(() ->
                        small.update(
                                web,
                                service(web).meta().version(),
                                Specs.replicated("web", 1_000_000)))
                .hasMessageContaining("service web can have 70, not 1000000");
        small.update(web, service(web).meta().version(), Specs.replicated("web", 7));
        small.create(Specs.replicated("api", 63));
        small.remove(web);
        var port = new PortConfig("", Protocol.TCP, 80, 8080, PublishMode.INGRESS);
        assertThatThrownBy(() ->
                        small.create(
                                Specs.withEndpoint(
                                        Specs.replicated("front", 4),
                                        new EndpointSpec(EndpointMode.VIP, List.of(port)))))
                .hasMessageContaining("service front can have 3, not 4");
    }

    /// As the docker command sends it when it scales a service of `belt up`.
    @Test
    void theTagLatestIsNoOtherImage() {
        ServiceId id = services.create(image("hello"));
        services.update(id, service(id).meta().version(), image("hello:latest"));
        assertThat(service(id).spec()).isEqualTo(image("hello"));
        services.update(id, service(id).meta().version(), image("hello:2"));
        assertThat(service(id).spec()).isEqualTo(image("hello:2"));
    }

    private static ServiceSpec image(String image) {
        return Specs.withTask(
                Specs.replicated("web", 1),
                task -> task.withContainer(task.container().change().image(image).build()));
    }

    @Test
    void aServiceKeepsItsNameAndMode() {
        ServiceId id = services.create(Specs.global("web"));
        long seen = service(id).meta().version();
        for (ServiceSpec other : List.of(Specs.replicated("web", 3), Specs.global("shop"))) {
            assertThatThrownBy(() -> services.update(id, seen, other))
                    .isInstanceOfSatisfying(
                            BeltException.class,
                            e -> assertThat(e.code()).isEqualTo(ControlProblem.UNSUPPORTED));
        }
    }

    @Test
    void aSecondRollbackTakesTheFirstBack() {
        ServiceId id = services.create(image("hello"));
        services.update(id, service(id).meta().version(), image("hello:2"));
        for (String image : List.of("hello", "hello:2", "hello")) {
            services.rollback(id, service(id).meta().version());
            assertThat(service(id).spec()).isEqualTo(image(image));
        }
    }

    @Test
    void whoSawAnotherSpecIsRefused() {
        ServiceId id = services.create(Specs.replicated("web", 1));
        long seen = service(id).meta().version();
        services.update(id, seen, Specs.replicated("web", 2));

        for (long version : List.of(seen, service(id).meta().version() + 1)) {
            assertThatThrownBy(() -> services.update(id, version, Specs.replicated("web", 3)))
                    .hasMessageContaining("update out of sequence");
        }
    }

    /// Clients such as shepherd compare both to see whether their update changed anything.
    @Test
    void aSpecThatIsSentAgainBecomesThePreviousOne() {
        ServiceId id = services.create(Specs.replicated("web", 1));
        long specVersion = service(id).specVersion();
        services.update(id, service(id).meta().version(), Specs.replicated("web", 1));
        assertThat(service(id).previousSpec()).isEqualTo(service(id).spec());
        assertThat(service(id).specVersion()).isEqualTo(specVersion);
    }
}

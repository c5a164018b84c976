package belt.control.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.allocator.PortAllocator;
import belt.control.loop.LoopDriver;
import belt.control.ops.ServiceOps;
import belt.core.BeltException;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.RelayedQuery;
import belt.model.Service;
import belt.model.TaskState;
import belt.model.deploy.AdoptionOrder;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Expectation;
import belt.model.deploy.TimeLimit;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.image.ClusterImage;
import belt.model.state.StackReleases;
import belt.pki.ClusterCa;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.Proposer;
import belt.store.StoreProblem;
import belt.store.TxResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// A {@link SteppedCluster} that runs deployments. Its jobs succeed, and its leader can be killed at a transaction of a deployment.
final class DeployingCluster implements NodeSessions {
    static final TimeLimit LIMIT = new TimeLimit(Duration.ofMinutes(5), true);

    final SteppedCluster cluster = new SteppedCluster();
    final NodeId node;

    /// The state of the node's containers of Docker Compose.
    String oldContainers = "running";

    /// Whether jobs end as soon as they run.
    boolean completesJobs = true;

    /// Asked before each transaction of a deployment.
    BooleanSupplier kills = () -> false;

    /// Whether the transaction at which the leader dies is committed.
    BooleanSupplier commitsAnyway = () -> false;

    private boolean dead;
    private int submitted;
    private LoopDriver driver;

    DeployingCluster(ClusterCa ca) {
        cluster.propose(new Action.PutCluster(Specs.cluster(ca), 0));
        node = cluster.join(Specs.withDeployments(Specs.node("node1"))).id();
        driver = lead();
    }

    private LoopDriver lead() {
        dead = false;
        cluster.lead();
        Proposer log = this::propose;
        return new Deployments(
                        cluster.store,
                        log,
                        new ServiceOps(cluster.store, log, PortAllocator::choose, cluster.clock),
                        this,
                        cluster.clock,
                        Runnable::run)
                .driver();
    }

    private CompletableFuture<TxResult> propose(List<Action> actions) {
        if (!dead && !kills.getAsBoolean()) {
            return cluster.log.propose(actions);
        }
        if (!dead && commitsAnyway.getAsBoolean()) {
            var _ = cluster.log.propose(actions);
        }
        dead = true;
        return CompletableFuture.failedFuture(
                new BeltException.Unreachable(
                        StoreProblem.NOT_LEADER, "this manager is no longer the leader"));
    }

    DeploymentOps ops() {
        return new DeploymentOps(cluster.store, cluster.log);
    }

    /// The stack `shop` as it is now.
    DeploymentRequest.Basis basis() {
        return cluster.store.read(view ->
                new DeploymentRequest.Basis(
                        view.resource(StackReleases.KIND, "shop")
                                .map(stored -> stored.meta().version())
                                .orElse(0L),
                        view.services().stream()
                                .collect(
                                        Collectors.toMap(
                                                each -> each.id().value(),
                                                each -> each.meta().version()))));
    }

    String nextId() {
        return "d" + (submitted + 1);
    }

    /// @return the deployment's ID
    String submit(DeploymentKind kind, List<DeploymentStep> steps, List<Expectation> verification) {
        String id = "d" + ++submitted;
        ops().submit(
                        new DeploymentRequest(
                                id,
                                "shop",
                                kind,
                                basis(),
                                kind == DeploymentKind.DEPLOYMENT ? List.of("migrate") : List.of(),
                                steps,
                                verification,
                                LIMIT),
                        new ChangeAuthor("ada", "belt deploy"));
        return id;
    }

    DeploymentState state(String id) {
        return cluster.store.read(view -> view.find(DeploymentState.KIND, id)).orElseThrow();
    }

    DeploymentState finish(String id) {
        for (int round = 0; !state(id).hasEnded(); round++) {
            assertThat(round).as("rounds of %s", state(id)).isLessThan(1_000);
            pass(Duration.ofSeconds(1));
        }
        return state(id);
    }

    /// One look of the deployments, and then this time for the other loops.
    void pass(Duration time) {
        cluster.settle();
        cluster.step(driver);
        if (dead) {
            driver.close();
            cluster.stopLeading();
            driver = lead();
        }
        cluster.settle();
        for (Service job :
                cluster.store.read(view ->
                        view.services().stream()
                                .filter(each -> each.spec().job() && completesJobs)
                                .toList())) {
            cluster.tasks(job.id()).stream()
                    .filter(task -> task.state() == TaskState.RUNNING)
                    .forEach(task -> cluster.end(task, TaskState.COMPLETE));
        }
        cluster.pass(time);
    }

    Optional<Service> find(String name) {
        return cluster.store.read(view -> view.serviceByName(name));
    }

    @Override
    public boolean name(ClusterImage image) {
        return true;
    }

    @Override
    public Optional<String> findArchitecture(ClusterImage image) {
        return Optional.empty();
    }

    @Override
    public Optional<NodeVolumes> survey(NodeId asked) {
        return Optional.empty();
    }

    @Override
    public RelayedQuery.Reply order(NodeId asked, String project, AdoptionOrder order) {
        oldContainers =
                switch (order) {
                    case AdoptionOrder.Stop _ -> "stopped";
                    case AdoptionOrder.Finish _ -> "removed";
                    case AdoptionOrder.Undo _ ->
                            oldContainers.equals("removed") ? "removed" : "running";
                    case AdoptionOrder.Prepare _, AdoptionOrder.RecordFiles _ -> oldContainers;
                };
        return new RelayedQuery.Reply(200, "", Duration.ZERO);
    }
}

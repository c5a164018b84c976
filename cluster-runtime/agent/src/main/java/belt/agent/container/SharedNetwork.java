package belt.agent.container;

import belt.agent.problem.AgentProblem;
import belt.core.BeltException;
import belt.engine.ContainerState;
import belt.engine.DockerEngine;
import belt.engine.NewContainer;
import belt.linux.NetNamespace;
import belt.model.ContainerSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a container in the network namespace of another service's container, the owner. It has no effect on other containers.
final class SharedNetwork {
    private static final Logger LOG = LoggerFactory.getLogger(SharedNetwork.class);
    private static final String OWNER = "belt.network-owner";

    private final String service;
    private final DockerEngine engine;
    private final ContainerWatch watch;
    private final AtomicBoolean following = new AtomicBoolean();

    /// Saves asking the engine for as long as nothing changes.
    private volatile long ownerPid;

    SharedNetwork(ContainerSpec spec, DockerEngine engine, ContainerWatch watch) {
        this.service = spec.networkService();
        this.engine = engine;
        this.watch = watch;
    }

    NewContainer join(NewContainer wanted) throws InterruptedException {
        return service.isEmpty() ? wanted : wanted.inNetworkOf(requireOwner().id(), OWNER);
    }

    /// Whether an existing container can start again. The engine cannot give it another owner.
    boolean isCurrent(ContainerState container) throws InterruptedException {
        return service.isEmpty() || requireOwner().id().equals(container.labels().get(OWNER));
    }

    /// @throws BeltException.Unreachable so that the task tries again
    private ContainerState requireOwner() throws InterruptedException {
        return owners().stream()
                .findFirst()
                .orElseThrow(() ->
                        new BeltException.Unreachable(
                                AgentProblem.NO_NETWORK,
                                "waiting for a container of "
                                        + service
                                        + ", whose network it shares"));
    }

    private List<ContainerState> owners() throws InterruptedException {
        var running = new ArrayList<ContainerState>();
        for (String id : engine.list(TaskLabels.SERVICE_NAME + "=" + service).keySet()) {
            engine.find(id).filter(each -> each.pid() != 0).ifPresent(running::add);
        }
        running.sort(Comparator.comparing(ContainerState::name));
        return running;
    }

    /// A restarted or replaced owner has a new namespace, and leaves the container without interfaces. This then stops the container, so
    /// that its next task joins the new namespace. Idempotent.
    void follow(ContainerState container, Future<?> exit) {
        if (!service.isEmpty() && following.compareAndSet(false, true)) {
            checkLater(container, exit);
        }
    }

    private void checkLater(ContainerState container, Future<?> exit) {
        watch.later(() -> Thread.startVirtualThread(() -> check(container, exit)));
    }

    private void check(ContainerState container, Future<?> exit) {
        if (exit.isDone() || !Files.exists(NetNamespace.of(container.pid()).file())) {
            return;
        }
        try {
            if (!shares(container, ownerPid)) {
                List<ContainerState> owners = owners();
                ownerPid =
                        owners.stream()
                                .mapToLong(ContainerState::pid)
                                .filter(pid -> shares(container, pid))
                                .findFirst()
                                .orElse(0);
                if (ownerPid == 0 && !owners.isEmpty()) {
                    LOG.info(
                            "restarting container {}: {} has a new network",
                            container.name(),
                            service);
                    engine.stop(container.id());
                }
            }
        } catch (BeltException e) {
            LOG.debug(
                    "checking the network of container {} failed: {}",
                    container.name(),
                    e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return;
        }
        checkLater(container, exit);
    }

    private static boolean shares(ContainerState container, long pid) {
        try {
            return Files.isSameFile(
                    NetNamespace.of(container.pid()).file(), NetNamespace.of(pid).file());
        } catch (IOException _) {
            return false; // the process has ended
        }
    }
}

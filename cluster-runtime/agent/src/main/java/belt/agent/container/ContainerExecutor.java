package belt.agent.container;

import belt.agent.bind.ProjectFiles;
import belt.agent.image.NodeImages;
import belt.agent.sqlite.LogCheckpoint;
import belt.agent.task.Controller;
import belt.agent.task.Executor;
import belt.agent.task.StartLimiter;
import belt.agent.task.TaskWork;
import belt.agent.timer.Timer;
import belt.engine.ContainerState;
import belt.engine.DockerEngine;
import belt.model.NodeId;
import belt.model.TaskId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs tasks as containers of the node's engine.
public final class ContainerExecutor implements Executor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerExecutor.class);

    private final DockerEngine engine;
    private final NodeId node;
    private final ContainerWatch watch;
    private final ImagePulls images;
    private final @Nullable ProjectFiles projectFiles;
    private final StartLimiter startLimiter;
    private final ContainerNetworks networks;

    /// For a node without cluster networks.
    public ContainerExecutor(
            DockerEngine engine, NodeId node, StartLimiter startLimiter, Timer timer) {
        this(engine, node, startLimiter, timer, ContainerNetworks.NONE);
    }

    public ContainerExecutor(
            DockerEngine engine,
            NodeId node,
            StartLimiter startLimiter,
            Timer timer,
            ContainerNetworks networks) {
        this(engine, node, startLimiter, timer, networks, null);
    }

    /// @param clusterImages null on a node that keeps no images of the cluster
    public ContainerExecutor(
            DockerEngine engine,
            NodeId node,
            StartLimiter startLimiter,
            Timer timer,
            ContainerNetworks networks,
            @Nullable NodeImages clusterImages) {
        this.networks = networks;
        this.engine = engine;
        this.node = node;
        this.startLimiter = startLimiter;
        this.watch = new ContainerWatch(engine, timer);
        this.images = new ImagePulls(engine, clusterImages);
        this.projectFiles = clusterImages == null ? null : clusterImages.projectFiles();
    }

    @Override
    public Controller controller(TaskWork work) {
        networks.nameServers(work.id(), work.spec().task().container().dns().nameservers());
        return new ContainerController(
                work, engine, watch, images, projectFiles, startLimiter, networks);
    }

    @Override
    public void sweep(Predicate<TaskId> held) throws InterruptedException {
        for (var found : engine.list(TaskLabels.ofNode(node)).entrySet()) {
            var creator = new TaskId(found.getValue().getOrDefault(TaskLabels.TASK_ID, ""));
            ContainerState container = engine.find(found.getKey()).orElse(null);
            if (container != null && !held.test(TaskLabels.owner(container))) {
                LOG.info(
                        "removing container {} of task {}: not assigned to this node",
                        container.id(),
                        TaskLabels.owner(container));
                // By name, in case another task has taken over the container since it was
                // inspected.
                engine.stop(container.name());
                new LogCheckpoint(engine.volumes()).runIfReadable(container.name());
                engine.remove(container.name());
                networks.nameDirectory()
                        .filter(_ -> creator.value().matches("\\w+"))
                        .ifPresent(directory -> new NameFiles(directory, creator).delete());
            }
        }
    }

    @Override
    public List<TaskId> runningInSlot(TaskWork work, List<String> volumes)
            throws InterruptedException {
        var tasks = new ArrayList<TaskId>();
        for (var found : engine.listRunningWith(volumes).entrySet()) {
            if (found.getValue()
                    .getOrDefault(TaskLabels.TASK_NAME, "")
                    .startsWith(work.slotName() + ".")) {
                engine.find(found.getKey()).map(TaskLabels::owner).ifPresent(tasks::add);
            }
        }
        return tasks;
    }

    /// Stops watching; the containers continue.
    @Override
    public void close() {
        watch.close();
    }
}

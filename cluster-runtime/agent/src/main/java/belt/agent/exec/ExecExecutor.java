package belt.agent.exec;

import belt.agent.problem.AgentProblem;
import belt.agent.task.Controller;
import belt.agent.task.Executor;
import belt.agent.task.StartLimiter;
import belt.agent.task.TaskWork;
import belt.agent.timer.Timer;
import belt.core.BeltException;
import belt.core.Loop;
import belt.linux.CgroupLayout;
import belt.linux.ControlGroup;
import belt.linux.MountTable;
import belt.model.TaskId;
import belt.overlay.kernel.TaskNetworks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs tasks as plain processes in mount, pid, UTS and IPC namespaces and a control group of their own. Tasks with
/// addresses on the cluster's networks also have a network namespace, the others use the node's network. Needs root and
/// util-linux on the node, but no engine.
public final class ExecExecutor implements Executor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ExecExecutor.class);

    /// A task's control group is this and its id.
    public static final String GROUP = "belt-exec/";

    private final Path folder;
    private final CgroupLayout layout;
    private final StartLimiter startLimiter;
    private final ExecWatch watch;
    private final ExecNetwork network;

    /// All processes use the node's network.
    ///
    /// @param folder holds the tasks' folders, `exec` in beltd's state folder
    public ExecExecutor(Path folder, StartLimiter startLimiter, Timer timer, InstantSource clock) {
        this(folder, startLimiter, timer, clock, null);
    }

    /// @param folder holds the tasks' folders, `exec` in beltd's state folder
    /// @param networks the cluster's; null = all processes use the node's network
    public ExecExecutor(
            Path folder,
            StartLimiter startLimiter,
            Timer timer,
            InstantSource clock,
            @Nullable TaskNetworks networks) {
        this.folder = folder;
        this.layout = CgroupLayout.detect(MountTable.own());
        this.startLimiter = startLimiter;
        this.watch = new ExecWatch(timer, clock);
        this.network = new ExecNetwork(networks, new ProcessPorts());
    }

    public Loop loop() {
        return watch.loop();
    }

    @Override
    public Controller controller(TaskWork work) {
        network.takeNameServers(work);
        return new ExecController(
                work,
                taskFolder(work.id().value()),
                group(work.id().value()),
                watch,
                startLimiter,
                network);
    }

    private ExecFolder taskFolder(String task) {
        return new ExecFolder(folder.resolve(task));
    }

    private ControlGroup group(String task) {
        return layout.group(GROUP + task);
    }

    @Override
    public void sweep(Predicate<TaskId> held) throws InterruptedException {
        for (String task : found()) {
            if (!held.test(new TaskId(task))) {
                LOG.info("removing process of task {}: not assigned to this node", task);
                ExecController.clear(taskFolder(task), group(task), network);
            }
        }
    }

    private List<String> found() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.map(each -> each.getFileName().toString()).toList();
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    AgentProblem.JOURNAL_UNUSABLE, "cannot read directory " + folder, e);
        }
    }

    /// Stops watching; the processes keep running.
    @Override
    public void close() {
        watch.close();
    }
}

package belt.daemon.testkit;

import belt.agent.task.Controller;
import belt.agent.task.Executor;
import belt.agent.task.TaskWork;
import belt.model.TaskId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// The executor of one machine. Like an engine, it keeps its tasks while beltd restarts.
final class FakeExecutor implements Executor {
    /// What an engine reports of a container that ran when the power failed.
    private static final int POWER_LOST = 255;

    private static final int KILLED = 137;

    private final String machine;
    private final FakeTasks rules;
    private final Map<TaskId, FakeTask> tasks = new ConcurrentHashMap<>();

    FakeExecutor(String machine, FakeTasks rules) {
        this.machine = machine;
        this.rules = rules;
    }

    @Override
    public Controller controller(TaskWork work) {
        return tasks.computeIfAbsent(work.id(), _ -> rules.add(new FakeTask(work, machine, rules)))
                .controller();
    }

    @Override
    public void sweep(Predicate<TaskId> held) {
        for (FakeTask task : List.copyOf(tasks.values())) {
            if (!held.test(task.id())) {
                task.exit(KILLED);
                tasks.remove(task.id());
            }
        }
    }

    void losePower() {
        tasks.values().forEach(task -> task.exit(POWER_LOST));
    }

    Optional<FakeTask> findTask(TaskId id) {
        return Optional.ofNullable(tasks.get(id));
    }
}

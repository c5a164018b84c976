package belt.simulator;

import belt.agent.task.Controller;
import belt.agent.task.Executor;
import belt.agent.task.Exit;
import belt.agent.task.Observation;
import belt.agent.task.TaskWork;
import belt.engine.LogQuery;
import belt.model.TaskId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Runs nothing and reports every task as running at once.
public final class InstantExecutor implements Executor {
    private final Consumer<TaskWork> onStart;

    public InstantExecutor(Consumer<TaskWork> onStart) {
        this.onStart = onStart;
    }

    @Override
    public Controller controller(TaskWork work) {
        return new InstantController(work);
    }

    @Override
    public void sweep(Predicate<TaskId> held) {}

    private final class InstantController implements Controller {
        private final CompletableFuture<Exit> exit = new CompletableFuture<>();
        private final TaskWork work;

        InstantController(TaskWork work) {
            this.work = work;
        }

        @Override
        public Observation prepare() {
            return Observation.NONE;
        }

        @Override
        public Observation start() {
            onStart.accept(work);
            return Observation.NONE;
        }

        @Override
        public CompletionStage<Exit> exit() {
            return exit;
        }

        @Override
        public Observation stop() {
            exit.complete(Exit.of(0, Observation.NONE));
            return Observation.NONE;
        }

        @Override
        public void remove() {}

        @Override
        public void logs(LogQuery query, LogQuery.Sink sink) throws InterruptedException {
            String time = query.timestamps() ? Instant.now() + " " : "";
            sink.line(1, (time + "started\n").getBytes(StandardCharsets.UTF_8));
        }
    }
}

package belt.control.slot;

import belt.model.NodeId;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.Task;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// The nodes on which running tasks will be replaced. The updater asks before it stops a task, and the scheduler answers and later places
/// the replacement accordingly. Soft state, for any thread.
public final class Replacements {
    /// The replacement of one task.
    public static final class Replacement {
        private final Service service;
        private final Task old;
        private volatile @Nullable NodeId node;
        private volatile boolean ended;

        /// @param service with the new spec
        public Replacement(Service service, Task old) {
            this.service = service;
            this.old = old;
        }

        public Service service() {
            return service;
        }

        public Task old() {
            return old;
        }

        /// Whether the scheduler has released the old task's resources.
        public boolean hasEnded() {
            return ended;
        }

        /// Null until the scheduler has answered, or if no node is eligible.
        public @Nullable NodeId node() {
            return node;
        }
    }

    /// @param preferred the answer if that node can take the replacement; null for no preference
    public record Question(
            Replacement replacement,
            @Nullable NodeId preferred,
            CompletableFuture<Optional<NodeId>> result) {
        public void answer(@Nullable NodeId node) {
            replacement.node = node;
            result.complete(Optional.ofNullable(node));
        }
    }

    private final Map<ServiceId, Map<Long, Replacement>> services = new ConcurrentHashMap<>();
    private final Queue<Question> questions = new ConcurrentLinkedQueue<>();
    private volatile Runnable wakeScheduler = () -> {};

    public void onQuestion(Runnable wake) {
        wakeScheduler = wake;
    }

    /// Asks where the replacement would go if the old task had ended.
    public CompletionStage<Optional<NodeId>> ask(
            Replacement replacement, @Nullable NodeId preferred) {
        services.computeIfAbsent(replacement.service.id(), _ -> new ConcurrentHashMap<>())
                .put(replacement.old.slot(), replacement);
        var question = new Question(replacement, preferred, new CompletableFuture<>());
        questions.add(question);
        wakeScheduler.run();
        return question.result();
    }

    /// The oldest unanswered questions. If there are more, the scheduler is woken again.
    public List<Question> questions(int limit) {
        questions.removeIf(each -> each.result().isDone());
        List<Question> oldest = questions.stream().limit(limit).toList();
        if (oldest.size() == limit) {
            wakeScheduler.run();
        }
        return oldest;
    }

    /// Records that the scheduler has seen the end of a task.
    public void ended(Task task) {
        Replacement replacement = of(task.serviceId()).get(task.slot());
        if (replacement != null && replacement.old.id().equals(task.id())) {
            replacement.ended = true;
        }
    }

    /// By slot.
    public Map<Long, Replacement> of(ServiceId service) {
        return services.getOrDefault(service, Map.of());
    }

    public void remove(ServiceId service, long slot) {
        Map<Long, Replacement> slots = services.get(service);
        if (slots != null) {
            slots.remove(slot);
        }
    }

    public void remove(ServiceId service) {
        services.remove(service);
    }

    public void clear() {
        services.clear();
    }
}

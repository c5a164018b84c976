package belt.agent.backup;

import belt.api.Message;
import belt.api.VolumeMessage;
import belt.core.Deadline;
import belt.model.TaskId;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupPlan;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.SnapshotListing;
import belt.model.backup.SnapshotPage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Carries the calls of backup tasks over the agent's session, and repeats them until a leader answers. Thread-safe.
public final class BackupSession {
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LEADER_TIMEOUT = Duration.ofMinutes(5);

    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, CompletableFuture<VolumeMessage.BackupReply>> open =
            new ConcurrentHashMap<>();
    private volatile Predicate<Message> send = _ -> false;

    /// @param sender returns false if there is no session
    public void connected(Predicate<Message> sender) {
        send = sender;
    }

    public void received(VolumeMessage.BackupReply reply) {
        Optional.ofNullable(open.get(reply.number())).ifPresent(waiting -> waiting.complete(reply));
    }

    RepositoryRequest requireRequest(TaskId task) throws IOException, InterruptedException {
        return Optional.ofNullable(call(task, null, List.of(), null).request())
                .orElseThrow(() -> new BackupFailure("the leader has no request for this job"));
    }

    /// Returns once the listing is stored.
    void report(TaskId task, SnapshotListing listing) throws IOException, InterruptedException {
        for (SnapshotPage page : SnapshotPage.split(listing)) {
            var _ = call(task, null, List.of(), page);
        }
    }

    BackupLeader leaderOf(TaskId task) {
        return new BackupLeader() {
            @Override
            public BackupPlan plan() throws IOException, InterruptedException {
                return Objects.requireNonNull(call(task, null, List.of(), null).plan());
            }

            @Override
            public void report(BackupEvent event) throws IOException, InterruptedException {
                var _ = call(task, event, List.of(), null);
            }

            @Override
            public Map<String, Boolean> running(List<String> lockOwners)
                    throws IOException, InterruptedException {
                return call(task, null, lockOwners, null).running();
            }
        };
    }

    /// @return a reply with a plan
    private VolumeMessage.BackupReply call(
            TaskId task,
            @Nullable BackupEvent event,
            List<String> lockOwners,
            @Nullable SnapshotPage page)
            throws BackupFailure, InterruptedException {
        Deadline deadline = Deadline.in(LEADER_TIMEOUT);
        String error = "the node is not connected";
        do {
            long number = numbers.incrementAndGet();
            var pending = new CompletableFuture<VolumeMessage.BackupReply>();
            open.put(number, pending);
            try {
                if (send.test(
                        new VolumeMessage.BackupCall(number, task, event, lockOwners, page))) {
                    VolumeMessage.BackupReply reply =
                            pending.get(REPLY_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                    if (reply.plan() != null) {
                        return reply;
                    }
                    error = reply.error();
                }
            } catch (ExecutionException | TimeoutException _) {
                error = "the leader is not responding";
            } finally {
                open.remove(number);
            }
        } while (deadline.pause(Duration.ofSeconds(1)));
        throw new BackupFailure("the leader did not confirm the backup: " + error);
    }
}

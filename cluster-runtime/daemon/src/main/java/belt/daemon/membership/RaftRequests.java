package belt.daemon.membership;

import belt.agent.Agent;
import belt.api.RoleMessage;
import belt.model.ManagerPeer;
import belt.raft.RaftStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's requests to the leader to join or leave the Raft group. Thread-safe.
final class RaftRequests {
    private static final Logger LOG = LoggerFactory.getLogger(RaftRequests.class);
    private static final Duration ANSWER = Duration.ofSeconds(10);

    private final Agent agent;
    private final Consumer<Runnable> retry;
    private final AtomicReference<@Nullable ManagerPeer> announcing = new AtomicReference<>();
    private final AtomicReference<@Nullable CompletableFuture<String>> raftLeft =
            new AtomicReference<>();

    /// @param retry runs an attempt after a pause, unless the worker role has ended
    RaftRequests(Agent agent, Consumer<Runnable> retry) {
        this.agent = agent;
        this.retry = retry;
    }

    static boolean isMember(ManagerRole activeRole) {
        RaftStatus.Role role = activeRole.raft().status().role();
        return role == RaftStatus.Role.LEADER || role == RaftStatus.Role.FOLLOWER;
    }

    /// Asks the leader to add this node's Raft server to the group, until it is a member.
    void announceManager(ManagerPeer peer, ManagerRole activeRole) {
        if (isMember(activeRole)) {
            return;
        }
        if (announcing.getAndSet(peer) == null) {
            announce();
        }
    }

    /// Whether this node still asks to be added to the Raft group.
    boolean isAnnouncing() {
        return announcing.get() != null;
    }

    void announce() {
        ManagerPeer peer = announcing.get();
        if (peer == null) {
            return;
        }
        agent.send(
                new RoleMessage.RaftJoin(
                        peer.raftAddress(), peer.clusterAddress(), peer.apiAddress()));
    }

    void received(RoleMessage.RaftJoined answer) {
        if (answer.error().isEmpty()) {
            announcing.set(null);
        } else {
            LOG.info("not a manager yet, retrying: {}", answer.error());
            retry.accept(this::announce);
        }
    }

    /// Asks the leader to remove this node from the Raft group.
    ///
    /// @return whether it is no member any more
    boolean leave() throws InterruptedException {
        if (!agent.connected()) {
            return false;
        }
        var answer = new CompletableFuture<String>();
        raftLeft.set(answer);
        agent.send(new RoleMessage.RaftLeave());
        String error;
        try {
            error = answer.get(ANSWER.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException _) {
            error = "no response within " + ANSWER.toSeconds() + " s";
        }
        if (!error.isEmpty()) {
            LOG.warn("node is still a member of the Raft group: {}", error);
        }
        return error.isEmpty();
    }

    void received(RoleMessage.RaftLeft answer) {
        CompletableFuture<String> waiting = raftLeft.get();
        if (waiting != null) {
            waiting.complete(answer.error());
        }
    }
}

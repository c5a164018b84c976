package belt.http.swarm.node;

import belt.core.Deadline;
import belt.http.relay.Engine;
import belt.http.relay.LeaderForwarder;
import belt.http.server.ClientRights;
import belt.http.server.Exchange;
import belt.http.server.Router;
import belt.model.AccessEvent;
import belt.model.NodeId;
import belt.spec.ApiError;
import belt.spec.Rpc;
import belt.store.Store;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Routes each request about the cluster: handled here if this node is the leader, forwarded if another manager is,
/// otherwise refused with Docker's error text. While managers elect a leader, requests wait for it; after a timeout
/// further ones are refused at once, until there is a leader again (swarm-semantics §6.2).
public final class LeaderGate {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final String NOT_MANAGER = "This node is not a swarm manager. ";

    public static final String NOT_MEMBER =
            NOT_MANAGER
                    + "Use \"docker swarm init\" or \"docker swarm join\" to connect this node to"
                    + " swarm and try again.";

    private final LocalNode node;
    private final LeaderForwarder forwarder;
    private volatile boolean lastWaitTimedOut;

    public LeaderGate(LocalNode node, LeaderForwarder forwarder) {
        this.node = node;
        this.forwarder = forwarder;
    }

    /// Handles a request on the leader.
    @FunctionalInterface
    public interface OnLeader {
        void answer(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
                throws IOException, InterruptedException;
    }

    public Router.RouteHandler onLeader(OnLeader handler) {
        return (exchange, parts) -> {
            var wait = new LeaderWait();
            ApiError trouble = attempt(handler, exchange, parts);
            while (trouble != null) {
                if (!wait.pause()) {
                    lastWaitTimedOut = true;
                    throw trouble;
                }
                trouble = attempt(handler, exchange, parts);
            }
        };
    }

    /// @return null if the request was handled; else the error to send if there is no new leader
    private @Nullable ApiError attempt(OnLeader handler, Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        switch (node.standing()) {
            case LocalNode.Standing.Leading leading -> {
                lastWaitTimedOut = false;
                if (exchange.method().equals("GET")) {
                    handler.answer(exchange, parts, leading);
                } else {
                    Runnable release = node.admitChange().orElse(null);
                    if (release == null) {
                        return leaderless();
                    }
                    try (var _ = Requester.of(exchange, hostname(leading.store())).begin()) {
                        handler.answer(exchange, parts, leading);
                    } finally {
                        release.run();
                    }
                }
            }
            case LocalNode.Standing.Following(var store, var leader) -> {
                try {
                    forwarder.forward(
                            exchange,
                            leader,
                            () -> follows(leader),
                            Requester.of(exchange, hostname(store)));
                    lastWaitTimedOut = false;
                } catch (LeaderForwarder.Silent e) {
                    return Rpc.unavailable(String.valueOf(e.getMessage()));
                }
            }
            case LocalNode.Standing.Leaderless _ -> {
                return leaderless();
            }
            case LocalNode.Standing.Locked _ ->
                    throw ApiError.unavailable(
                            "Swarm is encrypted and needs to be unlocked before it can be used."
                                    + " Please use \"docker swarm unlock\" to unlock it.");
            case LocalNode.Standing.Starting _ ->
                    throw ApiError.unavailable(
                            NOT_MANAGER
                                    + "Manager is being prepared or has trouble connecting to"
                                    + " the cluster.");
            case LocalNode.Standing.Worker _ ->
                    throw ApiError.unavailable(
                            NOT_MANAGER
                                    + "Worker nodes can't be used to view or modify cluster"
                                    + " state. Please run this command on a manager node or"
                                    + " promote the current node to a manager.");
            case LocalNode.Standing.NotMember _ -> throw ApiError.unavailable(NOT_MEMBER);
        }
        return null;
    }

    /// The wait of one request. Its limit may grow meanwhile.
    private final class LeaderWait {
        private final boolean hopeless = lastWaitTimedOut;
        private final long begunNanos = System.nanoTime();

        /// @return false, at once, if the time is over
        boolean pause() throws InterruptedException {
            return !hopeless
                    && Deadline.in(forwarder.timeout().minusNanos(System.nanoTime() - begunNanos))
                            .pause(POLL_INTERVAL);
        }
    }

    /// Adds a download of the cluster's keys to the history, which otherwise ignores `GET` requests.
    public void recordDownload(
            Exchange exchange, LocalNode.Standing.Leading leading, AccessEvent event) {
        try (var _ = Requester.of(exchange, hostname(leading.store())).begin()) {
            leading.control()
                    .recordDownload(
                            event,
                            Objects.requireNonNullElse(ClientRights.forwarded(exchange), ""));
        }
    }

    private boolean follows(InetSocketAddress leader) {
        return node.standing() instanceof LocalNode.Standing.Following(_, var now)
                && now.equals(leader);
    }

    private String hostname(Store store) {
        NodeId id = node.facts().id();
        return id == null
                ? ""
                : store.read(view -> view.node(id))
                        .map(each -> each.description().hostname())
                        .orElse(id.value());
    }

    /// Handles a query if this node is the leader.
    @FunctionalInterface
    public interface Here<T> {
        /// @return a JSON tree: a map or a list
        Object answer(T state) throws IOException;
    }

    /// Requests data from the leader that this node needs for its own response.
    ///
    /// @param body JSON, or null for none
    /// @param here handles the request if this node is the leader
    /// @return empty on nodes that are not managers
    /// @throws ApiError with the leader's error, or if there is no leader
    public Optional<Object> ask(
            String method,
            String target,
            byte @Nullable [] body,
            Here<LocalNode.Standing.Leading> here)
            throws IOException, InterruptedException {
        var wait = new LeaderWait();
        do {
            switch (node.standing()) {
                case LocalNode.Standing.Leading leading -> {
                    lastWaitTimedOut = false;
                    if (method.equals("GET")) {
                        return Optional.of(here.answer(leading));
                    }
                    Runnable release = node.admitChange().orElse(null);
                    if (release != null) {
                        try {
                            return Optional.of(here.answer(leading));
                        } finally {
                            release.run();
                        }
                    }
                }
                case LocalNode.Standing.Following(_, var leader) -> {
                    try {
                        Engine.Answer answer =
                                forwarder.ask(leader, () -> follows(leader), method, target, body);
                        if (answer.status() < 400) {
                            lastWaitTimedOut = false;
                            return Optional.of(
                                    Objects.requireNonNullElse(answer.value(), Map.of()));
                        }
                        if (answer.status() != 503) {
                            throw refusal(answer);
                        }
                    } catch (LeaderForwarder.Silent e) {
                        // the next attempt may find a new leader
                    }
                }
                case LocalNode.Standing.Leaderless _ -> {}
                case LocalNode.Standing.Locked _,
                        LocalNode.Standing.Starting _,
                        LocalNode.Standing.Worker _,
                        LocalNode.Standing.NotMember _ -> {
                    return Optional.empty();
                }
            }
        } while (wait.pause());
        lastWaitTimedOut = true;
        throw leaderless();
    }

    private static ApiError refusal(Engine.Answer answer) throws IOException {
        return new ApiError(
                answer.status(),
                answer.json().find("message") instanceof String text
                        ? text
                        : "the leader returned status " + answer.status());
    }

    /// Reads the cluster's state from the leader, or from this manager while there is no leader.
    ///
    /// @param target the equivalent request to the leader
    /// @return empty on nodes that are not managers
    public Optional<Object> find(String target, Here<Store> here)
            throws IOException, InterruptedException {
        try {
            return ask("GET", target, null, leading -> here.answer(leading.store()));
        } catch (ApiError e) {
            Optional<Store> own = InfoApi.store(node.standing());
            if (!e.text().equals(leaderless().text()) || own.isEmpty()) {
                throw e;
            }
            return Optional.of(here.answer(own.get()));
        }
    }

    public static ApiError leaderless() {
        return Rpc.unknown(
                "The swarm does not have a leader. It's possible that too few managers are online."
                        + " Make sure more than half of the managers are online.");
    }

    /// Whether this node is the leader now. Long-running responses end when it no longer is.
    public boolean isLeading() {
        return node.standing() instanceof LocalNode.Standing.Leading;
    }
}

package belt.http.swarm.network;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Loop;
import belt.core.LoopWork;
import belt.core.json.JsonObject;
import belt.http.dto.AttachedContainerJson;
import belt.http.json.JsonBodies;
import belt.http.relay.Engine;
import belt.http.swarm.node.InfoApi;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.model.AttachedContainer;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.NodeId;
import belt.spec.ApiError;
import belt.spec.json.JsonWriter;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The addresses of this node's containers without a service on the cluster's networks: requested from the leader when
/// a container joins, released when it is gone. An attachment's id is a key of the container, a dot, and the network's
/// id. The key is the engine's id of the container, or the value of its label {@link #LABEL} if it joined when it was
/// created.
public final class Attachments implements LoopWork {
    static final String LABEL = "belt.attachment";

    private static final Logger LOG = LoggerFactory.getLogger(Attachments.class);
    private static final Duration KNOWN_HERE = Duration.ofSeconds(5);
    private static final Duration AGAIN = Duration.ofSeconds(5);
    private static final int SHORT_ID_LETTERS = 12;
    private static final String EVENTS =
            "{\"type\":[\"container\"],\"event\":[\"destroy\",\"rename\"]}";

    private final Loop loop = new Loop("attachments", Duration.ofMinutes(15), LOG::warn);
    private final LeaderGate gate;
    private final LocalNode local;
    private final Engine engine;
    private final ClusterNetworks networks;

    /// Keys of containers that are about to join.
    private final Set<String> joining = ConcurrentHashMap.newKeySet();

    private final ReentrantLock lock = new ReentrantLock();

    public Attachments(LeaderGate gate, LocalNode local, Engine engine, ClusterNetworks networks) {
        this.gate = gate;
        this.local = local;
        this.engine = engine;
        this.networks = networks;
    }

    /// Access to the leader on a worker; empty on managers.
    private Optional<WorkerNetworks> worker() {
        return local.standing() instanceof LocalNode.Standing.Worker
                ? networks.onWorker()
                : Optional.empty();
    }

    static String id(String key, String network) {
        return key + "." + network;
    }

    /// Marks a container that may not exist in the engine until {@link #joined}.
    void joining(String key) {
        joining.add(key);
    }

    void joined(String key) {
        joining.remove(key);
    }

    /// Requests a container's addresses from the leader.
    ///
    /// @param spec the network by its id; with the requested addresses, or none
    /// @throws ApiError with the leader's error
    AttachedContainer attach(
            String key, String container, List<String> aliases, NetworkAttachment spec)
            throws IOException, InterruptedException {
        NodeId self = local.facts().id();
        if (self == null) {
            throw LeaderGate.leaderless();
        }
        return put(
                new AttachedContainer(
                        id(key, spec.network()), self, container, List.copyOf(aliases), spec));
    }

    private AttachedContainer put(AttachedContainer wanted)
            throws IOException, InterruptedException {
        Optional<WorkerNetworks> worker = worker();
        if (worker.isPresent()) {
            return worker.get().attach(wanted);
        }
        byte[] body = JsonBodies.bytes(json -> AttachedContainerJson.write(json, wanted));
        Object given =
                gate.ask(
                                "POST",
                                ClusterNetworksApi.ATTACH,
                                body,
                                leading -> ClusterNetworksApi.attach(leading, body))
                        .orElseThrow(LeaderGate::leaderless);
        return AttachedContainerJson.read(JsonBodies.parse(JsonBodies.document(given)));
    }

    /// Whether this node knows an attachment.
    boolean isKnown(String id) {
        return own().stream().anyMatch(each -> each.id().equals(id));
    }

    /// The attachments of this node's containers, as far as it knows them.
    private List<AttachedContainer> own() {
        NodeId self = local.facts().id();
        return worker().map(WorkerNetworks::attached)
                .or(() ->
                        InfoApi.store(local.standing())
                                .map(store ->
                                        store.read(view ->
                                                view.attachedContainers().stream()
                                                        .filter(each -> each.node().equals(self))
                                                        .toList())))
                .orElse(List.of());
    }

    /// Releases addresses.
    void detach(List<String> ids) throws IOException, InterruptedException {
        if (ids.isEmpty()) {
            return;
        }
        Optional<WorkerNetworks> worker = worker();
        if (worker.isPresent()) {
            worker.get().detach(ids);
            return;
        }
        byte[] body =
                JsonBodies.bytes(json -> json.object(o -> o.array("IDs", ids, JsonWriter::value)));
        gate.ask(
                "POST",
                ClusterNetworksApi.DETACH,
                body,
                leading -> ClusterNetworksApi.detach(leading, body));
    }

    /// A network that the leader has already returned. A manager's copy of the cluster's state may lag behind.
    Network network(String id) throws InterruptedException {
        Deadline deadline = Deadline.in(KNOWN_HERE);
        do {
            Optional<WorkerNetworks> worker = worker();
            Optional<Network> found =
                    worker.isPresent()
                            ? worker.get().find(id)
                            : InfoApi.store(local.standing())
                                    .flatMap(store -> store.read(view -> view.network(id)));
            if (found.isPresent()) {
                return found.get();
            }
        } while (deadline.pause(Duration.ofMillis(10)));
        throw ApiError.unavailable("this node lags behind the leader: try again");
    }

    /// Releases the addresses of removed containers, and reports the names of renamed ones.
    void reconcile() throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            List<AttachedContainer> known = own();
            // in this order: a container that had joined by then is in the engine's list
            Set<String> busy = Set.copyOf(joining);
            if (!known.isEmpty()) {
                reconcile(known, busy);
            }
        } finally {
            lock.unlock();
        }
    }

    private record Container(String id, String name) {}

    private void reconcile(List<AttachedContainer> known, Set<String> busy)
            throws IOException, InterruptedException {
        Engine.Answer answer = engine.get("/containers/json?all=1");
        if (answer.status() != 200) {
            return; // without the engine's list no container counts as gone
        }
        Map<String, Container> present = byKey(answer.objects());
        var gone = new ArrayList<String>();
        for (AttachedContainer each : known) {
            String key = each.id().substring(0, each.id().indexOf('.'));
            Container container = present.get(key);
            if (busy.contains(key)) {
                continue;
            }
            if (container == null) {
                gone.add(each.id());
            } else if (!each.container().equals(container.name())) {
                put(named(each, container));
            }
        }
        detach(gone);
    }

    private static Map<String, Container> byKey(List<JsonObject> list) {
        var present = new HashMap<String, Container>();
        for (JsonObject each : list) {
            List<String> names = each.texts("Names");
            if (!names.isEmpty()) {
                String id = each.text("Id");
                var container = new Container(id, names.getFirst().replaceFirst("^/", ""));
                present.put(id, container);
                present.put(each.text("Labels", LABEL), container);
            }
        }
        return present;
    }

    private static AttachedContainer named(AttachedContainer before, Container container) {
        var aliases = new LinkedHashSet<>(before.aliases());
        aliases.add(
                container.id().substring(0, Math.min(SHORT_ID_LETTERS, container.id().length())));
        return new AttachedContainer(
                before.id(),
                before.node(),
                container.name(),
                List.copyOf(aliases),
                before.attachment());
    }

    @Override
    public Loop loop() {
        return loop;
    }

    /// Reconciles whenever the engine removes or renames a container, until the thread is interrupted.
    @Override
    public void run() {
        try {
            do {
                try {
                    follow();
                } catch (IOException | UncheckedIOException | ApiError | BeltException e) {
                    LOG.debug(
                            "cannot release the addresses of removed containers now: {}",
                            e.toString());
                }
            } while (Deadline.in(AGAIN).pause(AGAIN));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// @throws IOException if it failed, so that it is repeated without another event
    private void round() throws IOException, InterruptedException {
        var failure = new AtomicReference<>("");
        boolean ran =
                loop.attempt(() -> {
                    try {
                        reconcile();
                    } catch (IOException | ApiError | BeltException e) { // no engine or no leader
                        failure.set(e.toString());
                    }
                });
        if (!ran || !"".equals(failure.get())) {
            throw new IOException("the round failed: " + failure.get());
        }
    }

    private void follow() throws IOException, InterruptedException {
        long since = Instant.now().getEpochSecond();
        round();
        engine.lines(
                "/events?since="
                        + since
                        + "&filters="
                        + URLEncoder.encode(EVENTS, StandardCharsets.UTF_8),
                _ -> {
                    try {
                        round();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw new InterruptedIOException("interrupted");
                    }
                });
    }
}

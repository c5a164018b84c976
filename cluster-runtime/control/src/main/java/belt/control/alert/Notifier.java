package belt.control.alert;

import belt.control.ops.ResourceOps;
import belt.core.Secret;
import belt.core.codec.MalformedException;
import belt.model.ClusterRestore;
import belt.model.ResourceType;
import belt.model.StoredResource;
import belt.model.health.AlertDelivery;
import belt.model.health.AlertReceiver;
import belt.model.health.ClusterProblem;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a channel for each stored receiver, and stores what it has acknowledged. Delivery is at least once: if the leader fails between
/// a request and that write, its successor repeats the alert. The monitor of this object guards the channels.
public final class Notifier {
    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);
    private final Store store;
    private final Proposer proposer;
    private final WebhookSender sender;
    private final Map<String, AlertChannel> channels = new HashMap<>();
    private CompletableFuture<?> saving = CompletableFuture.completedFuture(true);

    public Notifier(Store store, Proposer proposer, WebhookSender sender) {
        this.store = store;
        this.proposer = proposer;
        this.sender = sender;
    }

    /// The problems that some webhook knows as open.
    public List<ClusterProblem> announced() {
        return deliveries().values().stream().flatMap(each -> each.problems().stream()).toList();
    }

    /// Starts the requests that are due, and waits for nothing.
    public synchronized void update(List<ClusterProblem> problems, Instant now) {
        // A trial restore has the URLs of the original, whose failure its heartbeats would hide.
        if (store.read(view -> view.restore().filter(ClusterRestore::trial).isPresent())) {
            return;
        }
        Map<String, AlertReceiver> receivers = all(AlertReceiver.KIND);
        Map<String, AlertDelivery> stored = deliveries();
        channels.entrySet()
                .removeIf(each ->
                        !each.getValue()
                                .delivered()
                                .receiver()
                                .equals(receivers.get(each.getKey())));
        var writes = new ArrayList<Action>();
        boolean mute = areAllWebhooksFailing();
        receivers.forEach((name, receiver) -> {
            var nothing = new AlertDelivery(receiver, List.of());
            AlertDelivery saved = stored.getOrDefault(name, nothing);
            AlertChannel channel =
                    channels.computeIfAbsent(
                            name,
                            _ ->
                                    new AlertChannel(
                                            name,
                                            saved.receiver().equals(receiver) ? saved : nothing,
                                            alert -> send(name, alert)));
            if (!mute || receiver.format() != AlertReceiver.Format.HEARTBEAT) {
                channel.update(problems, now);
            }
            StoredResource next = AlertDelivery.KIND.encode(name, channel.delivered());
            if (!next.equals(AlertDelivery.KIND.encode(name, saved))) {
                writes.add(new Action.PutResource(next, Action.ANY_VERSION));
            }
        });
        stored.keySet().stream()
                .filter(name -> !receivers.containsKey(name))
                .forEach(name ->
                        writes.add(
                                new Action.RemoveResource(
                                        AlertDelivery.KIND.name(), name, Action.ANY_VERSION)));
        if (!writes.isEmpty() && saving.isDone()) {
            saving = proposer.propose(writes);
        }
    }

    /// A missing heartbeat is then the only way left to reach the operator.
    private boolean areAllWebhooksFailing() {
        List<AlertChannel> webhooks =
                channels.values().stream()
                        .filter(each ->
                                each.delivered().receiver().format()
                                        != AlertReceiver.Format.HEARTBEAT)
                        .toList();
        return !webhooks.isEmpty() && webhooks.stream().noneMatch(each -> each.error().isEmpty());
    }

    /// The errors of the receivers that are failing, by name.
    public synchronized Map<String, String> errors() {
        var errors = new HashMap<String, String>();
        channels.forEach((name, channel) -> errors.put(name, channel.error()));
        errors.values().removeIf(String::isEmpty);
        return errors;
    }

    /// Sends a test to all receivers at once, and waits for them.
    ///
    /// @return each receiver's error by name; empty for a success
    public Map<String, String> test(Instant now) {
        var requests = new HashMap<String, CompletableFuture<String>>();
        all(AlertReceiver.KIND)
                .keySet()
                .forEach(name -> requests.put(name, send(name, Alert.test(now))));
        var errors = new TreeMap<String, String>();
        requests.forEach((name, request) -> errors.put(name, request.join()));
        return errors;
    }

    private CompletableFuture<String> send(String name, Alert alert) {
        return store.read(view -> view.resource(AlertReceiver.KIND, name))
                .map(stored ->
                        sender.send(
                                Secret.of(
                                        new String(
                                                new ResourceOps(store, proposer)
                                                        .secret(stored)
                                                        .toArray(),
                                                StandardCharsets.UTF_8)),
                                alert.toRequest(AlertReceiver.KIND.decode(stored))))
                .orElseGet(() -> CompletableFuture.completedFuture("the webhook was removed"));
    }

    private Map<String, AlertDelivery> deliveries() {
        return all(AlertDelivery.KIND);
    }

    private <T extends Record> Map<String, T> all(ResourceType<T> type) {
        var values = new HashMap<String, T>();
        for (StoredResource stored : store.read(view -> List.copyOf(view.resources(type)))) {
            try {
                values.put(stored.name(), type.decode(stored));
            } catch (MalformedException e) {
                LOG.debug(
                        "ignoring {} {} of a newer version: {}",
                        type.name(),
                        stored.name(),
                        e.getMessage());
            }
        }
        return values;
    }
}

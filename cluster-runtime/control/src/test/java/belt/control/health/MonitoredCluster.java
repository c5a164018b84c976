package belt.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.alert.Notifier;
import belt.control.alert.WebhookSender;
import belt.control.ops.ResourceOps;
import belt.core.Bytes;
import belt.core.Secret;
import belt.core.json.JsonReader;
import belt.model.ManagerPeer;
import belt.model.NodeId;
import belt.model.ResourceChange;
import belt.model.ResourceType;
import belt.model.Role;
import belt.model.health.AlertReceiver;
import belt.pki.ClusterCa;
import belt.store.Action;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// A stepped cluster with two nodes, a health monitor and the JSON webhook `ops`. A receiver's URL is its name.
final class MonitoredCluster {
    final SteppedCluster cluster = new SteppedCluster();
    final Map<NodeId, Boolean> managers = new HashMap<>();

    /// Replaces the successful response of a receiver.
    final Map<String, CompletableFuture<String>> responses = new HashMap<>();

    final NodeId manager;
    final NodeId worker;
    HealthMonitor monitor;
    private final Map<String, List<WebhookSender.Request>> requests = new HashMap<>();

    MonitoredCluster() {
        cluster.propose(new Action.PutCluster(Specs.cluster(ClusterCa.create(cluster.clock)), 0));
        manager =
                cluster.join(
                                Specs.node("m1")
                                        .withRole(
                                                Role.MANAGER,
                                                new ManagerPeer("m1:2378", "m1:2377", "")))
                        .id();
        worker = cluster.join(Specs.node("w1")).id();
        cluster.lead();
        addReceiver("ops", AlertReceiver.Format.JSON);
        monitor = newMonitor();
    }

    private HealthMonitor newMonitor() {
        return new HealthMonitor(
                cluster.store,
                () -> managers,
                new Notifier(
                        cluster.store,
                        cluster.log,
                        (url, request) -> {
                            CompletableFuture<String> response = responses.get(url.reveal());
                            if (response != null) {
                                return response;
                            }
                            received(url.reveal()).add(request);
                            return CompletableFuture.completedFuture("");
                        }),
                cluster.clock);
    }

    void addReceiver(String name, AlertReceiver.Format format) {
        new ResourceOps(cluster.store, cluster.log)
                .apply(
                        ResourceChange.put(
                                        AlertReceiver.KIND,
                                        name,
                                        0,
                                        AlertReceiver.of("shop", format, Secret.of(name)))
                                .withSecret(Bytes.of(name.getBytes(StandardCharsets.UTF_8))));
    }

    <T extends Record> void put(ResourceType<T> type, String name, T value) {
        cluster.propose(new Action.PutResource(type.encode(name, value), Action.ANY_VERSION));
    }

    void changeLeader() {
        monitor.close();
        cluster.stopLeading();
        cluster.lead();
        monitor = newMonitor();
    }

    void pass(long seconds) {
        for (long passed = 0; passed < seconds; passed += HealthMonitor.INTERVAL.toSeconds()) {
            cluster.pass(HealthMonitor.INTERVAL);
            monitor.tick();
        }
    }

    List<WebhookSender.Request> received(String receiver) {
        return requests.computeIfAbsent(receiver, _ -> new ArrayList<>());
    }

    /// What `ops` has received since the last call, as `started CODE SUBJECT` and `resolved CODE SUBJECT`.
    List<String> takeAlerts() {
        var lines = new ArrayList<String>();
        for (WebhookSender.Request request : received("ops")) {
            for (String change : List.of("started", "resolved")) {
                if (JsonReader.parse(request.body()) instanceof Map<?, ?> body
                        && body.get(change) instanceof List<?> problems) {
                    problems.stream()
                            .map(Map.class::cast)
                            .forEach(each ->
                                    lines.add(
                                            change
                                                    + " "
                                                    + each.get("code")
                                                    + " "
                                                    + each.get("subject")));
                }
            }
        }
        received("ops").clear();
        return lines;
    }

    /// Lets time pass, in which `ops` must receive exactly these alerts.
    void expect(long seconds, String... alerts) {
        pass(seconds);
        assertThat(takeAlerts()).containsExactlyInAnyOrder(alerts);
    }
}

package belt.operations.membership.upgrade;

import belt.client.ClusterClient;
import belt.client.TaskGroup;
import belt.model.drain.DisruptionLimit;
import belt.operations.membership.upgrade.NodeUpgradePlan.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/// Chooses nodes that can be down together while every service keeps most of its tasks. It reads each service and node once, so a new one
/// is needed after tasks have moved. Not thread-safe.
final class DisruptionBudget implements Waves.Budget {

    private static final int IDS_PER_REQUEST = 50;

    private final ClusterClient client;

    /// By service ID, how many more tasks may stop.
    private final Map<String, Long> spare = new HashMap<>();

    /// The number of running tasks by node ID and service ID.
    private final Map<String, Map<String, Long>> running = new HashMap<>();

    DisruptionBudget(ClusterClient client) {
        this.client = client;
    }

    @Override
    public List<Step> select(List<Step> candidates, int size) {
        read(candidates);
        var left = new HashMap<>(spare);
        var chosen = new ArrayList<Step>();
        for (Step step : candidates) {
            Map<String, Long> tasks = running.getOrDefault(step.node().id(), Map.of());
            boolean fits =
                    tasks.entrySet().stream()
                            .allMatch(each ->
                                    each.getValue()
                                            <= left.getOrDefault(each.getKey(), Long.MAX_VALUE));
            if (chosen.isEmpty() || (fits && chosen.size() < size)) {
                chosen.add(step);
                tasks.forEach((service, count) ->
                        left.computeIfPresent(service, (_, before) -> before - count));
            }
        }
        return chosen;
    }

    private void read(List<Step> candidates) {
        if (running.isEmpty()) {
            client.services().list().stream()
                    .filter(service -> !service.isJob())
                    .forEach(service ->
                            spare.put(
                                    service.id(),
                                    DisruptionLimit.of(service.spec(), service.desired())
                                            - service.missing()));
        }
        List<String> ids =
                candidates.stream()
                        .map(step -> step.node().id())
                        .filter(id -> !running.containsKey(id))
                        .toList();
        ids.forEach(id -> running.put(id, new HashMap<>()));
        for (TaskGroup group : runningOn(ids)) {
            running.computeIfAbsent(group.key().nodeId(), _ -> new HashMap<>())
                    .merge(group.key().serviceId(), (long) group.size(), Long::sum);
        }
    }

    private List<TaskGroup> runningOn(List<String> ids) {
        return ids.stream()
                .gather(Gatherers.windowFixed(IDS_PER_REQUEST))
                .flatMap(some -> client.tasks().groups(Map.of("node", some)).stream())
                .filter(group -> group.key().running())
                .toList();
    }
}

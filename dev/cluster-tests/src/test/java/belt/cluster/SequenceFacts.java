package belt.cluster;

import belt.cluster.SequenceMachine.Container;
import belt.core.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/// What one tool's copy of a project looks like at one moment.
///
/// @param containers by service and replica, as in `web#1`
/// @param values the facts. The key of a container's fact starts with the container's key, as in `web#1 state`
/// @param settled false while a container is starting or restarting
record SequenceFacts(
        Map<String, Container> containers, Map<String, String> values, boolean settled) {
    static final String ABSENT = "(none)";
    static final SequenceFacts EMPTY = new SequenceFacts(Map.of(), Map.of(), true);

    String value(String key) {
        return values.getOrDefault(key, ABSENT);
    }

    /// Reads the current facts. The identity of each container is described relative to these facts.
    SequenceFacts next(List<SequenceMachine> machines, int seed)
            throws IOException, InterruptedException {
        Map<String, Container> current = replicas(machines, seed);
        var facts = new TreeMap<String, String>();
        boolean ready = true;
        for (var entry : current.entrySet()) {
            Map<String, String> own = describe(entry.getValue());
            ready &=
                    own.containsKey("build")
                            || entry.getValue().text("/State/Status").matches("exited|created");
            own.forEach((key, value) -> facts.put(entry.getKey() + " " + key, value));
        }
        for (int port : SequenceGenerator.ports(seed)) {
            var pages = new TreeSet<String>();
            for (SequenceMachine machine : machines) {
                pages.add(machine.findPage(port).orElse(ABSENT));
            }
            facts.put("port " + port, String.join(" and ", pages));
        }
        return new SequenceFacts(current, facts, ready);
    }

    private Map<String, String> describe(Container container)
            throws IOException, InterruptedException {
        var facts = new HashMap<String, String>();
        if (container.isRunning()) {
            container
                    .probe()
                    .lines()
                    .map(line -> line.split(" = ", 2))
                    .forEach(fact -> facts.put(fact[0], fact[1]));
        }
        String identity =
                containers.values().stream()
                        .filter(earlier -> earlier.text("/Id").equals(container.text("/Id")))
                        .map(earlier ->
                                earlier.text("/State/StartedAt")
                                                .equals(container.text("/State/StartedAt"))
                                        ? "kept"
                                        : "restarted")
                        .findAny()
                        .orElse("new");
        String lastExit = facts.remove("last exit");
        facts.put(
                "container",
                identity.equals("restarted") && lastExit != null
                        ? "restarted after a " + lastExit
                        : identity);
        facts.put(
                "state", container.text("/State/Status") + " " + container.text("/State/ExitCode"));
        facts.put(
                "command",
                container.text("/Path") + " " + Json.compact(container.details().list("Args")));
        facts.put("directory", container.text("/Config/WorkingDir"));
        for (String variable : container.details().texts("Config", "Env")) {
            String[] parts = variable.split("=", 2);
            facts.put("env " + parts[0], parts[1]);
        }
        return facts;
    }

    /// Omits stopped containers that have a successor, which belt keeps for their logs.
    private static Map<String, Container> replicas(List<SequenceMachine> machines, int seed)
            throws IOException {
        var all = new ArrayList<Container>();
        for (SequenceMachine machine : machines) {
            all.addAll(machine.containers(seed));
        }
        all.sort(
                Comparator.comparing(Container::slot)
                        .thenComparing(container -> container.text("/Created")));
        var counts = new HashMap<String, Integer>();
        var replicas = new TreeMap<String, Container>();
        for (int i = 0; i < all.size(); i++) {
            Container container = all.get(i);
            if (container.isRunning()
                    || i + 1 == all.size()
                    || !all.get(i + 1).slot().equals(container.slot())) {
                replicas.put(
                        container.service()
                                + "#"
                                + counts.merge(container.service(), 1, Integer::sum),
                        container);
            }
        }
        return replicas;
    }
}

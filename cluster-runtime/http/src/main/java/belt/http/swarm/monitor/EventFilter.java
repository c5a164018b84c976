package belt.http.swarm.monitor;

import belt.http.server.Exchange;
import belt.http.swarm.node.Filters;
import java.util.Set;

/// A client's filter of the cluster's events. Names and ids match partially, as in Docker.
record EventFilter(Filters filters) {
    private static final Set<String> KNOWN =
            Set.of(
                    "config",
                    "container",
                    "daemon",
                    "event",
                    "image",
                    "label",
                    "network",
                    "node",
                    "plugin",
                    "scope",
                    "secret",
                    "service",
                    "type",
                    "volume");
    private static final Set<String> KINDS =
            Set.of(
                    "config",
                    "container",
                    "daemon",
                    "image",
                    "network",
                    "node",
                    "plugin",
                    "secret",
                    "service",
                    "volume");

    static EventFilter of(Exchange exchange) {
        return new EventFilter(Filters.parse(exchange, KNOWN));
    }

    /// Whether events about tasks are asked for.
    boolean wantsTasks() {
        return filters.all("type").contains(ClusterEvent.TASK);
    }

    boolean passes(ClusterEvent event) {
        return filters.any("scope", "swarm"::equals)
                && filters.any("type", event.type()::equals)
                && filters.any("event", event.action()::equals)
                && filters.labels("label", event.attributes())
                && named(event);
    }

    private boolean named(ClusterEvent event) {
        if (filters.has(event.type())) {
            return filters.any(
                    event.type(),
                    word ->
                            event.id().contains(word)
                                    || event.attributes().getOrDefault("name", "").contains(word));
        }
        return KINDS.stream().noneMatch(filters::has); // the filter is for another kind of object
    }
}

package belt.model.placement;

import belt.model.GenericResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The resources and ports of one node, and what its tasks have reserved. Not thread-safe.
public final class Capacity {
    /// By kind, and by `KIND=VALUE` for named resources.
    private final Map<String, Long> generic = new HashMap<>(0);

    private final Map<Demand.Port, Long> ports = new HashMap<>(0);
    private HostFacts host;
    private long nanoCpus;
    private long memoryBytes;

    public Capacity(HostFacts host) {
        this.host = host;
    }

    Capacity copy() {
        var copy = new Capacity(host);
        copy.generic.putAll(generic);
        copy.ports.putAll(ports);
        copy.nanoCpus = nanoCpus;
        copy.memoryBytes = memoryBytes;
        return copy;
    }

    /// Keeps the reservations.
    public void resize(HostFacts other) {
        host = other;
    }

    public long freeNanoCpus() {
        return host.nanoCpus() - nanoCpus;
    }

    public long freeMemoryBytes() {
        return host.memoryBytes() - memoryBytes;
    }

    /// @param tasks negative to release reservations
    public void reserve(Demand demand, long tasks) {
        nanoCpus += tasks * demand.resources().nanoCpus();
        memoryBytes += tasks * demand.resources().memoryBytes();
        for (GenericResource each : demand.resources().generic()) {
            add(generic, each.kind(), tasks * amount(each));
            if (!each.value().isEmpty()) {
                add(generic, name(each), tasks);
            }
        }
        for (Demand.HostPort port : demand.hostPorts()) {
            add(ports, port, tasks);
        }
        for (Demand.SharedPort port : demand.privatePorts()) {
            add(ports, port, tasks);
            add(ports, port.ofAnyService(), tasks);
        }
    }

    private static <K> void add(Map<K, Long> counts, K key, long delta) {
        counts.merge(key, delta, Long::sum);
        counts.remove(key, 0L);
    }

    public boolean hasCpus(Demand demand) {
        return demand.resources().nanoCpus() <= Math.max(0, freeNanoCpus());
    }

    public boolean hasMemory(Demand demand) {
        return demand.resources().memoryBytes() <= Math.max(0, freeMemoryBytes());
    }

    /// The names of the resources that do not suffice for another task.
    public List<String> missing(Demand demand) {
        var names = new ArrayList<String>();
        if (!hasCpus(demand)) {
            names.add("processors");
        }
        if (!hasMemory(demand)) {
            names.add("memory");
        }
        demand.resources().generic().stream()
                .filter(each -> !hasGeneric(each))
                .forEach(each -> names.add(each.kind()));
        return names;
    }

    private boolean hasGeneric(GenericResource wanted) {
        List<GenericResource> own = host.generic();
        if (own == null) {
            return true;
        }
        if (!wanted.value().isEmpty()
                && (!own.contains(wanted) || generic.containsKey(name(wanted)))) {
            return false;
        }
        long total = 0;
        for (GenericResource each : own) {
            total += each.kind().equals(wanted.kind()) ? amount(each) : 0;
        }
        return total - generic.getOrDefault(wanted.kind(), 0L) >= amount(wanted);
    }

    public boolean isInUse(Demand.HostPort port) {
        return ports.containsKey(port);
    }

    boolean hasResources(Demand demand) {
        for (GenericResource each : demand.resources().generic()) {
            if (!hasGeneric(each)) {
                return false;
            }
        }
        return hasCpus(demand) && hasMemory(demand);
    }

    boolean hasPorts(Demand demand) {
        if (ports.isEmpty()) {
            return true;
        }
        for (Demand.SharedPort port : demand.privatePorts()) {
            if (ports.containsKey(port.ofAnyService()) && !ports.containsKey(port)) {
                return false;
            }
        }
        for (Demand.HostPort port : demand.hostPorts()) {
            if (isInUse(port)) {
                return false;
            }
        }
        return true;
    }

    private static String name(GenericResource named) {
        return named.kind() + "=" + named.value();
    }

    private static long amount(GenericResource each) {
        return each.value().isEmpty() ? each.count() : 1;
    }
}

package belt.control.scheduler;

import belt.control.scheduler.Need.HostPort;
import belt.model.GenericResource;
import belt.model.Node;
import belt.model.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// The nodes with their free resources, by a dense index, updated with each change: the scheduler's only view of the
/// nodes. Numbers are stored in arrays of primitives, so that a scan of all nodes costs two or three nanoseconds per
/// node.
final class NodeTable {
    private static final int NONE = -1;

    private final Map<NodeId, Integer> indexes = new HashMap<>();
    private final List<@Nullable Node> nodes = new ArrayList<>();
    private final List<Map<String, Long>> generics = new ArrayList<>();
    private final List<Map<Need.Port, Integer>> ports = new ArrayList<>();
    private final Deque<Integer> holes = new ArrayDeque<>();
    private final BitSet usable = new BitSet();
    private final LoadOrder order = new LoadOrder();
    private long[] cpus = new long[64];
    private long[] memory = new long[64];
    private int[] tasks = new int[64];

    /// The index of a node; -1 if it is unknown.
    int indexOf(@Nullable NodeId id) {
        return id == null ? NONE : indexes.getOrDefault(id, NONE);
    }

    Node node(int index) {
        Node node = nodes.get(index);
        if (node == null) {
            throw new IllegalStateException("no node at " + index);
        }
        return node;
    }

    boolean has(int index) {
        return index < nodes.size() && nodes.get(index) != null;
    }

    void forEach(IntConsumer each) {
        indexes.values().forEach(each::accept);
    }

    BitSet usable() {
        return usable;
    }

    /// Adds or updates a node.
    int put(Node node) {
        int index = indexOf(node.id());
        if (index == NONE) {
            index = holes.isEmpty() ? append() : holes.pop();
            indexes.put(node.id(), index);
        }
        nodes.set(index, node);
        usable.set(index, node.usable());
        sort(index);
        return index;
    }

    private int append() {
        int index = nodes.size();
        nodes.add(null);
        generics.add(new HashMap<>(0));
        ports.add(new HashMap<>(0));
        if (index >= tasks.length) {
            cpus = Arrays.copyOf(cpus, index * 2);
            memory = Arrays.copyOf(memory, index * 2);
            tasks = Arrays.copyOf(tasks, index * 2);
        }
        return index;
    }

    /// @return its former index; -1 if it was unknown
    int remove(NodeId id) {
        Integer index = indexes.remove(id);
        if (index == null) {
            return NONE;
        }
        nodes.set(index, null);
        generics.set(index, new HashMap<>(0));
        ports.set(index, new HashMap<>(0));
        usable.clear(index);
        order.remove(index);
        cpus[index] = 0;
        memory[index] = 0;
        tasks[index] = 0;
        holes.push(index);
        return index;
    }

    /// Active tasks of all services.
    int tasks(int index) {
        return tasks[index];
    }

    void addTasks(int index, int delta) {
        tasks[index] += delta;
        sort(index);
    }

    private void sort(int index) {
        if (usable.get(index)) {
            order.put(index, Math.max(0, tasks[index]));
        } else {
            order.remove(index);
        }
    }

    /// Processors that no task has reserved, in billionths.
    long freeCpus(int index) {
        return node(index).description().resources().nanoCpus() - cpus[index];
    }

    /// Bytes of memory that no task has reserved.
    long freeMemory(int index) {
        return node(index).description().resources().memoryBytes() - memory[index];
    }

    /// The usable nodes by their number of tasks.
    LoadOrder byLoad() {
        return order;
    }

    /// Reserves (sign 1) or releases (sign −1) the resources of a task.
    void reserve(int index, Need need, int sign) {
        cpus[index] += sign * need.nanoCpus;
        memory[index] += sign * need.memoryBytes;
        for (GenericResource each : need.generic) {
            generics.get(index).merge(each.kind(), sign * amount(each), NodeTable::sumOrNull);
            if (!each.value().isEmpty()) {
                generics.get(index).merge(name(each), (long) sign, NodeTable::sumOrNull);
            }
        }
        for (HostPort port : need.hostPorts) {
            reservePort(index, port, sign);
        }
        for (Need.SharedPort port : need.privatePorts) {
            reservePort(index, port, sign);
            reservePort(index, port.ofAnyService(), sign);
        }
    }

    private void reservePort(int index, Need.Port port, int sign) {
        ports.get(index).merge(port, sign, (a, b) -> a + b == 0 ? null : Integer.valueOf(a + b));
    }

    private static @Nullable Long sumOrNull(Long a, Long b) {
        return a + b == 0 ? null : Long.valueOf(a + b);
    }

    private static String name(GenericResource named) {
        return named.kind() + "=" + named.value();
    }

    private static long amount(GenericResource each) {
        return each.value().isEmpty() ? each.count() : 1;
    }

    boolean hasResources(int index, Need need) {
        if (need.nanoCpus == 0 && need.memoryBytes == 0 && need.generic.isEmpty()) {
            return true;
        }
        return (need.nanoCpus == 0 || freeCpus(index) >= need.nanoCpus)
                && (need.memoryBytes == 0 || freeMemory(index) >= need.memoryBytes)
                && hasGeneric(index, need, node(index).description().resources().generic());
    }

    private boolean hasGeneric(int index, Need need, List<GenericResource> has) {
        for (GenericResource wanted : need.generic) {
            if (!wanted.value().isEmpty()
                    && (!has.contains(wanted) || generics.get(index).containsKey(name(wanted)))) {
                return false;
            }
            long there = 0;
            for (GenericResource each : has) {
                there += each.kind().equals(wanted.kind()) ? amount(each) : 0;
            }
            if (there - generics.get(index).getOrDefault(wanted.kind(), 0L) < amount(wanted)) {
                return false;
            }
        }
        return true;
    }

    boolean hasPorts(int index, Need need) {
        for (Need.SharedPort port : need.privatePorts) {
            if (ports.get(index).containsKey(port.ofAnyService())
                    && !ports.get(index).containsKey(port)) {
                return false;
            }
        }
        for (HostPort port : need.hostPorts) {
            if (ports.get(index).containsKey(port)) {
                return false;
            }
        }
        return true;
    }
}

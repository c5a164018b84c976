package belt.control.scheduler;

import belt.model.Node;
import belt.model.NodeId;
import belt.model.placement.Candidate;
import belt.model.placement.Capacity;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// The nodes with their free resources, by a dense index, updated with each change: the scheduler's only view of the
/// nodes.
final class NodeTable {
    private static final int NONE = -1;

    private record Row(Node node, Candidate candidate, Capacity capacity) {}

    private final Map<NodeId, Integer> indexes = new HashMap<>();
    private final List<@Nullable Row> nodes = new ArrayList<>();
    private final Deque<Integer> holes = new ArrayDeque<>();
    private final BitSet usable = new BitSet();
    private final BitSet impaired = new BitSet();
    private final LoadOrder order = new LoadOrder();
    private final Function<Node, Candidate> candidates;
    private int[] tasks = new int[64];

    NodeTable() {
        this(Candidate::of);
    }

    NodeTable(Function<Node, Candidate> candidates) {
        this.candidates = candidates;
    }

    /// The index of a node; -1 if it is unknown.
    int indexOf(@Nullable NodeId id) {
        return id == null ? NONE : indexes.getOrDefault(id, NONE);
    }

    Node node(int index) {
        return row(index).node();
    }

    Candidate candidate(int index) {
        return row(index).candidate();
    }

    Capacity capacity(int index) {
        return row(index).capacity();
    }

    private Row row(int index) {
        Row node = nodes.get(index);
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

    /// The nodes that have conditions.
    BitSet impaired() {
        return impaired;
    }

    /// Adds or updates a node.
    int put(Node node) {
        int index = indexOf(node.id());
        if (index == NONE) {
            index = holes.isEmpty() ? append() : holes.pop();
            indexes.put(node.id(), index);
        }
        Candidate candidate = candidates.apply(node);
        Capacity capacity = has(index) ? capacity(index) : new Capacity(candidate.host());
        capacity.resize(candidate.host());
        nodes.set(index, new Row(node, candidate, capacity));
        usable.set(index, node.usable());
        impaired.set(index, !node.conditions().isEmpty());
        sort(index);
        return index;
    }

    private int append() {
        int index = nodes.size();
        nodes.add(null);
        if (index >= tasks.length) {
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
        usable.clear(index);
        impaired.clear(index);
        order.remove(index);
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

    /// The usable nodes by their number of tasks.
    LoadOrder byLoad() {
        return order;
    }

    /// Reserves (sign 1) or releases (sign −1) the resources of a task.
    void reserve(int index, Need need, int sign) {
        if (need.needsRoom) {
            capacity(index).reserve(need.demand, sign);
        }
    }
}

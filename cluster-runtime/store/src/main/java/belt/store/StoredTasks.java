package belt.store;

import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The table of tasks with its indexes, made for millions of rows. All indexes point to one row for each task, so a new status is a
/// single write. Lists are in the order in which their tasks were added. Not thread-safe.
final class StoredTasks {
    /// Numbers are given in sequence, so neighbours share a page.
    private static final int PAGE = 32;

    private static final class Row {
        Task task;
        Group service;
        @Nullable Group node;
        int placeInService;
        int placeOnNode;

        Row(Task task, Group service) {
            this.task = task;
            this.service = service;
        }
    }

    private Map<TaskId, Row> byId = new LinkedHashMap<>();
    private final Map<Long, @Nullable Row[]> byNumber = new HashMap<>();
    private final Map<ServiceId, Group> byService = new HashMap<>();
    private final Map<NodeId, Group> byNode = new HashMap<>();
    private final StateCounts states = new StateCounts();

    @Nullable Task find(TaskId id) {
        Row row = byId.get(id);
        return row == null ? null : row.task;
    }

    @Nullable Task find(long number) {
        Row row = row(number);
        return row == null ? null : row.task;
    }

    private @Nullable Row row(long number) {
        @Nullable Row[] page = number <= 0 ? null : byNumber.get(number / PAGE);
        return page == null ? null : page[(int) (number % PAGE)];
    }

    /// @return its former version; null if it is new
    @Nullable Task put(Task task) {
        Row row = row(task.number());
        if (row == null || !row.task.id().equals(task.id())) {
            row = byId.get(task.id());
        }
        if (row == null) {
            add(task);
            return null;
        }
        Task before = row.task;
        if (!before.serviceId().equals(task.serviceId())
                || (before.nodeId() != null && !before.nodeId().equals(task.nodeId()))) {
            remove(before);
            add(task);
            return before;
        }
        count(row, -1);
        row.task = task;
        if (before.number() != task.number()) {
            forgetNumber(before.number());
            indexNumber(row);
        }
        indexNode(row);
        count(row, 1);
        return before;
    }

    private void add(Task task) {
        var row = new Row(task, byService.computeIfAbsent(task.serviceId(), _ -> new Group(false)));
        byId.put(task.id(), row);
        row.service.append(row);
        indexNumber(row);
        indexNode(row);
        count(row, 1);
    }

    private void indexNumber(Row row) {
        long number = row.task.number();
        if (number > 0) {
            byNumber.computeIfAbsent(number / PAGE, _ -> new Row[PAGE])[(int) (number % PAGE)] =
                    row;
        }
    }

    private void indexNode(Row row) {
        NodeId node = row.task.nodeId();
        if (node != null && row.node == null) {
            row.node = byNode.computeIfAbsent(node, _ -> new Group(true));
            row.node.append(row);
        }
    }

    private void count(Row row, int step) {
        TaskState state = row.task.state();
        states.add(state, step);
        row.service.states.add(state, step);
        if (row.node != null) {
            row.node.states.add(state, step);
        }
    }

    void remove(Task task) {
        Row row = byId.remove(task.id());
        if (row == null) {
            return;
        }
        count(row, -1);
        forgetNumber(row.task.number());
        if (row.service.drop(row.placeInService)) {
            byService.remove(row.task.serviceId());
        }
        if (row.node != null && row.node.drop(row.placeOnNode)) {
            byNode.remove(row.task.nodeId());
        }
        if (byId.isEmpty()) {
            byId = new LinkedHashMap<>(); // a table never shrinks
        }
    }

    private void forgetNumber(long number) {
        @Nullable Row[] page = number <= 0 ? null : byNumber.get(number / PAGE);
        if (page == null) {
            return;
        }
        page[(int) (number % PAGE)] = null;
        for (Row row : page) {
            if (row != null) {
                return;
            }
        }
        byNumber.remove(number / PAGE);
    }

    Collection<Task> all() {
        return new AbstractCollection<>() {
            @Override
            public int size() {
                return byId.size();
            }

            @Override
            public Iterator<Task> iterator() {
                Iterator<Row> rows = byId.values().iterator();
                return new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return rows.hasNext();
                    }

                    @Override
                    public Task next() {
                        return rows.next().task;
                    }
                };
            }
        };
    }

    /// Those that have a number, in that order.
    List<Task> numbered() {
        var tasks = new ArrayList<Task>(byId.size());
        for (@Nullable Row[] page : new TreeMap<>(byNumber).values()) {
            for (Row row : page) {
                if (row != null) {
                    tasks.add(row.task);
                }
            }
        }
        return tasks;
    }

    Collection<Task> of(ServiceId service) {
        Group group = byService.get(service);
        return group == null ? List.of() : group;
    }

    Collection<Task> on(NodeId node) {
        Group group = byNode.get(node);
        return group == null ? List.of() : group;
    }

    int count(TaskState state) {
        return states.of(state);
    }

    int count(ServiceId service, TaskState state) {
        Group group = byService.get(service);
        return group == null ? 0 : group.states.of(state);
    }

    int count(NodeId node, TaskState state) {
        Group group = byNode.get(node);
        return group == null ? 0 : group.states.of(state);
    }

    @SuppressWarnings("EnumOrdinal") // an EnumMap would box at every change of a task
    private static final class StateCounts {
        private final int[] counts = new int[TaskState.values().length];

        void add(TaskState state, int step) {
            counts[state.ordinal()] += step;
        }

        int of(TaskState state) {
            return counts[state.ordinal()];
        }
    }

    /// The tasks of one service or node. A removal leaves a gap, and the gaps are closed when they outnumber the rows.
    private static final class Group extends AbstractCollection<Task> {
        private final boolean ofNode;
        private final StateCounts states = new StateCounts();
        private @Nullable Row[] rows = new Row[2];
        private int end;
        private int size;

        Group(boolean ofNode) {
            this.ofNode = ofNode;
        }

        void append(Row row) {
            if (end == rows.length) {
                rows = Arrays.copyOf(rows, end + end / 2 + 1);
            }
            if (ofNode) {
                row.placeOnNode = end;
            } else {
                row.placeInService = end;
            }
            rows[end++] = row;
            size++;
        }

        /// @return whether it was the last one
        boolean drop(int place) {
            rows[place] = null;
            size--;
            if (size * 3 < end) {
                @Nullable Row[] spread = rows;
                rows = new Row[size];
                end = 0;
                size = 0;
                for (Row row : spread) {
                    if (row != null) {
                        append(row);
                    }
                }
            }
            return size == 0;
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public Iterator<Task> iterator() {
            return new Iterator<>() {
                private int place;
                private int left = size;

                @Override
                public boolean hasNext() {
                    return left > 0;
                }

                @Override
                public Task next() {
                    while (place < end) {
                        Row row = rows[place++];
                        if (row != null) {
                            left--;
                            return row.task;
                        }
                    }
                    throw new NoSuchElementException();
                }
            };
        }
    }
}

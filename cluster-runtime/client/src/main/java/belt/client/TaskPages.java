package belt.client;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;

/// Reads the tasks of a service one page at a time. All tasks of a slot, or of a node for a global service, are on the same page.
final class TaskPages implements Iterator<List<TaskSummary>> {
    private static final int FIRST_PAGE = 200;

    /// How many pages are read before the rest is requested again, if it was too large.
    private static final int PAGES_BETWEEN_TRIES = 10;

    /// The number of characters that a node id can start with.
    private static final int ID_RADIX = 36;

    private final TaskClient client;
    private final ServiceSummary service;
    private final Map<String, List<String>> filters;
    private long position;

    /// Up to this slot, the remaining tasks are expected to be too many for one response.
    private long denseUntil;

    private boolean finished;

    TaskPages(TaskClient client, ServiceSummary service, Map<String, List<String>> filters) {
        this.client = client;
        this.service = service;
        this.denseUntil = service.isLarge() ? service.estimatedTasks() : -1;
        this.filters = new HashMap<>(filters);
        this.filters.put("service", List.of(service.id()));
    }

    @Override
    public boolean hasNext() {
        return !finished;
    }

    @Override
    public List<TaskSummary> next() {
        if (finished) {
            throw new NoSuchElementException();
        }
        // A service that was scaled down has more tasks, and higher slots, than its size suggests.
        if (position > denseUntil) {
            Optional<List<TaskSummary>> rest =
                    position == 0 ? client.findAll(filters) : client.findAllFrom(filters, position);
            if (rest.isPresent()) {
                finished = true;
                return rest.get();
            }
            denseUntil = position + (long) PAGES_BETWEEN_TRIES * ServiceSummary.MAX_LISTED_TASKS;
        }
        return service.spec().mode().isPerNode() ? nextNodes() : nextSlots();
    }

    /// Pages start small, because a reader such as `head` may need only a few tasks.
    private List<TaskSummary> nextSlots() {
        long end = position + Math.clamp(position, FIRST_PAGE, ServiceSummary.MAX_LISTED_TASKS);
        List<TaskSummary> tasks = client.list(filters, position, end - 1);
        position = end;
        return tasks;
    }

    /// These tasks are named `SERVICE.NODE.ID`. Unlike the node filter, a name prefix also matches tasks of removed nodes.
    private List<TaskSummary> nextNodes() {
        String prefix = service.name() + "." + Long.toString(position++, ID_RADIX);
        finished = position == ID_RADIX;
        List<String> names =
                filters.getOrDefault("name", List.of("")).stream()
                        .map(name -> prefix.startsWith(name) ? prefix : name)
                        .filter(name -> name.startsWith(prefix))
                        .toList();
        var query = new HashMap<>(filters);
        query.put("name", names);
        return names.isEmpty() ? List.of() : client.list(query);
    }
}

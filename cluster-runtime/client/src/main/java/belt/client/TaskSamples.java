package belt.client;

import belt.core.BeltException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The tasks of several services, read on first use. Small services share a request, and each large one is sampled separately. Only the
/// latest response is kept, so callers should ask for the services in their original order. Not thread-safe.
public final class TaskSamples {
    private final TaskClient client;
    private final Map<String, List<String>> filters;

    /// A service with more tasks is sampled.
    private final int limit;

    /// For each service id, the ids that are requested with it.
    private final Map<String, List<String>> batches = new HashMap<>();

    private final Map<String, TaskSummary.Sample> latest = new HashMap<>();

    /// The latest service that was read separately.
    private String sampledService = "";

    private TaskSummary.Sample sampled = new TaskSummary.Sample(List.of(), List.of());

    TaskSamples(
            TaskClient client,
            Collection<ServiceSummary> services,
            Map<String, List<String>> filters,
            int limit) {
        this.client = client;
        this.limit = limit;
        this.filters = filters;
        var batch = new ArrayList<String>();
        long tasks = 0;
        for (ServiceSummary service : services) {
            if (service.estimatedTasks() > limitFor(service) || !service.hasCounts()) {
                continue;
            }
            tasks += service.estimatedTasks();
            if (tasks > ServiceSummary.MAX_LISTED_TASKS
                    || batch.size() == ApiRequests.MAX_FILTER_VALUES) {
                batch = new ArrayList<>();
                tasks = service.estimatedTasks();
            }
            batch.add(service.id());
            batches.put(service.id(), batch);
        }
    }

    public List<TaskSummary> of(ServiceSummary service) {
        return sample(service).tasks();
    }

    /// As {@link TaskClient#sample}.
    public TaskSummary.Sample sample(ServiceSummary service) {
        List<String> batch = batches.get(service.id());
        if (batch != null && !latest.containsKey(service.id())) {
            read(batch);
        }
        TaskSummary.Sample known = latest.get(service.id());
        if (known == null) {
            if (!service.id().equals(sampledService)) {
                sampled = client.sample(service, filters, limitFor(service));
                sampledService = service.id();
            }
            return sampled;
        }
        return known;
    }

    /// Visits every task of a service, including those that its sample omits.
    public void forEach(ServiceSummary service, Consumer<TaskSummary> action) {
        TaskSummary.Sample sample = sample(service);
        if (sample.omitted().isEmpty()) {
            sample.tasks().forEach(action);
        } else {
            client.forEach(query(List.of(service.id())), action);
        }
    }

    /// As {@link TaskClient#groups}, for one service.
    public List<TaskGroup> groups(ServiceSummary service) {
        TaskSummary.Sample sample = sample(service);
        return sample.omitted().isEmpty()
                ? TaskGrouper.group(sample.tasks())
                : client.groups(query(List.of(service.id())));
    }

    /// As {@link TaskClient#pages}.
    public Iterable<List<TaskSummary>> pages(ServiceSummary service) {
        return !service.isLarge() && sample(service).omitted().isEmpty()
                ? List.of(of(service))
                : client.pages(service, filters);
    }

    /// The result of a job depends on the history of each slot.
    private int limitFor(ServiceSummary service) {
        return service.isJob() ? ServiceSummary.MAX_LISTED_TASKS : limit;
    }

    private Map<String, List<String>> query(List<String> services) {
        var query = new HashMap<>(filters);
        query.put("service", services);
        return query;
    }

    /// @param all includes every task of these services
    void keep(List<String> services, List<TaskSummary> all) {
        Map<String, List<TaskSummary>> tasks =
                all.stream().collect(Collectors.groupingBy(TaskSummary::serviceId));
        services.forEach(id ->
                latest.put(
                        id, new TaskSummary.Sample(tasks.getOrDefault(id, List.of()), List.of())));
    }

    private void read(List<String> batch) {

        latest.clear();
        try {
            Optional<List<TaskSummary>> all = client.findAll(query(batch));
            if (all.isEmpty()) {
                batch.forEach(batches::remove);
                return;
            }
            keep(batch, all.get());
        } catch (BeltException.NotFound _) {
            // One service was removed meanwhile. The others can still be read separately.
            batch.forEach(batches::remove);
        }
    }
}

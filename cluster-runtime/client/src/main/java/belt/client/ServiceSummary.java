package belt.client;

import belt.core.Words;
import belt.model.scale.Autoscale;
import belt.model.schedule.Schedule;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A service.
///
/// @param id its id
/// @param version of the object, for updates
/// @param name its name
/// @param mode `replicated`, `global`, `replicated-job`, `global-job`
/// @param image empty for plain processes
/// @param running running tasks; only in lists
/// @param desired desired number of running tasks: from the spec, or in lists as the managers count; otherwise 0 for
///     global services
/// @param ports as published
/// @param document the API's whole object
public record ServiceSummary(
        String id,
        long version,
        String name,
        String mode,
        String image,
        long running,
        long desired,
        List<PublishedPort> ports,
        JsonObject document) {
    public ServiceSummary {
        ports = List.copyOf(ports);
    }

    static ServiceSummary of(JsonObject service) {
        boolean counted = service.has("ServiceStatus");
        return new ServiceSummary(
                service.text("ID"),
                service.number("Version", "Index"),
                service.text("Spec", "Name"),
                mode(service),
                new ServiceDocument(service.object("Spec")).image(),
                service.number("ServiceStatus", "RunningTasks"),
                counted
                        ? service.number("ServiceStatus", "DesiredTasks")
                        : service.number("Spec", "Mode", "Replicated", "Replicas"),
                service.objects("Endpoint", "Ports").stream().map(PublishedPort::of).toList(),
                service);
    }

    private static String mode(JsonObject service) {
        JsonObject mode = service.object("Spec", "Mode");
        return mode.has("Global")
                ? "global"
                : mode.has("ReplicatedJob")
                        ? "replicated-job"
                        : mode.has("GlobalJob") ? "global-job" : "replicated";
    }

    /// How many tasks a spec asks for, in words: `2 replicas`, `one on every node`.
    public static String describeMode(JsonObject spec) {
        JsonObject mode = spec.object("Mode");
        if (spec.has("Labels", Schedule.CRON)) {
            return (mode.has("GlobalJob") ? "a job on every node" : "a job")
                    + " with the schedule "
                    + spec.text("Labels", Schedule.CRON);
        }
        if (mode.has("Global") || mode.has("GlobalJob")) {
            return mode.has("Global") ? "one on every node" : "a job, once on every node";
        }
        Optional<Autoscale> scale = new ServiceDocument(spec).autoscale();
        if (scale.isPresent()) {
            return scale.get().range() + " replicas by load";
        }
        boolean job = mode.has("ReplicatedJob");
        String[] path =
                job
                        ? new String[] {"ReplicatedJob", "TotalCompletions"}
                        : new String[] {"Replicated", "Replicas"};
        int count = mode.has(path) ? (int) mode.number(path) : 1;
        return job ? "a job, " + Words.count(count, "run") : Words.count(count, "replica");
    }

    public boolean isJob() {
        return mode.endsWith("-job");
    }

    /// When it runs, if it is a job that has a schedule.
    public Optional<Schedule> schedule() {
        return isJob() ? Schedule.find(labels()) : Optional.empty();
    }

    /// Whether it has a schedule, and its first time has not come yet.
    public boolean awaitsFirstRun() {
        return schedule().isPresent() && document.number("JobStatus", "JobIteration", "Index") == 0;
    }

    /// Tasks that still have to start, or, for a job, to complete. Only in lists.
    public long missing() {
        return switch (mode) {
            case "replicated-job", "global-job" ->
                    awaitsFirstRun() ? 0 : completions() - completed();
            default -> Math.max(0, desired - running);
        };
    }

    /// Completed tasks of a job. Only in lists.
    public long completed() {
        return document.number("ServiceStatus", "CompletedTasks");
    }

    /// Tasks of a job that have to complete.
    public long completions() {
        if (mode.equals("global-job")) {
            return desired + completed();
        }
        String[] wanted = {"Spec", "Mode", "ReplicatedJob", "TotalCompletions"};
        return document.has(wanted) ? document.number(wanted) : 1;
    }

    /// The spec, for changes that are sent back.
    public JsonObject spec() {
        return document.object("Spec");
    }

    public Map<String, String> labels() {
        return document.textMap("Spec", "Labels");
    }

    /// Whether its tasks are plain processes.
    public boolean exec() {
        return new ServiceDocument(spec()).exec();
    }

    /// The state of the last update: `updating`, `paused`, `completed`, `rollback_…`; empty if there was none.
    public String updateState() {
        return document.text("UpdateStatus", "State");
    }

    public String updateMessage() {
        return document.text("UpdateStatus", "Message");
    }

    /// Whether its tasks are too many to be read at once.
    public boolean isLarge() {
        return mode().equals("replicated") && Math.max(desired(), running()) > 5_000;
    }
}

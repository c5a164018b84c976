package belt.client;

import belt.core.Words;
import belt.model.NetworkAttachment;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.UpdateStatus;
import belt.model.scale.Autoscale;
import belt.model.schedule.Schedule;
import belt.spec.json.SpecCodec;
import java.time.Instant;
import java.util.Arrays;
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
        ServiceSpec typedSpec,
        JsonObject document) {
    public ServiceSummary {
        ports = List.copyOf(ports);
    }

    public ServiceSummary(
            String id,
            long version,
            String name,
            String mode,
            String image,
            long running,
            long desired,
            List<PublishedPort> ports,
            JsonObject document) {
        this(
                id,
                version,
                name,
                mode,
                image,
                running,
                desired,
                ports,
                Specs.decode(SpecCodec.SERVICE, document.object("Spec")),
                document);
    }

    /// Decodes a service object of the API.
    public static ServiceSummary of(JsonObject service) {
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

    /// How many tasks a spec asks for, in words: `2 replicas`, `one on every node`.
    public static String describeMode(ServiceSpec spec) {
        String cron = spec.labels().get(Schedule.CRON);
        if (cron != null) {
            return (spec.mode().isPerNode() ? "a job on every node" : "a job")
                    + " with the schedule "
                    + cron;
        }
        if (spec.mode().isPerNode()) {
            return spec.global() ? "one on every node" : "a job, once on every node";
        }
        if (spec.mode() instanceof ServiceMode.ReplicatedJob job) {
            return "a job, " + Words.count((int) job.totalCompletions(), "run");
        }
        return spec.autoscale()
                .map(scale -> scale.range() + " replicas by load")
                .orElseGet(() -> Words.count((int) spec.replicas(), "replica"));
    }

    /// The spec that a rollback restores.
    public Optional<ServiceSpec> previousSpec() {
        return document.has("PreviousSpec")
                ? Optional.of(Specs.decode(SpecCodec.SERVICE, document.object("PreviousSpec")))
                : Optional.empty();
    }

    /// The last update, if there was one. A state that only a newer manager knows counts as in progress.
    public Optional<UpdateStatus> updateStatus() {
        JsonObject status = document.object("UpdateStatus");
        if (status.text("State").isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new UpdateStatus(
                        Arrays.stream(UpdateStatus.State.values())
                                .filter(state ->
                                        state.name().equalsIgnoreCase(status.text("State")))
                                .findFirst()
                                .orElse(UpdateStatus.State.UPDATING),
                        time(status, "StartedAt"),
                        status.has("CompletedAt") ? time(status, "CompletedAt") : null,
                        status.text("Message")));
    }

    /// Identifies the current run of a job.
    public long jobIteration() {
        return document.number("JobStatus", "JobIteration", "Index");
    }

    public Instant createdAt() {
        return time(document, "CreatedAt");
    }

    public Instant updatedAt() {
        return time(document, "UpdatedAt");
    }

    private static Instant time(JsonObject object, String name) {
        return object.has(name) ? Instant.parse(object.text(name)) : Instant.EPOCH;
    }

    public List<NetworkAttachment> virtualAddresses() {
        return document.objects("Endpoint", "VirtualIPs").stream()
                .map(each ->
                        new NetworkAttachment(each.text("NetworkID"), List.of(each.text("Addr"))))
                .toList();
    }
}

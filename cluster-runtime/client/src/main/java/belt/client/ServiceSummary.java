package belt.client;

import belt.core.json.JsonObject;
import belt.model.NetworkAttachment;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.UpdateStatus;
import belt.model.backup.BackupJobMigration;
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
/// @param mode for display: `replicated`, `global`, `replicated-job`, `global-job`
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
        ServiceSpec spec,
        JsonObject document) {
    /// The number of tasks that a command reads at once.
    public static final int MAX_LISTED_TASKS = 5_000;

    public ServiceSummary {
        ports = List.copyOf(ports);
    }

    /// Decodes a service object of the API.
    public static ServiceSummary of(JsonObject service) {
        ServiceSpec spec =
                BackupJobMigration.apply(Specs.decode(SpecCodec.SERVICE, service.object("Spec")));
        boolean counted = service.has("ServiceStatus");
        return new ServiceSummary(
                service.text("ID"),
                service.number("Version", "Index"),
                spec.name(),
                spec.mode().word(),
                spec.image(),
                service.number("ServiceStatus", "RunningTasks"),
                counted
                        ? service.number("ServiceStatus", "DesiredTasks")
                        : spec.stopped() ? 0 : spec.replicas(),
                service.objects("Endpoint", "Ports").stream().map(PublishedPort::of).toList(),
                spec,
                service);
    }

    public boolean isJob() {
        return spec.job();
    }

    /// Whether its update or rollback is paused because a node could not get the image, or a volume was in use.
    public boolean isPausedByObstacle() {
        return updateStatus()
                .filter(UpdateStatus::isPaused)
                .flatMap(UpdateStatus::findObstacle)
                .isPresent();
    }

    /// When it runs, if it is a job that has a schedule.
    public Optional<Schedule> schedule() {
        return spec.schedule();
    }

    /// Whether it has a schedule, and its first time has not come yet.
    public boolean awaitsFirstRun() {
        return schedule().isPresent() && jobIteration() == 0;
    }

    /// Tasks that still have to start, or, for a job, to complete. Only in lists.
    public long missing() {
        if (!isJob()) {
            return Math.max(0, desired - running);
        }
        return awaitsFirstRun() || spec.stopped() ? 0 : completions() - completed();
    }

    /// Completed tasks of a job. Only in lists.
    public long completed() {
        return document.number("ServiceStatus", "CompletedTasks");
    }

    /// Tasks of a job that have to complete.
    public long completions() {
        if (spec.mode() instanceof ServiceMode.ReplicatedJob job) {
            return job.totalCompletions();
        }
        return isJob() ? desired + completed() : 1;
    }

    /// The spec with the members that this version does not know.
    JsonObject storedSpec() {
        return document.object("Spec");
    }

    public Map<String, String> labels() {
        return spec.labels();
    }

    /// Whether its tasks are plain processes.
    public boolean exec() {
        return spec.exec();
    }

    /// Whether its tasks are too many to be read at once.
    public boolean isLarge() {
        return estimatedTasks() > MAX_LISTED_TASKS;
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

    /// Roughly how many tasks it has, without their history.
    public long estimatedTasks() {
        return Math.max(Math.max(desired, running) + completed(), isJob() ? completions() : 0);
    }

    /// Whether it comes from a list, which includes task counts.
    public boolean hasCounts() {
        return document.has("ServiceStatus");
    }

    /// Whether an update or a rollback is in progress.
    public boolean isUpdating() {
        return updateStatus()
                .filter(status -> !status.isPaused() && !status.isCompleted())
                .isPresent();
    }
}

package belt.control.recovery;

import belt.control.ops.RepositoryRequests;
import belt.control.volume.VolumeLocations;
import belt.core.RandomId;
import belt.core.Sha256;
import belt.core.StackLabel;
import belt.model.FileReference;
import belt.model.Meta;
import belt.model.Node;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskOption;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeSnapshot;
import belt.store.Action;
import belt.store.View;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The one-off jobs that stage the snapshots of a handover on its target, one for each repository.
record SnapshotJobs(View view, VolumeHandover handover) {
    private static final String PREFIX = "belt-recover-";

    private static final String FEATURE = "container." + TaskOption.REPOSITORY_REQUEST.word();

    /// How far the jobs are.
    sealed interface Status {
        record Missing(List<Action> creation) implements Status {}

        /// The task of a job has not started.
        record Pending(Instant since, String reason) implements Status {}

        record Running() implements Status {}

        record Failed(String reason) implements Status {}

        record Complete(Map<String, VolumeIdentity> copies) implements Status {}
    }

    /// A part with a snapshot, and the backup job that has the secrets of its repository.
    record Source(VolumeHandover.Part part, ServiceSpec job) {
        VolumeSnapshot snapshot() {
            return Objects.requireNonNull(part.snapshot());
        }
    }

    static boolean canRunOn(Node node) {
        return node.description().features().contains(FEATURE);
    }

    /// The removal of one job that none of these handovers needs; empty if there is none.
    static List<Action> removeUnused(View view, List<VolumeHandover> handovers) {
        for (Service service : view.services()) {
            String name = service.spec().name();
            if (name.startsWith(PREFIX)
                    && RepositoryRequest.isJob(service.spec())
                    && handovers.stream()
                            .filter(each -> each.state() == VolumeHandover.State.FETCHING)
                            .noneMatch(each -> name.startsWith(prefix(each)))) {
                return removal(view, service).toList();
            }
        }
        return List.of();
    }

    private static Stream<Action> removal(View view, Service job) {
        return Stream.concat(
                RepositoryRequests.removedWith(view, job.id()).stream(),
                Stream.of(new Action.RemoveService(job.id())));
    }

    List<Action> remove() {
        return jobs().flatMap(job -> removal(view, job)).distinct().toList();
    }

    private Stream<Service> jobs() {
        return view.services().stream()
                .filter(service -> service.spec().name().startsWith(prefix(handover)))
                .filter(service -> RepositoryRequest.isJob(service.spec()));
    }

    private static String prefix(VolumeHandover handover) {
        return PREFIX + handover.id() + "-";
    }

    Status status(List<Source> sources) {
        Map<String, List<Source>> byJob =
                sources.stream()
                        .collect(
                                Collectors.groupingBy(
                                        this::jobName, TreeMap::new, Collectors.toList()));
        var copies = new HashMap<String, VolumeIdentity>();
        boolean complete = true;
        for (Map.Entry<String, List<Source>> each : byJob.entrySet()) {
            Service job = view.serviceByName(each.getKey()).orElse(null);
            if (job == null) {
                return new Status.Missing(create(each.getKey(), each.getValue()));
            }
            Task ended =
                    view.tasksOf(job.id()).stream()
                            .filter(task -> task.state().terminal())
                            .findFirst()
                            .orElse(null);
            if (ended != null && ended.state() != TaskState.COMPLETE) {
                String error = ended.status().error();
                return new Status.Failed(error.isEmpty() ? "the download was stopped" : error);
            }
            complete &= ended != null;
            copies.putAll(copiesOf(job));
        }
        if (!complete) {
            return jobs().flatMap(job -> findPending(job).stream())
                    .findFirst()
                    .orElseGet(Status.Running::new);
        }
        return sources.stream()
                .map(source -> source.part().volume())
                .filter(volume -> !copies.containsKey(volume))
                .findFirst()
                .<Status>map(volume ->
                        new Status.Failed("the snapshot of " + volume + " was not fetched"))
                .orElseGet(() -> new Status.Complete(copies));
    }

    private Optional<Status> findPending(Service job) {
        String reason = "it has no task";
        for (Task task : view.tasksOf(job.id())) {
            if (!task.state().before(TaskState.RUNNING)) {
                return Optional.empty();
            }
            reason =
                    task.status().error().isEmpty()
                            ? task.status().message()
                            : task.status().briefError();
        }
        return Optional.of(new Status.Pending(job.meta().createdAt(), reason));
    }

    /// The copies that the jobs may have begun.
    Map<String, VolumeIdentity> begun() {
        var copies = new HashMap<String, VolumeIdentity>();
        jobs().forEach(job -> copies.putAll(copiesOf(job)));
        return copies;
    }

    private Map<String, VolumeIdentity> copiesOf(Service job) {
        var copies = new HashMap<String, VolumeIdentity>();
        view.find(RepositoryRequest.KIND, job.id().value()).stream()
                .flatMap(request -> request.fetches().stream())
                .forEach(fetch -> copies.put(fetch.volume(), fetch.identity()));
        return copies;
    }

    private String jobName(Source source) {
        return prefix(handover)
                + Sha256.ofText(source.job().backup().orElseThrow().repository()).substring(0, 8);
    }

    /// The job belongs to no stack, so that a deployment does not remove it.
    private List<Action> create(String name, List<Source> sources) {
        ServiceSpec backup = sources.getFirst().job();
        ServiceSpec spec =
                TaskOption.REPOSITORY_REQUEST.addTo(
                        backup.withName(name)
                                .withLabels(Map.of())
                                .withConstraints(List.of("node.id==" + handover.target().value())));
        var id = new ServiceId(RandomId.next());
        var request =
                new RepositoryRequest(
                        backup.backup().orElseThrow(),
                        RepositoryRequest.Operation.FETCH,
                        sources.stream().map(this::fetchOf).toList(),
                        "");
        return List.of(
                new Action.PutService(
                        new Service(id, Meta.NEW, spec, 0, null, 0, List.of(), null, 0), 0),
                new Action.RequireFiles(
                        spec.container().secrets().stream().map(FileReference::id).toList()),
                new Action.PutResource(RepositoryRequest.KIND.encode(id.value(), request), 0));
    }

    private RepositoryRequest.Fetch fetchOf(Source source) {
        VolumeHandover.Part part = source.part();
        String stack =
                part.isCopy()
                        ? part.stack()
                        : source.job().labels().getOrDefault(StackLabel.NAME, "");
        return new RepositoryRequest.Fetch(
                source.snapshot(),
                identity(source),
                stack.isEmpty() ? Map.of() : Map.of(StackLabel.NAME, stack),
                part.volume());
    }

    /// Newer than every known copy. A snapshot of another data set begins a new one, so that later backups expire the snapshots of neither.
    private VolumeIdentity identity(Source source) {
        String volume = source.part().volume();
        String dataSet = source.snapshot().dataSet();
        VolumeIdentity fresh = VolumeLocations.newIdentity(view, volume);
        return view.claim(volume)
                .map(VolumeClaim::identity)
                .map(VolumeIdentity::id)
                .filter(id -> !source.part().isCopy() && (dataSet.isEmpty() || dataSet.equals(id)))
                .map(id -> new VolumeIdentity(id, fresh.copy(), fresh.generation()))
                .orElse(fresh);
    }
}

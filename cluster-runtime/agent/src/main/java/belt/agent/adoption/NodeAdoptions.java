package belt.agent.adoption;

import belt.agent.lock.KeyedLocks;
import belt.agent.problem.AgentProblem;
import belt.agent.sqlite.LogCheckpoint;
import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Fanout;
import belt.core.FileFailure;
import belt.core.Outcome;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.engine.ComposeCatalog;
import belt.engine.DockerEngine;
import belt.engine.EngineProblem;
import belt.model.AdoptionRequest;
import belt.model.ComposeContainer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's part of an adoption: {@link #prepare}, {@link #stop}, then {@link #finish} or {@link #undo}. A journal is written before
/// the first change, and every operation can be repeated. Thread-safe: each project has a lock.
public final class NodeAdoptions {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAdoptions.class);
    private static final RecordCodec<Journal> CODEC = RecordCodec.of(Journal.class);
    private static final Journal EMPTY =
            new Journal(new AdoptionRequest(List.of(), Map.of(), Map.of()), List.of(), List.of());
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration REMOVAL_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration HEALTH_TIMEOUT = Duration.ofMinutes(1);

    /// @param active the IDs of the containers that {@link #undo} starts
    public record Journal(
            AdoptionRequest request,
            List<String> active,
            List<ComposeCatalog.SavedNetwork> networks) {}

    private interface Operation {
        void run(Journal journal) throws IOException, InterruptedException;
    }

    private final DockerEngine engine;
    private final ComposeCatalog compose;
    private final Path directory;
    private final ComposeGuard guard;
    private final KeyedLocks locks = new KeyedLocks();

    public NodeAdoptions(DockerEngine engine, Path stateDirectory) {
        this.engine = engine;
        this.compose = engine.compose();
        this.directory = stateDirectory.resolve("adoptions");
        this.guard = new ComposeGuard(engine, stateDirectory.resolve("adopted"));
    }

    public ComposeGuard guard() {
        return guard;
    }

    /// The projects whose adoption has begun and is neither finished nor undone.
    public List<String> unfinished() {
        return ComposeGuard.projectsIn(directory);
    }

    /// Records how to restore the project, and creates the new volumes. The old containers keep running.
    public void prepare(String project, AdoptionRequest request) throws InterruptedException {
        locked(
                project,
                earlier -> {
                    List<ComposeContainer> containers = containers(project, request.containers());
                    if (containers.size() != request.containers().size()) {
                        throw conflict(
                                "the containers of project "
                                        + project
                                        + " have changed since the plan was made");
                    }
                    AdoptionRequest added = volumes(project, request).withoutAttached();
                    volumes(project, added).requireUnused(earlier.request());
                    var active = new TreeSet<>(earlier.active());
                    containers.stream()
                            .filter(ComposeContainer::isActive)
                            .forEach(each -> active.add(each.id()));
                    var networks = new TreeMap<String, ComposeCatalog.SavedNetwork>();
                    earlier.networks().forEach(each -> networks.put(each.name(), each));
                    compose.saveNetworks(project, request.containers())
                            .forEach(each -> networks.putIfAbsent(each.name(), each));
                    var whole =
                            new AdoptionRequest(
                                    request.stages(),
                                    union(earlier.request().binds(), added.binds()),
                                    union(earlier.request().anonymous(), request.anonymous()));
                    Files.createDirectories(directory);
                    AtomicFile.syncFolder(directory.resolveSibling("."));
                    AtomicFile.of(directory.resolve(project))
                            .write(
                                    CODEC.encode(
                                            new Journal(
                                                    whole,
                                                    List.copyOf(active),
                                                    List.copyOf(networks.values()))));
                    guard.add(project, containers);
                    volumes(project, whole).create();
                });
    }

    /// Stops the old containers, dependents first, and keeps them from starting. Frees their networks and anonymous volumes.
    public void stop(String project) throws InterruptedException {
        locked(
                project,
                journal -> {
                    if (Files.notExists(directory.resolve(project))) {
                        throw conflict(
                                "the adoption of project "
                                        + project
                                        + " was undone by another command");
                    }
                    for (AdoptionRequest.Stage stage : journal.request().stages().reversed()) {
                        stopAll(stage.containers());
                    }
                    for (ComposeContainer each :
                            containers(project, journal.request().containers())) {
                        if (!each.isActive() && !compose.isBlocked(each.id())) {
                            new LogCheckpoint(engine.volumes()).run(each.id());
                            compose.block(each.id());
                        }
                    }
                    for (ComposeContainer each : compose.containers()) {
                        if (each.project().equals(project) && each.isActive()) {
                            throw conflict(
                                    "container "
                                            + each.name()
                                            + " was started during the adoption");
                        }
                    }
                    for (String id : compose.networks(project).values()) {
                        engine.networks().remove(id);
                    }
                    volumes(project, journal.request()).takeOver();
                });
    }

    private void stopAll(List<String> ids) throws InterruptedException {
        List<Fanout.Job<String>> jobs =
                ids.stream()
                        .map(id ->
                                new Fanout.Job<>(
                                        id,
                                        () -> {
                                            compose.stop(id);
                                            return id;
                                        }))
                        .toList();
        for (Outcome<String> outcome : new Fanout(jobs.size()).run(jobs)) {
            if (outcome instanceof Outcome.Failed<String>(_, BeltException problem)) {
                throw problem;
            }
        }
    }

    /// Removes the old containers, and reserves their names.
    public void finish(String project) throws InterruptedException {
        locked(
                project,
                journal -> {
                    for (ComposeContainer each :
                            containers(project, journal.request().containers())) {
                        compose.remove(each.id());
                    }
                    guard.refresh(project);
                    volumes(project, journal.request()).removeOriginals();
                    forget(project);
                });
    }

    /// Waits until the cluster's containers are gone, then starts the old ones that were running.
    public void undo(String project) throws InterruptedException {
        locked(
                project,
                journal -> {
                    if (!Deadline.in(REMOVAL_TIMEOUT)
                            .await(POLL, () -> compose.tasks(project).isEmpty())) {
                        throw conflict(
                                "the cluster's containers of project "
                                        + project
                                        + " have not been removed yet");
                    }
                    // A refused request has no journal, and leaves an earlier adoption guarded.
                    if (Files.exists(directory.resolve(project))) {
                        guard.remove(project);
                    }
                    volumes(project, journal.request()).giveBack();
                    for (ComposeCatalog.SavedNetwork network : journal.networks()) {
                        restore(project, network);
                    }
                    for (ComposeContainer each :
                            containers(project, journal.request().containers())) {
                        if (!each.isActive()) {
                            for (ComposeCatalog.SavedNetwork network : journal.networks()) {
                                compose.reconnect(network, each.id());
                            }
                            compose.unblock(each.id());
                        }
                    }
                    for (AdoptionRequest.Stage stage : journal.request().stages()) {
                        start(
                                containers(project, stage.containers()).stream()
                                        .filter(each -> !each.isActive())
                                        .map(ComposeContainer::id)
                                        .filter(journal.active()::contains)
                                        .toList());
                    }
                    forget(project);
                });
    }

    /// Undoes the unfinished adoptions and frees all reserved names, because the node is no longer in its cluster.
    ///
    /// @return false if a project may still be blocked; the log has the reason
    public boolean releaseAll() throws InterruptedException {
        var projects = new TreeSet<>(unfinished());
        projects.addAll(guard.projects());
        boolean released = true;
        for (String project : projects) {
            try {
                release(project);
            } catch (BeltException e) {
                LOG.error(
                        "cannot return project {} to Docker Compose: {}", project, e.getMessage());
                released = false;
            }
        }
        return released;
    }

    private void release(String project) throws InterruptedException {
        locked(
                project,
                journal -> {
                    for (String id : compose.tasks(project)) {
                        engine.stop(id);
                        new LogCheckpoint(engine.volumes()).runIfReadable(id);
                        engine.remove(id);
                    }
                    guard.remove(project);
                    for (ComposeCatalog.SavedNetwork network : journal.networks()) {
                        String id = engine.networks().find(network.name()).orElse("");
                        if (!id.isEmpty()
                                && !compose.networks(project).containsKey(network.name())) {
                            engine.networks().remove(id);
                        }
                    }
                });
        try {
            undo(project);
        } catch (BeltException e) {
            for (ComposeContainer each : compose.containers()) {
                if (each.project().equals(project) && compose.isBlocked(each.id())) {
                    throw e;
                }
            }
            LOG.warn("project {} was not started again: {}", project, e.getMessage());
        }
    }

    /// The node removes the cluster's network of the same name shortly after its last container.
    private void restore(String project, ComposeCatalog.SavedNetwork network)
            throws IOException, InterruptedException {
        if (!compose.networks(project).containsKey(network.name())) {
            Deadline.in(REMOVAL_TIMEOUT)
                    .await(POLL, () -> engine.networks().find(network.name()).isEmpty());
            compose.create(network);
        }
    }

    /// Waits for their first health checks, on which the next stage may depend.
    private void start(List<String> ids) throws InterruptedException {
        for (String id : ids) {
            engine.start(id);
        }
        Deadline deadline = Deadline.in(HEALTH_TIMEOUT);
        for (String id : ids) {
            deadline.await(
                    POLL,
                    () ->
                            engine.find(id)
                                    .filter(state ->
                                            state.awaitsHealth()
                                                    && !state.unhealthy()
                                                    && !state.ended())
                                    .isEmpty());
        }
    }

    private List<ComposeContainer> containers(String project, List<String> ids)
            throws InterruptedException {
        return compose.containers().stream()
                .filter(each -> each.project().equals(project) && ids.contains(each.id()))
                .toList();
    }

    private AdoptedVolumes volumes(String project, AdoptionRequest request) {
        return new AdoptedVolumes(engine.volumes(), project, request);
    }

    private void forget(String project) throws IOException {
        if (Files.deleteIfExists(directory.resolve(project))) {
            AtomicFile.syncFolder(directory);
        }
    }

    private void locked(String project, Operation operation) throws InterruptedException {
        Path file = directory.resolve(project);
        try {
            locks.with(
                    project,
                    () -> {
                        operation.run(
                                Files.exists(file)
                                        ? CODEC.decode(Files.readAllBytes(file))
                                        : EMPTY);
                        return true;
                    });
        } catch (IOException | MalformedException e) {
            throw new BeltException.OperationFailed(
                    AgentProblem.VOLUME_COPY,
                    "cannot hand over the data of project "
                            + project
                            + ": "
                            + FileFailure.reason(e),
                    e);
        }
    }

    private static Map<String, String> union(
            Map<String, String> earlier, Map<String, String> later) {
        var all = new TreeMap<>(earlier);
        all.putAll(later);
        return all;
    }

    private static BeltException conflict(String message) {
        return new BeltException.Conflict(EngineProblem.CONFLICT, message);
    }
}

package belt.http.swarm.node;

import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.relay.Engine;
import belt.http.relay.EngineForClient;
import belt.http.relay.EnginePassThrough;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import java.io.File;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Prunes containers, volumes and images like the engine, but keeps those that the cluster's applications still need.
public record PruneApi(Engine engine, Needs needs, InstantSource clock) {
    /// Since this API version, named volumes are pruned only with the filter `all`.
    private static final int ANONYMOUS_ONLY = 42;

    /// What the cluster needs on this node, although the engine considers it unused.
    public interface Needs {
        /// Outside a cluster, the engine prunes by itself.
        boolean isMember();

        boolean container(String name, Map<String, String> labels);

        /// Their names.
        Set<String> volumes() throws InterruptedException;

        /// Their IDs.
        Set<String> images() throws InterruptedException;
    }

    private interface Removal {
        List<Object> run(EnginePrune prune) throws IOException, InterruptedException;
    }

    public void addTo(Router router) {
        router.on(
                        Permission.DEPLOY,
                        "POST",
                        "/containers/prune",
                        (exchange, _) ->
                                answer(
                                        exchange,
                                        "ContainersDeleted",
                                        Set.of("label", "label!", "until"),
                                        this::containers))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        "/images/prune",
                        (exchange, _) ->
                                answer(
                                        exchange,
                                        "ImagesDeleted",
                                        Set.of("label", "label!", "until", "dangling"),
                                        this::images))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        "/volumes/prune",
                        (exchange, _) ->
                                answer(
                                        exchange,
                                        "VolumesDeleted",
                                        Set.of("label", "label!", "all"),
                                        prune -> volumes(prune, exchange)));
    }

    private void answer(Exchange exchange, String member, Set<String> filters, Removal removal)
            throws IOException, InterruptedException {
        if (!needs.isMember()) {
            new EnginePassThrough(engine).answer(exchange);
            return;
        }
        exchange.mayBeSilent();
        var prune = new EnginePrune(engine, Filters.parse(exchange, filters), clock.instant());
        // The engine reports no size for a single removal.
        var disk = new File(prune.read("/info").text("DockerRootDir"));
        long free = disk.getFreeSpace();
        List<Object> removed = removal.run(prune);
        long reclaimed = removed.isEmpty() ? 0 : Math.max(0, disk.getFreeSpace() - free);
        exchange.send(
                200,
                "application/json",
                JsonBodies.document(
                        JsonObject.empty().put(removed, member).put(reclaimed, "SpaceReclaimed")));
    }

    private List<Object> containers(EnginePrune prune) throws IOException {
        var removed = new ArrayList<Object>();
        for (JsonObject each : prune.list("/containers/json?all=1")) {
            if (each.text("State").matches("created|exited|dead")
                    && prune.matches(each, Instant.ofEpochSecond(each.number("Created")))
                    && each.texts("Names").stream()
                            .noneMatch(name ->
                                    needs.container(name.substring(1), each.textMap("Labels")))
                    && prune.remove("/containers/", each.text("Id")).isPresent()) {
                removed.add(each.text("Id"));
            }
        }
        return removed;
    }

    private List<Object> volumes(EnginePrune prune, Exchange exchange)
            throws IOException, InterruptedException {
        boolean all = prune.flag("all", exchange.version().before(ANONYMOUS_ONLY));
        new EngineForClient(engine, exchange).requireSupportedQuery();
        List<JsonObject> unused = prune.read("/volumes" + EnginePrune.UNUSED).objects("Volumes");
        Set<String> needed = needs.volumes();
        var removed = new ArrayList<Object>();
        for (JsonObject each : unused) {
            String name = each.text("Name");
            if ((all || each.textMap("Labels").containsKey("com.docker.volume.anonymous"))
                    && each.text("Driver").equals("local")
                    && each.textMap("Options").isEmpty()
                    && !needed.contains(name)
                    && prune.matches(each, Instant.MIN)
                    && prune.remove("/volumes/", name).isPresent()) {
                removed.add(name);
            }
        }
        return removed;
    }

    private List<Object> images(EnginePrune prune) throws IOException, InterruptedException {
        boolean danglingOnly = prune.flag("dangling", true);
        List<JsonObject> images = prune.list("/images/json");
        Set<String> needed = needs.images();
        var removed = new ArrayList<Object>();
        for (JsonObject each : images) {
            if (needed.contains(each.text("Id"))
                    || (danglingOnly && names(each, "RepoTags").findAny().isPresent())
                    || !prune.matches(each, Instant.ofEpochSecond(each.number("Created")))) {
                continue;
            }
            for (String name :
                    Stream.concat(
                                    names(each, "RepoTags", "RepoDigests"),
                                    Stream.of(each.text("Id")))
                            .toList()) {
                Optional<Engine.Answer> answer = prune.remove("/images/", name);
                if (answer.isPresent() && answer.get().value() instanceof List<?> steps) {
                    removed.addAll(steps);
                }
            }
        }
        return removed;
    }

    private static Stream<String> names(JsonObject image, String... members) {
        return Stream.of(members)
                .flatMap(member -> image.texts(member).stream())
                .filter(name -> !name.startsWith("<none>"));
    }
}

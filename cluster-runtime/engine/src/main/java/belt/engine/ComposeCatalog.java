package belt.engine;

import belt.core.BeltException;
import belt.core.StackLabel;
import belt.core.json.Json;
import belt.core.json.JsonObject;
import belt.model.ComposeContainer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// The containers and networks that Docker Compose has created in one engine.
public final class ComposeCatalog {
    private static final String PREFIX = "com.docker.compose.";
    private static final String PROJECT = PREFIX + "project";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// No network has this name, so a container that is connected to it cannot start. The engine's error shows the name.
    private static final String BARRIER = "being-adopted-by-belt.see-belt-help-adoption";

    /// A network that can be created again.
    ///
    /// @param definition the request that creates it
    /// @param connections by container ID: the request that connects the container
    public record SavedNetwork(String name, String definition, Map<String, String> connections) {}

    private final EngineApi api;

    ComposeCatalog(EngineApi api) {
        this.api = api;
    }

    /// The containers of all projects, sorted by name.
    public List<ComposeContainer> containers() throws InterruptedException {
        var found = new ArrayList<ComposeContainer>();
        JsonObject engine = null;
        for (JsonObject each : list("/containers/json?all=1&" + labelled(PROJECT))) {
            JsonObject labels = each.object("Labels");
            if (labels.has(PREFIX + "service") && !labels.has("com.docker.swarm.task.id")) {
                try {
                    JsonObject details = inspect(each.text("Id"));
                    JsonObject image = inspectImage(details);
                    if (!inheritsLabels(details, image)) {
                        engine = engine == null ? get("/info") : engine;
                        found.add(container(details, image, engine));
                    }
                } catch (BeltException.NotFound _) {
                    // It was removed after it was listed.
                }
            }
        }
        found.sort(Comparator.comparing(ComposeContainer::name));
        return found;
    }

    /// All running containers, whichever tool has created them.
    public List<RunningContainer> running() throws InterruptedException {
        var found = new ArrayList<RunningContainer>();
        list("/containers/json").forEach(each -> found.add(RunningContainer.of(each)));
        return found;
    }

    /// An image that Compose has built passes its project's labels on to any container.
    private static boolean inheritsLabels(JsonObject container, JsonObject image) {
        return !container.has("Config", "Labels", PREFIX + "config-hash")
                && image.has("Config", "Labels", PROJECT);
    }

    /// Empty if the engine no longer has the image.
    private JsonObject inspectImage(JsonObject container) throws InterruptedException {
        try {
            return get("/images/" + container.text("Image") + "/json");
        } catch (BeltException.NotFound _) {
            return inspectRebuiltImage(container);
        }
    }

    /// With the containerd image store, a build that changes only the attestations replaces the image's ID, and Compose keeps the container.
    private JsonObject inspectRebuiltImage(JsonObject container) throws InterruptedException {
        try {
            JsonObject image =
                    get("/images/" + container.text("Config", "Image") + "/json?manifests=1");
            for (JsonObject manifest : image.objects("Manifests")) {
                if (Objects.equals(
                        manifest.find("ID"), container.find("ImageManifestDescriptor", "digest"))) {
                    return image;
                }
            }
        } catch (BeltException.NotFound _) {
            // The tag is gone too.
        }
        return JsonObject.empty();
    }

    private static List<ComposeContainer.Variable> environment(
            JsonObject container, JsonObject image) {
        List<String> inherited = image.texts("Config", "Env");
        var variables = new ArrayList<ComposeContainer.Variable>();
        for (String entry : container.texts("Config", "Env")) {
            if (entry.contains("=")) {
                variables.add(
                        ComposeContainer.Variable.of(
                                container.text("Id"), entry, inherited.contains(entry)));
            }
        }
        return variables;
    }

    private static ComposeContainer container(
            JsonObject json, JsonObject image, JsonObject engine) {
        var mounts = new ArrayList<ComposeContainer.Data>();
        for (JsonObject mount : json.objects("Mounts")) {
            String source = mount.text(mount.text("Type").equals("bind") ? "Source" : "Name");
            if (!source.isEmpty()) {
                mounts.add(
                        new ComposeContainer.Data(
                                source, mount.text("Destination"), mount.flag("RW")));
            }
        }
        mounts.sort(Comparator.comparing(ComposeContainer.Data::target));
        var digests = new ArrayList<String>();
        image.texts("RepoDigests").forEach(each -> digests.add(each.replaceFirst(".*@", "")));
        JsonObject labels = json.object("Config", "Labels");
        String number = labels.text(PREFIX + "container-number");
        var inspected = new InspectedSettings(json, image, engine);
        return new ComposeContainer(
                json.text("Id"),
                json.text("Name").replaceFirst("^/", ""),
                labels.text(PROJECT),
                labels.text(PREFIX + "service"),
                labels.text(PREFIX + "oneoff").equals("True")
                        ? 0
                        : number.matches("\\d{1,18}") ? Long.parseLong(number) : 1,
                json.text("Config", "Image"),
                image.text("Id"),
                json.flag("State", "Running")
                                && json.text("State", "Health", "Status").equals("unhealthy")
                        ? "unhealthy"
                        : json.text("State", "Status"),
                mounts,
                environment(json, image),
                digests,
                inspected.settings(labels.text(PROJECT), BARRIER),
                inspected.ports(),
                FileFingerprints.of(json, mounts));
    }

    /// Uses the container's own signal and timeout.
    public void stop(String id) throws InterruptedException {
        api.post("/containers/" + id + "/stop", null);
    }

    /// Keeps a stopped container from starting, whatever its restart policy.
    public void block(String id) throws InterruptedException {
        api.post(
                "/networks/" + BARRIER + "/connect",
                naming(id).put(JsonObject.empty(), "EndpointConfig"));
    }

    public boolean isBlocked(String id) throws InterruptedException {
        return endpoints(id).has(BARRIER);
    }

    public void unblock(String id) throws InterruptedException {
        disconnect(BARRIER, id);
    }

    /// Keeps the container's anonymous volumes.
    public void remove(String id) throws InterruptedException {
        api.delete("/containers/" + id);
    }

    /// The IDs of the containers of the cluster's stack with this name, including the stopped ones.
    public List<String> tasks(String stack) throws InterruptedException {
        var ids = new ArrayList<String>();
        list("/containers/json?all=1&" + labelled(StackLabel.NAME + "=" + stack))
                .forEach(each -> ids.add(each.text("Id")));
        return ids;
    }

    /// @throws BeltException.Conflict if another running container uses one of the project's networks
    public List<SavedNetwork> saveNetworks(String project, List<String> containers)
            throws InterruptedException {
        var saved = new ArrayList<SavedNetwork>();
        for (Map.Entry<String, String> each : networks(project).entrySet()) {
            String name = each.getKey();
            JsonObject network = get("/networks/" + each.getValue());
            for (String user : network.object("Containers").names()) {
                if (!containers.contains(user)) {
                    throw new BeltException.Conflict(
                            EngineProblem.CONFLICT,
                            "container %s is not part of the project but uses its network %s; disconnect it first"
                                    .formatted(network.text("Containers", user, "Name"), name));
                }
            }
            var connections = new HashMap<String, String>();
            for (String id : containers) {
                JsonObject endpoint = endpoints(id).objectIfAny(name);
                if (endpoint != null) {
                    endpoint.retain("Aliases", "Links", "IPAMConfig", "DriverOpts", "GwPriority");
                    connections.put(id, naming(id).put(endpoint, "EndpointConfig").toString());
                }
            }
            saved.add(
                    new SavedNetwork(
                            name,
                            network.retain(
                                            "Name",
                                            "Driver",
                                            "IPAM",
                                            "Options",
                                            "Labels",
                                            "Internal",
                                            "Attachable",
                                            "EnableIPv4",
                                            "EnableIPv6")
                                    .put(true, "CheckDuplicate")
                                    .toString(),
                            connections));
        }
        return saved;
    }

    /// The IDs of a project's networks, by name.
    public Map<String, String> networks(String project) throws InterruptedException {
        var ids = new TreeMap<String, String>();
        list("/networks?" + labelled(PROJECT + "=" + project))
                .forEach(each -> ids.put(each.text("Name"), each.text("Id")));
        return ids;
    }

    public void create(SavedNetwork network) throws IOException, InterruptedException {
        api.post("/networks/create", JsonObject.parse(network.definition()));
    }

    /// A stopped container still refers to the ID that the network had before it was removed.
    public void reconnect(SavedNetwork network, String id)
            throws IOException, InterruptedException {
        String connection = network.connections().get(id);
        if (connection != null) {
            disconnect(network.name(), id);
            api.post(
                    "/networks/" + EngineApi.encode(network.name()) + "/connect",
                    JsonObject.parse(connection));
        }
    }

    private void disconnect(String network, String id) throws InterruptedException {
        if (endpoints(id).has(network)) {
            api.post("/networks/" + EngineApi.encode(network) + "/disconnect", naming(id));
        }
    }

    private JsonObject endpoints(String id) throws InterruptedException {
        return inspect(id).object("NetworkSettings", "Networks");
    }

    private JsonObject inspect(String id) throws InterruptedException {
        return get("/containers/" + EngineApi.encode(id) + "/json");
    }

    private JsonObject get(String path) throws InterruptedException {
        return api.within(TIMEOUT, () -> api.get(path));
    }

    private List<JsonObject> list(String path) throws InterruptedException {
        return api.within(TIMEOUT, () -> api.list(path));
    }

    private static JsonObject naming(String container) {
        return JsonObject.empty().put(container, "Container");
    }

    private static String labelled(String label) {
        return "filters=" + EngineApi.encode(Json.compact(Map.of("label", List.of(label))));
    }
}

package belt.engine;

import belt.core.BeltException;
import belt.core.StackLabel;
import belt.model.ServiceName;
import belt.model.VolumeMarker;
import belt.model.VolumeWriter;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The volumes of one engine.
public final class VolumeCatalog {
    /// beltd mounts generated files at these paths. They are not data.
    private static final Set<String> NAME_FILES = Set.of("/etc/hosts", "/etc/resolv.conf");

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final EngineApi api;

    VolumeCatalog(EngineApi api) {
        this.api = api;
    }

    public MountedFiles mountedFiles() {
        return new MountedFiles(api);
    }

    /// The directory in which the engine keeps its data.
    public Path dataRoot() throws InterruptedException {
        return Path.of(get("/info").path("DockerRootDir").asText());
    }

    public List<EngineVolume> list() throws InterruptedException {
        var volumes = new ArrayList<EngineVolume>();
        get("/volumes").path("Volumes").forEach(each -> volumes.add(volume(each)));
        return volumes;
    }

    public Optional<EngineVolume> find(String name) throws InterruptedException {
        try {
            return Optional.of(volume(get("/volumes/" + EngineApi.encode(name))));
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
    }

    /// Creates a volume of the driver `local`, or returns the existing volume with that name.
    public EngineVolume create(String name, Map<String, String> labels, Map<String, String> options)
            throws InterruptedException {
        JsonNode body =
                EngineApi.json()
                        .valueToTree(Map.of("Name", name, "Labels", labels, "DriverOpts", options));
        return volume(api.within(TIMEOUT, () -> api.post("/volumes/create", body)));
    }

    /// The names of the volumes that running, paused or restarting containers mount.
    public Set<String> mounted() throws InterruptedException {
        var names = new HashSet<String>();
        for (JsonNode container : get("/containers/json")) {
            container.path("Mounts").forEach(mount -> names.add(mount.path("Name").asText()));
        }
        return names;
    }

    /// The writable mounts of running, paused and restarting containers.
    public List<VolumeWriter> writers() throws InterruptedException {
        return writers(get("/containers/json"));
    }

    /// The writable mounts of the tasks' containers, including the stopped ones.
    public List<VolumeWriter> taskWriters() throws InterruptedException {
        return writers(get("/containers/json?all=1")).stream().filter(VolumeWriter::task).toList();
    }

    private static List<VolumeWriter> writers(JsonNode containers) {
        var writers = new ArrayList<VolumeWriter>();
        for (JsonNode container : containers) {
            for (JsonNode mount : container.path("Mounts")) {
                String source =
                        mount.path(mount.path("Type").asText().equals("bind") ? "Source" : "Name")
                                .asText();
                if ((mount.path("RW").asBoolean()
                                || VolumeMarker.marksWriter(mount.path("Destination").asText()))
                        && !source.isEmpty()
                        && !NAME_FILES.contains(mount.path("Destination").asText())) {
                    writers.add(writer(source, container));
                }
            }
        }
        return writers;
    }

    private static VolumeWriter writer(String source, JsonNode container) {
        String name = container.path("Id").asText();
        for (JsonNode each : container.path("Names")) {
            // Links add names such as /web/db.
            if (each.asText().lastIndexOf('/') == 0) {
                name = each.asText().substring(1);
            }
        }
        JsonNode labels = container.path("Labels");
        // Labels alone do not identify a task: an image that was committed from one passes them on.
        String taskName = labels.path("com.docker.swarm.task.name").asText();
        if (name.equals(taskName) || TaskNames.findOwner(name, taskName).isPresent()) {
            return new VolumeWriter(
                    source,
                    name,
                    true,
                    labels.path("com.docker.swarm.service.name").asText(),
                    labels.path(StackLabel.NAME).asText());
        }
        String project = labels.path("com.docker.compose.project").asText();
        String key = labels.path("com.docker.compose.service").asText();
        return new VolumeWriter(
                source,
                name,
                false,
                project.isEmpty() || key.isEmpty() ? "" : ServiceName.of(project, key),
                "");
    }

    /// What the containers mount, including the stopped ones.
    ///
    /// @param writableBinds paths on the node
    /// @param taskVolumes the names of the volumes that belong to tasks
    public record Mounts(Set<String> writableBinds, Set<String> taskVolumes) {}

    public Mounts mounts() throws InterruptedException {
        var binds = new HashSet<String>();
        var taskVolumes = new HashSet<String>();
        for (JsonNode container : get("/containers/json?all=1")) {
            for (JsonNode mount : container.path("Mounts")) {
                if (mount.path("Type").asText().equals("bind") && mount.path("RW").asBoolean()) {
                    if (!NAME_FILES.contains(mount.path("Destination").asText())) {
                        binds.add(mount.path("Source").asText());
                    }
                } else if (mount.has("Name")
                        && container.path("Labels").has("com.docker.swarm.task.id")) {
                    taskVolumes.add(mount.path("Name").asText());
                }
            }
        }
        return new Mounts(binds, taskVolumes);
    }

    /// The node paths that containers mount, including the stopped ones.
    public Set<String> bindSources() throws InterruptedException {
        var sources = new HashSet<String>();
        for (JsonNode container : get("/containers/json?all=1")) {
            container.path("Mounts").forEach(mount -> sources.add(mount.path("Source").asText()));
        }
        return sources;
    }

    /// Removes a container unless it is already gone.
    ///
    /// @throws BeltException.Conflict if it is running
    public void removeStopped(String container) throws InterruptedException {
        try {
            api.delete("/containers/" + EngineApi.encode(container) + "?v=1");
        } catch (BeltException.NotFound _) { // already removed
        }
    }

    /// Removes a volume, and the stopped task containers that refer to it.
    ///
    /// @throws BeltException.Conflict if another container refers to it
    public void remove(String name) throws InterruptedException {
        removeTaskContainers(name, _ -> true);
        api.delete("/volumes/" + EngineApi.encode(name));
    }

    /// Removes the task containers that mount a volume and have exited.
    public void removeExitedTasks(String name) throws InterruptedException {
        removeTaskContainers(name, "exited"::equals);
    }

    private void removeTaskContainers(String name, Predicate<String> state)
            throws InterruptedException {
        String filters =
                EngineApi.json()
                        .valueToTree(
                                Map.of(
                                        "volume",
                                        List.of(name),
                                        "label",
                                        List.of("com.docker.swarm.task.id")))
                        .toString();
        for (JsonNode container :
                get("/containers/json?all=1&filters=" + EngineApi.encode(filters))) {
            if (state.test(container.path("State").asText())) {
                api.delete("/containers/" + container.path("Id").asText() + "?v=1");
            }
        }
    }

    private JsonNode get(String path) throws InterruptedException {
        return api.within(TIMEOUT, () -> api.get(path));
    }

    private static EngineVolume volume(JsonNode json) {
        return new EngineVolume(
                json.path("Name").asText(),
                json.path("Driver").asText(),
                Path.of(json.path("Mountpoint").asText()),
                texts(json.path("Labels")),
                texts(json.path("Options")));
    }

    private static Map<String, String> texts(JsonNode json) {
        return json.properties().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().asText()));
    }
}

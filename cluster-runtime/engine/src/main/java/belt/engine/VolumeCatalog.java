package belt.engine;

import belt.core.BeltException;
import belt.core.StackLabel;
import belt.core.json.Json;
import belt.core.json.JsonObject;
import belt.model.ServiceName;
import belt.model.VolumeMarker;
import belt.model.VolumeWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The volumes of one engine.
public final class VolumeCatalog {
    /// beltd mounts generated files at these paths. They are not data.
    private static final Set<String> NAME_FILES = Set.of("/etc/hosts", "/etc/resolv.conf");

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// Is called before a container is removed.
    public interface RemovalListener {
        /// @param container its ID or name
        void removing(String container) throws InterruptedException;
    }

    private final EngineApi api;
    private volatile RemovalListener removals = _ -> {};

    VolumeCatalog(EngineApi api) {
        this.api = api;
    }

    public MountedFiles mountedFiles() {
        return new MountedFiles(api);
    }

    /// The directory in which the engine keeps its data.
    public Path dataRoot() throws InterruptedException {
        return Path.of(get("/info").text("DockerRootDir"));
    }

    public List<EngineVolume> list() throws InterruptedException {
        var volumes = new ArrayList<EngineVolume>();
        get("/volumes").objects("Volumes").forEach(each -> volumes.add(volume(each)));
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
        JsonObject body =
                JsonObject.of(Map.of("Name", name, "Labels", labels, "DriverOpts", options));
        return volume(api.within(TIMEOUT, () -> api.post("/volumes/create", body)));
    }

    /// The names of the volumes that running, paused or restarting containers mount.
    public Set<String> mounted() throws InterruptedException {
        var names = new HashSet<String>();
        for (JsonObject container : list("/containers/json")) {
            container.objects("Mounts").forEach(mount -> names.add(mount.text("Name")));
        }
        return names;
    }

    /// The running, paused and restarting containers that mount a volume, even for reading only.
    public List<VolumeWriter> users(String volume) throws InterruptedException {
        return list("/containers/json").stream()
                .filter(container ->
                        container.objects("Mounts").stream()
                                .anyMatch(mount -> mount.text("Name").equals(volume)))
                .map(container -> writer(volume, container))
                .toList();
    }

    /// The writable mounts of running, paused and restarting containers.
    public List<VolumeWriter> writers() throws InterruptedException {
        return writers(list("/containers/json"));
    }

    /// The writable mounts of the tasks' containers, including the stopped ones.
    public List<VolumeWriter> taskWriters() throws InterruptedException {
        return writers(list("/containers/json?all=1")).stream().filter(VolumeWriter::task).toList();
    }

    private static List<VolumeWriter> writers(List<JsonObject> containers) {
        var writers = new ArrayList<VolumeWriter>();
        for (JsonObject container : containers) {
            for (JsonObject mount : container.objects("Mounts")) {
                String source = mount.text(mount.text("Type").equals("bind") ? "Source" : "Name");
                if ((mount.flag("RW") || VolumeMarker.marksWriter(mount.text("Destination")))
                        && !source.isEmpty()
                        && !NAME_FILES.contains(mount.text("Destination"))) {
                    writers.add(writer(source, container));
                }
            }
        }
        return writers;
    }

    private static VolumeWriter writer(String source, JsonObject container) {
        String name = container.text("Id");
        for (String each : container.texts("Names")) {
            // Links add names such as /web/db.
            if (each.lastIndexOf('/') == 0) {
                name = each.substring(1);
            }
        }
        JsonObject labels = container.object("Labels");
        // Labels alone do not identify a task: an image that was committed from one passes them on.
        String taskName = labels.text("com.docker.swarm.task.name");
        if (name.equals(taskName) || TaskNames.findOwner(name, taskName).isPresent()) {
            return new VolumeWriter(
                    source,
                    name,
                    true,
                    labels.text("com.docker.swarm.service.name"),
                    labels.text(StackLabel.NAME));
        }
        String project = labels.text("com.docker.compose.project");
        String key = labels.text("com.docker.compose.service");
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
        for (JsonObject container : list("/containers/json?all=1")) {
            for (JsonObject mount : container.objects("Mounts")) {
                if (mount.text("Type").equals("bind") && mount.flag("RW")) {
                    if (!NAME_FILES.contains(mount.text("Destination"))) {
                        binds.add(mount.text("Source"));
                    }
                } else if (mount.has("Name")
                        && container.has("Labels", "com.docker.swarm.task.id")) {
                    taskVolumes.add(mount.text("Name"));
                }
            }
        }
        return new Mounts(binds, taskVolumes);
    }

    /// The node paths that containers mount, including the stopped ones.
    public Set<String> bindSources() throws InterruptedException {
        var sources = new HashSet<String>();
        for (JsonObject container : list("/containers/json?all=1")) {
            container.objects("Mounts").forEach(mount -> sources.add(mount.text("Source")));
        }
        return sources;
    }

    public void beforeRemoval(RemovalListener listener) {
        removals = listener;
    }

    /// Removes a container unless it is already gone.
    ///
    /// @throws BeltException.Conflict if it is running
    public void removeStopped(String container) throws InterruptedException {
        removals.removing(container);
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
                Json.compact(
                        Map.of(
                                "volume",
                                List.of(name),
                                "label",
                                List.of("com.docker.swarm.task.id")));
        for (JsonObject container :
                list("/containers/json?all=1&filters=" + EngineApi.encode(filters))) {
            if (state.test(container.text("State"))) {
                removals.removing(container.text("Id"));
                api.delete("/containers/" + container.text("Id") + "?v=1");
            }
        }
    }

    private JsonObject get(String path) throws InterruptedException {
        return api.within(TIMEOUT, () -> api.get(path));
    }

    private List<JsonObject> list(String path) throws InterruptedException {
        return api.within(TIMEOUT, () -> api.list(path));
    }

    private static EngineVolume volume(JsonObject json) {
        return new EngineVolume(
                json.text("Name"),
                json.text("Driver"),
                Path.of(json.text("Mountpoint")),
                json.textMap("Labels"),
                json.textMap("Options"));
    }
}

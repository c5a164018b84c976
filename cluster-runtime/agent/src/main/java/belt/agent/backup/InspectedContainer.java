package belt.agent.backup;

import belt.agent.volume.NodePath;
import belt.core.json.JsonObject;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.VolumeMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A container in the output of `docker inspect`.
record InspectedContainer(JsonObject json) {
    String id() {
        return json.text("Id");
    }

    boolean isStarting() {
        return json.text("State", "Health", "Status").equals("starting");
    }

    /// Also true while it is paused.
    boolean isRunning() {
        return json.flag("State", "Running");
    }

    boolean isPaused() {
        return json.flag("State", "Paused");
    }

    boolean isRestarting() {
        return json.flag("State", "Restarting");
    }

    Instant lastRunning() {
        return isRunning() ? Instant.MAX : json.time("State", "FinishedAt");
    }

    static boolean isWritable(JsonObject mount) {
        return mount.flag("RW") || VolumeMarker.marksWriter(mount.text("Destination"));
    }

    /// The mounts of a volume, or those that overlap a node path.
    List<JsonObject> mountsOf(String volume) throws IOException {
        var found = new ArrayList<JsonObject>();
        for (JsonObject mount : json.objects("Mounts")) {
            String source = mount.text("Source");
            if (ProjectMount.isNodePath(volume)
                    ? isBind(mount)
                            && !Mount.isSystemPath(source)
                            && NodePath.of(volume).overlaps(Path.of(source))
                    : mount.text("Name").equals(volume)) {
                found.add(mount);
            }
        }
        return found;
    }

    /// @param data where the volume is on the node
    List<Workloads.FileMount> fileMounts(String volume, Path data) throws IOException {
        var found = new ArrayList<Workloads.FileMount>();
        for (JsonObject mount : json.objects("Mounts")) {
            if (isWritable(mount) && (isBind(mount) || mount.text("Name").equals(volume))) {
                String target = mount.text("Destination");
                Path file =
                        isBind(mount)
                                ? Path.of(mount.text("Source"))
                                : data.resolve(subpath(target));
                if (Files.isRegularFile(file)) {
                    locate(file.toRealPath(), data)
                            .ifPresent(inside ->
                                    found.add(new Workloads.FileMount(inside, id(), target)));
                }
            }
        }
        return found;
    }

    /// The path of a file in a volume, whose content is a link if it was adopted.
    static Optional<Path> locate(Path file, Path data) throws IOException {
        for (Path root : List.of(data, data.resolve(ProjectMount.CONTENT))) {
            if (Files.exists(root) && file.startsWith(root.toRealPath())) {
                return Optional.of(root.resolve(root.toRealPath().relativize(file)));
            }
        }
        return Optional.empty();
    }

    private static boolean isBind(JsonObject mount) {
        return mount.text("Type").equals("bind");
    }

    String subpath(String target) {
        return json.objects("HostConfig", "Mounts").stream()
                .filter(mount -> Path.of(mount.text("Target")).normalize().equals(Path.of(target)))
                .map(mount -> mount.text("VolumeOptions", "Subpath"))
                .findFirst()
                .orElse("");
    }
}

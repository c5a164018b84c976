package belt.agent.backup;

import belt.agent.volume.NodePath;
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
record InspectedContainer(JsonValue json) {
    String id() {
        return json.at("Id").text();
    }

    boolean isStarting() {
        return json.at("State").at("Health").at("Status").text().equals("starting");
    }

    /// Also true while it is paused.
    boolean isRunning() {
        return json.at("State").at("Running").text().equals("true");
    }

    Instant lastRunning() {
        return isRunning() ? Instant.MAX : json.at("State").at("FinishedAt").time();
    }

    static boolean isWritable(JsonValue mount) {
        return mount.at("RW").text().equals("true")
                || VolumeMarker.marksWriter(mount.at("Destination").text());
    }

    /// The mounts of a volume, or those that overlap a node path.
    List<JsonValue> mountsOf(String volume) throws IOException {
        var found = new ArrayList<JsonValue>();
        for (JsonValue mount : json.at("Mounts").elements()) {
            String source = mount.at("Source").text();
            if (ProjectMount.isNodePath(volume)
                    ? isBind(mount)
                            && !Mount.isSystemPath(source)
                            && NodePath.of(volume).overlaps(Path.of(source))
                    : mount.at("Name").text().equals(volume)) {
                found.add(mount);
            }
        }
        return found;
    }

    /// @param data where the volume is on the node
    List<Workloads.FileMount> fileMounts(String volume, Path data) throws IOException {
        var found = new ArrayList<Workloads.FileMount>();
        for (JsonValue mount : json.at("Mounts").elements()) {
            if (isWritable(mount) && (isBind(mount) || mount.at("Name").text().equals(volume))) {
                String target = mount.at("Destination").text();
                Path file =
                        isBind(mount)
                                ? Path.of(mount.at("Source").text())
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

    private static boolean isBind(JsonValue mount) {
        return mount.at("Type").text().equals("bind");
    }

    String subpath(String target) {
        return json.at("HostConfig").at("Mounts").elements().stream()
                .filter(mount ->
                        Path.of(mount.at("Target").text()).normalize().equals(Path.of(target)))
                .map(mount -> mount.at("VolumeOptions").at("Subpath").text())
                .findFirst()
                .orElse("");
    }
}

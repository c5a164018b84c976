package belt.engine;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.core.tar.TarEntry;
import belt.core.tar.TarInput;
import belt.core.tar.TarOutput;
import belt.model.ProjectMount;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The files that containers mount singly, and the files next to them in the containers' own layers.
public final class MountedFiles {
    /// @param finishedAt meaningful only if it has exited
    /// @param files its writable mounts of regular files
    /// @param targets the paths of all its mounts
    public record Container(
            boolean exited,
            Instant createdAt,
            Instant startedAt,
            Instant finishedAt,
            List<FileMount> files,
            List<String> targets) {}

    /// @param source the real path on the node
    public record FileMount(Path source, String target) {}

    private final EngineApi api;

    MountedFiles(EngineApi api) {
        this.api = api;
    }

    /// The IDs of the running and paused containers.
    public List<String> running() throws InterruptedException {
        var ids = new ArrayList<String>();
        api.list("/containers/json").forEach(each -> ids.add(each.text("Id")));
        return ids;
    }

    public Optional<Container> find(String id) throws IOException, InterruptedException {
        JsonObject json;
        try {
            json = api.get("/containers/" + EngineApi.encode(id) + "/json");
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
        var files = new ArrayList<FileMount>();
        var targets = new ArrayList<String>();
        for (JsonObject mount : json.objects("Mounts")) {
            String target = mount.text("Destination");
            Path root = Path.of(mount.text("Source"));
            Path file = root.resolve(subpath(json, target));
            targets.add(target);
            if (mount.flag("RW") && Files.isRegularFile(file) && staysInVolume(file)) {
                files.add(new FileMount(file.toRealPath(), target));
            }
        }
        return Optional.of(
                new Container(
                        json.text("State", "Status").equals("exited"),
                        time(json.text("Created")),
                        time(json.text("State", "StartedAt")),
                        time(json.text("State", "FinishedAt")),
                        files,
                        targets));
    }

    /// A container that also mounts a parent directory could have replaced the file with a link to any file of the node.
    private static boolean staysInVolume(Path file) throws IOException {
        for (Path parent = file.getParent(); parent != null; parent = parent.getParent()) {
            if (parent.endsWith("belt-adopted")) {
                Path entry = parent.resolve(file.getName(parent.getNameCount()));
                return !Files.isSymbolicLink(entry)
                        || Files.readSymbolicLink(entry)
                                .resolve(entry.relativize(file))
                                .equals(file.toRealPath());
            }
            if (parent.endsWith("_data") || parent.endsWith("_data/" + ProjectMount.CONTENT)) {
                if (!file.toRealPath().startsWith(parent.toRealPath())) {
                    return false;
                }
            }
        }
        return true;
    }

    private static Instant time(String text) {
        return text.isEmpty() ? Instant.EPOCH : Instant.parse(text);
    }

    private static String subpath(JsonObject container, String target) {
        for (JsonObject mount : container.objects("HostConfig", "Mounts")) {
            if (Path.of(mount.text("Target")).normalize().equals(Path.of(target))) {
                return mount.text("VolumeOptions", "Subpath");
            }
        }
        return "";
    }

    public Optional<TarEntry> findFile(String id, String path)
            throws IOException, InterruptedException {
        try (EngineApi.Stream archive = api.stream("GET", archive(id, path), Map.of())) {
            return new TarInput(archive.body()).next().filter(TarEntry::isFile);
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
    }

    /// Copies a file out of a container, unless it is missing or empty.
    public Optional<TarEntry> copyFile(String id, String path, Path target)
            throws IOException, InterruptedException {
        try (EngineApi.Stream archive = api.stream("GET", archive(id, path), Map.of())) {
            var tar = new TarInput(archive.body());
            Optional<TarEntry> file =
                    tar.next().filter(entry -> entry.isFile() && entry.sizeBytes() > 0);
            if (file.isPresent()) {
                Files.copy(tar, target, StandardCopyOption.REPLACE_EXISTING);
            }
            return file;
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
    }

    /// @param file what {@link #copyFile} returned for the path
    public void truncateFile(String id, String path, TarEntry file)
            throws IOException, InterruptedException {
        var archive = new ByteArrayOutputStream();
        var tar = new TarOutput(archive);
        tar.copyWithOwner(
                new TarEntry(
                        file.name(),
                        file.type(),
                        file.mode(),
                        0,
                        file.modified(),
                        "",
                        file.uid(),
                        file.gid()),
                InputStream.nullInputStream());
        tar.finish();
        api.put(archive(id, String.valueOf(Path.of(path).getParent())), archive.toByteArray());
    }

    private static String archive(String id, String path) {
        return "/containers/" + id + "/archive?path=" + EngineApi.encode(path);
    }
}

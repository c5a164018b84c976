package belt.agent.adoption;

import belt.agent.bind.AdoptedContent;
import belt.agent.problem.AgentProblem;
import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.StackLabel;
import belt.engine.EngineVolume;
import belt.engine.VolumeCatalog;
import belt.model.AdoptionRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Puts a project's bind directories and anonymous volumes under the names of the cluster's volumes, without copying. Every operation
/// can be repeated after a crash.
record AdoptedVolumes(VolumeCatalog catalog, String project, AdoptionRequest request) {

    /// The request without the binds whose volumes already use the same path. Those of an earlier adoption must outlast an undo.
    AdoptionRequest withoutAttached() throws IOException, InterruptedException {
        var binds = new TreeMap<>(request.binds());
        for (Map.Entry<String, String> bind : request.binds().entrySet()) {
            Path data = findData(bind.getKey()).orElse(null);
            Path original = data == null ? null : new AdoptedContent(data).find().orElse(null);
            if (original != null && original.equals(Path.of(bind.getValue()).toRealPath())) {
                binds.remove(bind.getKey());
            }
        }
        return new AdoptionRequest(request.stages(), binds, request.anonymous());
    }

    /// @param known what an interrupted adoption may already have put into the volumes
    void requireUnused(AdoptionRequest known) throws IOException, InterruptedException {
        requireUnused(request.binds(), known.binds());
        requireUnused(request.anonymous(), known.anonymous());
    }

    private void requireUnused(Map<String, String> sources, Map<String, String> known)
            throws IOException, InterruptedException {
        for (Map.Entry<String, String> each : sources.entrySet()) {
            Optional<Path> data = findData(each.getKey());
            if (!each.getValue().equals(known.get(each.getKey()))
                    && data.isPresent()
                    && hasFiles(data.get())) {
                throw new BeltException.Conflict(
                        AgentProblem.VOLUME_COPY,
                        "volume %s already has data, so it cannot take over %s; to discard the volume's data and keep that of Docker Compose, run: belt volume rm %1$s"
                                .formatted(each.getKey(), each.getValue()));
            }
        }
    }

    /// Changes nothing that the old containers see.
    void create() throws IOException, InterruptedException {
        for (Map.Entry<String, String> bind : request.binds().entrySet()) {
            var content = new AdoptedContent(create(bind.getKey()));
            if (content.find().isEmpty()) {
                content.attach(Path.of(bind.getValue()));
            }
        }
        for (String volume : request.anonymous().keySet()) {
            create(volume);
        }
    }

    private Path create(String volume) throws IOException, InterruptedException {
        Path data = catalog.create(volume, Map.of(StackLabel.NAME, project), Map.of()).mountpoint();
        AtomicFile.syncFolder(data.resolveSibling(".."));
        AtomicFile.syncFolder(data.resolveSibling("."));
        return data;
    }

    /// The old containers must have stopped.
    void takeOver() throws IOException, InterruptedException {
        for (Map.Entry<String, String> each : request.anonymous().entrySet()) {
            move(each.getValue(), each.getKey());
        }
    }

    /// The new containers must be gone.
    void giveBack() throws IOException, InterruptedException {
        for (Map.Entry<String, String> each : request.anonymous().entrySet()) {
            Optional<Path> original = findData(each.getValue());
            if (original.isPresent() && Files.notExists(original.get())) {
                move(each.getKey(), each.getValue());
            }
            removeIfEmpty(each.getKey());
        }
        for (String volume : request.binds().keySet()) {
            Optional<Path> data = findData(volume);
            if (data.isPresent()
                    && (!hasFiles(data.get())
                            || new AdoptedContent(data.get()).find().isPresent())) {
                catalog.remove(volume);
            }
        }
    }

    void removeOriginals() throws IOException, InterruptedException {
        for (String volume : request.anonymous().values()) {
            removeIfEmpty(volume);
        }
    }

    /// A rename cannot replace a directory that has files.
    private void move(String from, String to) throws IOException, InterruptedException {
        Optional<Path> source = findData(from).filter(Files::exists);
        if (source.isPresent()) {
            Path target =
                    findData(to)
                            .orElseThrow(() -> new IOException("volume " + to + " was removed"));
            Files.move(source.get(), target, StandardCopyOption.ATOMIC_MOVE);
            AtomicFile.syncFolder(target.resolveSibling("."));
            AtomicFile.syncFolder(source.get().resolveSibling("."));
        }
    }

    private void removeIfEmpty(String volume) throws IOException, InterruptedException {
        Optional<Path> data = findData(volume);
        if (data.isPresent() && !hasFiles(data.get())) {
            try {
                catalog.remove(volume);
            } catch (BeltException.Conflict _) {
                // Another stopped container refers to it, and an empty volume does no harm.
            }
        }
    }

    private Optional<Path> findData(String volume) throws InterruptedException {
        return catalog.find(volume).map(EngineVolume::mountpoint);
    }

    private static boolean hasFiles(Path data) throws IOException {
        try (Stream<Path> entries = Files.list(data)) {
            return entries.findAny().isPresent();
        } catch (NoSuchFileException _) {
            return false;
        }
    }
}

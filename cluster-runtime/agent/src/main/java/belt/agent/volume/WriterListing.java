package belt.agent.volume;

import belt.agent.bind.AdoptedContent;
import belt.core.AtomicFile;
import belt.core.StackLabel;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.engine.EngineVolume;
import belt.engine.VolumeCatalog;
import belt.model.Mount;
import belt.model.VolumeWriter;
import belt.model.VolumeWriters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the containers that write to data on this node. The storage's lock guards the record of preexisting writers.
final class WriterListing {
    private static final Logger LOG = LoggerFactory.getLogger(WriterListing.class);
    private static final RecordCodec<VolumeWriters> CODEC = RecordCodec.of(VolumeWriters.class);

    private final VolumeCatalog catalog;
    private final VolumeStorage storage;
    private @Nullable List<VolumeWriter> preexisting;

    WriterListing(VolumeCatalog catalog, VolumeStorage storage) {
        this.catalog = catalog;
        this.storage = storage;
    }

    VolumeWriters list() throws InterruptedException {
        return new VolumeWriters(resolve(catalog.writers()), preexisting());
    }

    /// A container also writes to a volume if it binds the volume's directory, or one inside it.
    private List<VolumeWriter> resolve(List<VolumeWriter> mounts) throws InterruptedException {
        var writers = new LinkedHashSet<>(mounts);
        List<VolumeWriter> binds = mounts.stream().filter(VolumeWriter::isBind).toList();
        for (EngineVolume volume : binds.isEmpty() ? List.<EngineVolume>of() : catalog.list()) {
            for (VolumeWriter bind : binds) {
                if (VolumeStorage.dataOf(volume)
                                .filter(data -> (bind.source() + "/").startsWith(data + "/"))
                                .isPresent()
                        || isFormerOwner(bind, volume)) {
                    writers.add(
                            new VolumeWriter(
                                    volume.name(),
                                    bind.container(),
                                    bind.task(),
                                    bind.service(),
                                    bind.stack()));
                }
            }
        }
        writers.removeIf(each ->
                each.isBind()
                        ? Mount.isSystemPath(each.source())
                        : VolumeStorage.ANONYMOUS.matcher(each.source()).matches());
        return List.copyOf(writers);
    }

    /// See {@link VolumeWriters#preexisting}. The first call on a node records them.
    List<VolumeWriter> preexisting() throws InterruptedException {
        return storage.locked(
                "list the shared volumes",
                () -> {
                    if (preexisting == null) {
                        Path root = catalog.dataRoot();
                        preexisting =
                                root.isAbsolute()
                                        ? readOrRecord(root.resolve("belt-shared-volumes"))
                                        : List.of();
                    }
                    return preexisting;
                });
    }

    private List<VolumeWriter> readOrRecord(Path file) throws InterruptedException {
        List<VolumeWriter> shared = List.of();
        try {
            if (Files.exists(file)) {
                return CODEC.decode(Files.readAllBytes(file)).preexisting();
            }
            shared = findShared();
            AtomicFile.of(file).write(CODEC.encode(new VolumeWriters(List.of(), shared)));
        } catch (IOException | MalformedException e) {
            LOG.warn("cannot use the record of shared volumes in {}: {}", file, e.toString());
        }
        return shared;
    }

    /// Stopped tasks count, because a scheduled job does not run all the time.
    private List<VolumeWriter> findShared() throws InterruptedException {
        var all = new ArrayList<>(catalog.writers());
        all.addAll(catalog.taskWriters());
        return resolve(all).stream()
                .collect(Collectors.groupingBy(VolumeWriter::source))
                .values()
                .stream()
                .filter(writers -> writers.stream().anyMatch(VolumeWriter::task))
                .filter(writers -> !writers.stream().allMatch(writers.getFirst()::isSameProject))
                .flatMap(List::stream)
                .toList();
    }

    /// Whether Docker Compose has started a project again on a directory that was adopted from it.
    private static boolean isFormerOwner(VolumeWriter bind, EngineVolume volume) {
        try {
            return !bind.task()
                    && bind.service().startsWith(volume.labels().get(StackLabel.NAME) + "_")
                    && new AdoptedContent(volume.mountpoint())
                            .find()
                            .filter(Path.of(bind.source()).toRealPath()::startsWith)
                            .isPresent();
        } catch (IOException _) {
            return false;
        }
    }
}

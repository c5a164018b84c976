package belt.agent.bind;

import belt.core.AtomicFile;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.model.BindStatus;
import belt.model.ProjectMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The stored form of {@link Shipped}, and the migration of the records that belt 0.3.0 wrote. A restored snapshot can bring one back at
/// any time, so they are converted when they are read.
///
/// @param history null in the records of 0.3.0
record ShippedFile(
        String image,
        List<TreeEntry> entries,
        List<TreeEntry> pending,
        List<Shipped.Started> services,
        String origin,
        boolean temporary,
        long revision,
        @Nullable ShipmentHistory history) {
    private static final RecordCodec<ShippedFile> CODEC = RecordCodec.of(ShippedFile.class);

    /// @param volume the name of the volume; may be empty if the record is not going to be merged or written
    static Shipped read(Path data, String volume) throws IOException {
        Path file = data.resolve(Shipped.FILE);
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return Shipped.NONE;
        }
        try {
            return CODEC.decode(Files.readAllBytes(file)).migrate(volume);
        } catch (NoSuchFileException | MalformedException _) {
            return Shipped.NONE;
        }
    }

    static void write(Path data, Shipped record) throws IOException {
        var stored =
                new ShippedFile(
                        record.image(),
                        record.entries(),
                        record.pending(),
                        record.services(),
                        record.origin(),
                        record.temporary(),
                        record.revision(),
                        record.history());
        AtomicFile.of(data.resolve(Shipped.FILE)).write(CODEC.encode(stored));
    }

    private Shipped migrate(String volume) {
        return new Shipped(
                image,
                entries,
                pending,
                services,
                origin,
                temporary,
                revision,
                history != null ? history : lastVersion(volume));
    }

    /// 0.3.0 knew only the last version, and marked the volumes that it filled only once by their names.
    private ShipmentHistory lastVersion(String volume) {
        return new ShipmentHistory(
                ProjectMount.isDataVolume(volume),
                List.of(new ShipmentHistory.Version(image, List.of())),
                List.of(
                        new ShipmentHistory.Listing(
                                "", origin, entries.stream().map(TreeEntry::path).toList())),
                List.of(new BindStatus.User("", "", origin)),
                Map.of(),
                List.of());
    }
}

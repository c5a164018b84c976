package belt.agent.volume;

import belt.core.AtomicFile;
import belt.model.VolumeIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The file `belt-identity` next to a volume's `_data`. The engine deletes it together with the volume.
record IdentityFile(VolumeIdentity identity, boolean superseded) {
    private static final Pattern LINE =
            Pattern.compile("([a-z0-9]+) ([a-z0-9]+) (\\d{1,18}) (current|superseded)\n");

    /// Empty if the file is missing or damaged; no claim matches such a volume.
    static Optional<IdentityFile> read(Path data) throws IOException {
        try {
            Matcher line = LINE.matcher(Files.readString(path(data), StandardCharsets.ISO_8859_1));
            return line.lookingAt()
                    ? Optional.of(
                            new IdentityFile(
                                    new VolumeIdentity(
                                            line.group(1),
                                            line.group(2),
                                            Long.parseLong(line.group(3))),
                                    line.group(4).equals("superseded")))
                    : Optional.empty();
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    void write(Path data) throws IOException {
        AtomicFile.of(path(data))
                .write(
                        String.join(
                                        " ",
                                        identity.id(),
                                        identity.copy(),
                                        Long.toString(identity.generation()),
                                        superseded ? "superseded" : "current")
                                + "\n");
        AtomicFile.syncFolder(
                path(data).resolveSibling("..")); // the engine does not sync new volumes
    }

    static void delete(Path data) throws IOException {
        Files.deleteIfExists(path(data));
        Files.deleteIfExists(externalMark(data));
        if (Files.exists(data.resolveSibling("."))) {
            AtomicFile.syncFolder(data.resolveSibling("."));
        }
    }

    /// Exists once the volume has had files outside the engine's disk. If such a volume is empty, its disk is probably not mounted, and the
    /// identity does not count.
    static Path externalMark(Path data) {
        return data.resolveSibling("belt-external");
    }

    private static Path path(Path data) {
        return data.resolveSibling("belt-identity");
    }
}

package belt.agent.network;

import belt.api.Message;
import belt.api.MessageCodec;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.core.AtomicFile;
import belt.core.FileFailure;
import belt.core.codec.MalformedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's table of the cluster's networks, saved so that names and ports work after a restart without managers. A
/// lost or unreadable file does no other harm: the leader sends everything again.
///
/// @param file one byte for the format, then a {@link NetworkUpdate}
record TableFile(Path file) {
    private static final Logger LOG = LoggerFactory.getLogger(TableFile.class);

    /// Each format only adds to the one before.
    private static final byte FORMAT = 3;

    Optional<NetworkUpdate> read() {
        try {
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            byte[] bytes = Files.readAllBytes(file);
            if (bytes.length == 0 || bytes[0] < 1 || bytes[0] > FORMAT) {
                LOG.info("ignoring {}: unknown format", file);
                return Optional.empty();
            }
            return MessageCodec.decode(KIND, Arrays.copyOfRange(bytes, 1, bytes.length))
                    .map(NetworkUpdate.class::cast);
        } catch (IOException | MalformedException e) {
            LOG.warn("cannot use {}: {}", file, FileFailure.reason(e));
            return Optional.empty();
        }
    }

    private static final byte KIND = MessageCodec.kind(empty());

    void write(NetworkUpdate all) {
        byte[] payload = MessageCodec.payload((Message) all);
        byte[] bytes = new byte[payload.length + 1];
        bytes[0] = FORMAT;
        System.arraycopy(payload, 0, bytes, 1, payload.length);
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            AtomicFile.of(file).withoutSync().write(bytes);
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", file, FileFailure.reason(e));
        }
    }

    void delete() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("cannot remove {}: {}", file, FileFailure.reason(e));
        }
    }

    /// The table of a node without networks.
    static NetworkUpdate empty() {
        return new belt.overlay.table.NetworkTable().all();
    }
}

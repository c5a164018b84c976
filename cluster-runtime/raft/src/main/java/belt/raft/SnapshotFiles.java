package belt.raft;

import belt.core.AtomicFile;
import belt.store.Store;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/// Snapshots on the disk: the whole file, then its checksum; a snapshot without a checksum does not
/// count.
final class SnapshotFiles {
    private static final int CHUNK_BYTES = 256 << 10;

    private SnapshotFiles() {}

    static void write(
            Store store,
            SimpleStateMachineStorage storage,
            TermIndex at,
            @Nullable LogCipher cipher)
            throws IOException {
        Path target = storage.getSnapshotFile(at.getTerm(), at.getIndex()).toPath();
        byte[] content = content(store, cipher);
        // a channel copies all that it is given at once into memory of its own, and keeps that
        AtomicFile.of(target)
                .write(out -> {
                    for (int from = 0; from < content.length; from += CHUNK_BYTES) {
                        out.write(content, from, Math.min(CHUNK_BYTES, content.length - from));
                    }
                });
        MD5Hash md5 = MD5FileUtil.computeAndSaveMd5ForFile(target.toFile());
        AtomicFile.syncFolder(target.resolveSibling("."));
        storage.updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(target, md5), at));
    }

    /// The store as a snapshot file holds it.
    static byte[] content(Store store, @Nullable LogCipher cipher) throws IOException {
        var plain = new ByteArrayOutputStream();
        store.save(plain);
        return SealedContent.seal(plain.toByteArray(), cipher);
    }

    static void verify(SingleFileSnapshotInfo snapshot) throws IOException {
        Path file = snapshot.getFile().getPath();
        MD5Hash stored = snapshot.getFile().getFileDigest();
        MD5Hash computed = MD5FileUtil.computeMd5ForFile(file.toFile());
        if (stored == null || !stored.equals(computed)) {
            throw StateFolder.damaged(file, "its checksum is " + computed + ", expected " + stored);
        }
    }
}

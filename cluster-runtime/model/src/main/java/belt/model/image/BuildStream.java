package belt.model.image;

import belt.core.ByteSize;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/// The body of a build request: a {@link BuildRequest}, then the entries of each context in depth-first order. Each record is preceded
/// by its length, and the length 0 ends a context. A node processes one entry at a time, so a context may have any size.
public final class BuildStream {
    /// How many digests one query for missing files may contain.
    public static final int MAX_DIGESTS = 5000;

    /// The problem code with which a node asks for all files, because its cache has lost one since the query.
    public static final String CACHE_MISS = "image.cache-miss";

    private static final int MAX_RECORD_BYTES = 4 << 20;
    private static final RecordCodec<BuildRequest> REQUEST = RecordCodec.of(BuildRequest.class);
    private static final RecordCodec<Item> ITEM = RecordCodec.of(Item.class);

    /// @param attached whether the file's bytes follow; otherwise the node takes them from its cache
    public record Item(ContextEntry entry, boolean attached) {}

    private BuildStream() {}

    public static void write(OutputStream out, BuildRequest request) throws IOException {
        writeRecord(out, REQUEST.encode(request));
    }

    public static void write(OutputStream out, Item item) throws IOException {
        writeRecord(out, ITEM.encode(item));
    }

    public static void endContext(OutputStream out) throws IOException {
        writeRecord(out, new byte[0]);
    }

    private static void writeRecord(OutputStream out, byte[] bytes) throws IOException {
        new DataOutputStream(out).writeInt(bytes.length);
        if (bytes.length > 0) {
            out.write(bytes);
        }
    }

    public static BuildRequest readRequest(InputStream in) throws IOException {
        return decode(REQUEST, readRecord(in));
    }

    /// Empty at the end of a context.
    public static Optional<Item> readItem(InputStream in) throws IOException {
        byte[] bytes = readRecord(in);
        return bytes.length == 0 ? Optional.empty() : Optional.of(decode(ITEM, bytes));
    }

    private static byte[] readRecord(InputStream in) throws IOException {
        var data = new DataInputStream(in);
        int length = data.readInt();
        if (length < 0 || length > MAX_RECORD_BYTES) {
            throw new IOException(
                    "the Dockerfile, arguments and secrets exceed "
                            + new ByteSize(MAX_RECORD_BYTES));
        }
        byte[] bytes = new byte[length];
        data.readFully(bytes);
        return bytes;
    }

    private static <T> T decode(RecordCodec<T> codec, byte[] bytes) throws IOException {
        try {
            return codec.decode(bytes);
        } catch (MalformedException e) {
            throw new IOException("the build request is malformed", e);
        }
    }
}

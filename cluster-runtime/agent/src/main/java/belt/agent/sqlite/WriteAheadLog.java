package belt.agent.sqlite;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// Checkpoints a SQLite write-ahead log without SQLite, which nodes do not have.
///
/// The log is a header and a series of frames, each with one page. A frame is valid if it has the header's salt and continues the running
/// checksum. The last frame of a transaction has the new size of the database.
public final class WriteAheadLog {
    private static final int HEADER_BYTES = 32;
    private static final int FRAME_HEADER_BYTES = 24;
    private static final int MAX_PAGE_BYTES = 65536;

    /// The lowest bit is set if checksums are calculated from big-endian words.
    private static final int MAGIC = 0x377f0682;

    private WriteAheadLog() {}

    /// @return false if the log has an unknown format, in which case nothing is written
    public static boolean apply(Path log, Path database) throws IOException {
        try (var in = new RandomAccessFile(log.toFile(), "r");
                var out = new RandomAccessFile(database.toFile(), "rw")) {
            if (in.length() <= HEADER_BYTES) {
                return true;
            }
            ByteBuffer header = ByteBuffer.wrap(read(in, 0, HEADER_BYTES));
            int pageBytes = header.getInt(8);
            if ((header.getInt(0) & ~1) != MAGIC
                    || pageBytes < 512
                    || pageBytes > MAX_PAGE_BYTES
                    || Integer.bitCount(pageBytes) != 1) {
                return false;
            }
            ByteOrder order =
                    header.getInt(0) == MAGIC ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN;
            long sum = checksum(0, header.slice(0, 24).order(order));
            int frameBytes = FRAME_HEADER_BYTES + pageBytes;
            // From the position of a page in the database to that in the log.
            var transaction = new HashMap<Long, Long>();
            for (long at = HEADER_BYTES; at + frameBytes <= in.length(); at += frameBytes) {
                ByteBuffer frame = ByteBuffer.wrap(read(in, at, frameBytes));
                sum = checksum(sum, frame.slice(0, 8).order(order));
                sum = checksum(sum, frame.slice(FRAME_HEADER_BYTES, pageBytes).order(order));
                long page = Integer.toUnsignedLong(frame.getInt(0));
                if (page == 0
                        || frame.getLong(8) != header.getLong(16)
                        || frame.getLong(16) != sum) {
                    break;
                }
                transaction.put((page - 1) * pageBytes, at + FRAME_HEADER_BYTES);
                long pages = Integer.toUnsignedLong(frame.getInt(4));
                if (pages > 0) {
                    for (Map.Entry<Long, Long> each : transaction.entrySet()) {
                        out.seek(each.getKey());
                        out.write(read(in, each.getValue(), pageBytes));
                    }
                    out.setLength(pages * pageBytes);
                    transaction.clear();
                }
            }
            out.getFD().sync();
            return true;
        }
    }

    private static byte[] read(RandomAccessFile file, long position, int length)
            throws IOException {
        var bytes = new byte[length];
        file.seek(position);
        file.readFully(bytes);
        return bytes;
    }

    private static long checksum(long previous, ByteBuffer words) {
        int first = (int) (previous >>> 32);
        int second = (int) previous;
        while (words.hasRemaining()) {
            first += words.getInt() + second;
            second += words.getInt() + first;
        }
        return ((long) first << 32) | Integer.toUnsignedLong(second);
    }
}

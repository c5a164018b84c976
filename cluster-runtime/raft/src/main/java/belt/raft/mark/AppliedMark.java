package belt.raft.mark;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/// Updates the {@link HighWaterMark} while entries are applied. An entry may be applied before it is on this manager's
/// own disk, as the others' disks suffice; the mark waits for the own disk, or a power failure would look like damage.
public final class AppliedMark implements AutoCloseable {
    private static final long FORCE_EVERY_NANOS = Duration.ofSeconds(5).toNanos();

    private final HighWaterMark file;
    private LongSupplier flushed = () -> -1;
    private LongFunction<@Nullable TermIndex> lookUp = _ -> null;
    private long forcedAt = System.nanoTime();
    private boolean closed;

    public AppliedMark(Path file) throws IOException {
        this.file = HighWaterMark.open(file);
    }

    /// @param index the last index on this disk
    /// @param entry the term and index of an entry, null where the log does not know it
    public synchronized void attach(LongSupplier index, LongFunction<@Nullable TermIndex> entry) {
        flushed = index;
        lookUp = entry;
    }

    /// Records that an entry was applied, or a snapshot up to it loaded.
    public synchronized void reached(TermIndex applied, long storeVersion) throws IOException {
        if (closed) {
            return;
        }
        long onDisk = flushed.getAsLong();
        if (onDisk >= applied.getIndex()) {
            file.write(applied.getTerm(), applied.getIndex(), storeVersion);
        } else {
            TermIndex last = onDisk < 0 ? null : lookUp.apply(onDisk);
            if (last != null) {
                file.write(last.getTerm(), last.getIndex(), storeVersion);
            }
        }
        if (System.nanoTime() - forcedAt > FORCE_EVERY_NANOS) {
            force();
        }
    }

    public synchronized void force() throws IOException {
        if (!closed) {
            file.force();
            forcedAt = System.nanoTime();
        }
    }

    /// Writes a first mark, so that the folder counts as used from now on.
    public synchronized void begin() throws IOException {
        file.write(0, -1, 0);
        file.force();
    }

    @Override
    public synchronized void close() throws IOException {
        if (!closed) {
            closed = true;
            file.close();
        }
    }
}

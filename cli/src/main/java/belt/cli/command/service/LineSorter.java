package belt.cli.command.service;

import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/// A priority queue of log lines that moves them to temporary files when they exceed its memory. The files have no names, so nothing is left
/// behind however the process ends. Not thread-safe.
final class LineSorter implements AutoCloseable {
    private static final int BYTES_PER_LINE = 128;

    /// @param number orders lines of the same time
    /// @param task an index of the caller's
    record Line(Instant time, long number, int task, boolean error, String text)
            implements Comparable<Line> {
        @Override
        public int compareTo(Line other) {
            int order = time.compareTo(other.time);
            return order != 0 ? order : Long.compare(number, other.number);
        }
    }

    /// A file of sorted lines.
    ///
    /// @param left the number of lines after `head`
    private record Run(Line head, int left, DataInputStream in) {}

    private final Path directory;
    private final long maxBytes;
    private final PriorityQueue<Line> held = new PriorityQueue<>();
    private final PriorityQueue<Run> runs = new PriorityQueue<>(Comparator.comparing(Run::head));
    private final List<FileChannel> files = new ArrayList<>();
    private long heldBytes;

    LineSorter(Path directory, long maxBytes) {
        this.directory = directory;
        this.maxBytes = maxBytes;
    }

    void add(Line line) {
        held.add(line);
        heldBytes += bytes(line);
    }

    private static long bytes(Line line) {
        return BYTES_PER_LINE + (long) line.text().length();
    }

    boolean isFull() {
        return heldBytes > maxBytes;
    }

    /// Moves the lines in memory, of which there must be one, to a file.
    void spill() {
        try (var deflater = new Deflater(Deflater.BEST_SPEED)) {
            FileChannel file =
                    FileChannel.open(
                            Files.createTempFile(directory, "belt-logs", ""),
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.DELETE_ON_CLOSE);
            files.add(file);
            var compressed =
                    new DeflaterOutputStream(Channels.newOutputStream(file), deflater, 64 << 10);
            var out = new DataOutputStream(new BufferedOutputStream(compressed));
            // The lines stay in memory until the file is complete, so that a full disk loses none.
            List<Line> sorted = held.stream().sorted().toList();
            for (Line line : sorted) {
                write(line, out);
            }
            out.flush();
            compressed.finish();
            resume(
                    new DataInputStream(
                            new BufferedInputStream(
                                    new InflaterInputStream(
                                            new BufferedInputStream(
                                                    Channels.newInputStream(file.position(0)))))),
                    sorted.size());
            held.clear();
            heldBytes = 0;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// Removes the earliest line; null if there is none up to that time.
    @Nullable Line poll(Instant limit) {
        Line line = held.peek();
        Run run = runs.peek();
        if (run != null && (line == null || run.head().compareTo(line) < 0)) {
            if (run.head().time().isAfter(limit)) {
                return null;
            }
            try {
                resume(runs.remove().in(), run.left());
            } catch (IOException e) {
                throw failure(e);
            }
            return run.head();
        }
        if (line == null || line.time().isAfter(limit)) {
            return null;
        }
        heldBytes -= bytes(line);
        return held.remove();
    }

    private void resume(DataInputStream in, int lines) throws IOException {
        if (lines == 0) {
            in.close();
        } else {
            runs.add(new Run(read(in), lines - 1, in));
        }
    }

    private static void write(Line line, DataOutputStream out) throws IOException {
        byte[] text = line.text().getBytes(StandardCharsets.UTF_8);
        Instant time = line.time();
        out.writeLong(time.getEpochSecond());
        out.writeInt(time.getNano());
        out.writeLong(line.number());
        out.writeInt(line.task());
        out.writeBoolean(line.error());
        out.writeInt(text.length);
        out.write(text);
    }

    private static Line read(DataInputStream in) throws IOException {
        return new Line(
                Instant.ofEpochSecond(in.readLong(), in.readInt()),
                in.readLong(),
                in.readInt(),
                in.readBoolean(),
                new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8));
    }

    private BeltException failure(IOException cause) {
        return new BeltException.OperationFailed(
                CliProblem.LOG_TOO_LARGE,
                "cannot sort the log in " + directory + ": " + cause,
                cause);
    }

    @Override
    public void close() {
        for (FileChannel file : files) {
            try {
                file.close();
            } catch (IOException _) {
                // nothing in it is needed any more
            }
        }
    }
}

package belt.cluster.cloud;

import belt.core.Deadline;
import belt.linux.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The packets that cross one switch of the bed, recorded by tcpdump.
public final class Capture implements AutoCloseable {
    /// A filter for the packets that are neither the operator's nor for packages.
    public static final String BETWEEN_MACHINES =
            "ip and not host " + Laptop.PUBLIC_ADDRESS + " and not host " + Services.ADDRESS;

    private final Process process;
    private final Path file;

    private Capture(Process process, Path file) {
        this.process = process;
        this.file = file;
    }

    /// Returns when packets are being recorded.
    static Capture start(Namespace where, String link, Path file)
            throws IOException, InterruptedException {
        Path log = Path.of(file + ".log");
        Process process =
                new ProcessBuilder(
                                "nsenter",
                                "--net=" + where.kernel().file(),
                                "tcpdump",
                                "-n",
                                "-U",
                                "--immediate-mode",
                                "-B",
                                "65536",
                                "-s",
                                "16384",
                                "-i",
                                link,
                                "-w",
                                "-")
                        .redirectOutput(file.toFile())
                        .redirectError(log.toFile())
                        .start();
        if (!Deadline.in(Duration.ofMinutes(1))
                .await(Duration.ofMillis(50), () -> text(log).contains("listening on"))) {
            process.destroy();
            throw new IllegalStateException(
                    "tcpdump does not listen on " + link + ": " + text(log));
        }
        return new Capture(process, file);
    }

    /// Whether a packet so far has carried this text.
    public boolean shows(String text) {
        return text(file).contains(text);
    }

    /// The packets so far that match a filter of tcpdump, as it prints them.
    public List<String> packets(String filter) throws InterruptedException {
        Command.Result read =
                Command.of("sh", "-c", "tcpdump -n -q -r - \"$1\" <\"$0\"", file.toString(), filter)
                        .run();
        // the last packet may be half written
        if (!read.succeeded() && !read.err().contains("truncated dump file")) {
            throw new IllegalStateException("tcpdump cannot read " + file + ": " + read.err());
        }
        return read.out().lines().toList();
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}

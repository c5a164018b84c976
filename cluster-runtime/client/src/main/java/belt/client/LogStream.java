package belt.client;

import belt.core.BeltException;
import belt.model.LogOrigin;
import belt.model.RetainedLogs;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The output of tasks, as it arrives: the Docker API's multiplexed stream, one frame per line (8 bytes head: stream,
/// three zeros, length; then the attributes of the task, a space, and the line). Close it to stop.
public final class LogStream implements AutoCloseable {
    /// A line.
    ///
    /// @param error whether it was printed to stderr
    /// @param text without its line end; starts with its timestamp if timestamps were requested
    /// @param slot the task's; null unless the stream includes retained logs
    public record Line(
            boolean error, String taskId, String nodeId, @Nullable Long slot, String text) {}

    /// Why a log is incomplete.
    ///
    /// @param nodeIds the nodes that are not available
    /// @param holderIds further ones, which have only retained logs
    /// @param otherReasons the rest of the managers' report; may be empty
    public record Gaps(List<String> nodeIds, List<String> holderIds, String otherReasons) {
        public boolean lacksOnlyRetained() {
            return nodeIds.isEmpty() && otherReasons.isEmpty();
        }
    }

    private static final Pattern UNAVAILABLE_NODE =
            Pattern.compile("node (\\w+) is not available(, )?");
    private static final Pattern UNAVAILABLE_HOLDERS =
            Pattern.compile(RetainedLogs.UNAVAILABLE + "([\\w ]+)(, )?");
    private static final int HEAD = 8;
    private static final int MAX_LENGTH = 16 << 20;
    private static final String PREFIX = "com.docker.swarm.";

    private final InputStream in;
    private final String place;
    private final boolean timestamps;
    private volatile boolean closed;
    private String failure = "";
    private String lastAttributes = "";
    private Map<String, String> details = Map.of();
    private @Nullable Long slot;

    LogStream(InputStream in, String place, boolean timestamps) {
        this.timestamps = timestamps;
        this.in = new BufferedInputStream(in, 32 << 10);
        this.place = place;
    }

    /// The next line; empty at the end.
    ///
    /// @throws BeltException.Unreachable if the connection breaks
    /// @throws BeltException.OperationFailed if the managers report a failure in the stream
    public Optional<Line> next() {
        try {
            byte[] head = in.readNBytes(HEAD);
            if (head.length == 0) {
                return Optional.empty();
            }
            requireWhole(head, HEAD);
            int length =
                    (head[4] & 0xFF) << 24
                            | (head[5] & 0xFF) << 16
                            | (head[6] & 0xFF) << 8
                            | head[7] & 0xFF;
            if (length < 0 || length > MAX_LENGTH) {
                throw new IOException("invalid log line length: " + length + " bytes");
            }
            byte[] line = in.readNBytes(length);
            requireWhole(line, length);
            String text = new String(line, StandardCharsets.UTF_8);
            if (head[0] == 3) {
                failure = text.strip();
                throw new BeltException.OperationFailed(ClientProblem.FAILED, failure);
            }
            return Optional.of(line(head[0] == 2, text));
        } catch (IOException e) {
            if (closed) {
                return Optional.empty();
            }
            throw new BeltException.Unreachable(
                    ClientProblem.CONNECTION_LOST,
                    place + ": the connection was lost: " + e.getMessage(),
                    e);
        }
    }

    /// Present after {@link #next} has failed because of unavailable nodes, which the Docker API reports only as text.
    public Optional<Gaps> findGaps() {
        List<String> ids =
                UNAVAILABLE_NODE.matcher(failure).results().map(match -> match.group(1)).toList();
        List<String> holders =
                UNAVAILABLE_HOLDERS
                        .matcher(failure)
                        .results()
                        .flatMap(match -> Arrays.stream(match.group(1).split(" ", -1)))
                        .toList();
        String others =
                UNAVAILABLE_HOLDERS
                        .matcher(UNAVAILABLE_NODE.matcher(failure).replaceAll(""))
                        .replaceAll("")
                        .replaceFirst(".*?reasons: ", "")
                        .strip()
                        .replaceFirst(",$", "");
        return ids.isEmpty() && holders.isEmpty()
                ? Optional.empty()
                : Optional.of(new Gaps(ids, holders, others));
    }

    /// A response without a length ends with its connection, even after a failure.
    private static void requireWhole(byte[] read, int length) throws EOFException {
        if (read.length < length) {
            throw new EOFException("it was closed in the middle of a line");
        }
    }

    private Line line(boolean error, String frame) {
        boolean stamped =
                timestamps && !frame.startsWith(PREFIX) && !frame.startsWith(LogOrigin.UNCHANGED);
        int start = stamped ? frame.indexOf(' ') + 1 : 0;
        int end = frame.endsWith("\n") ? frame.length() - 1 : frame.length();
        int space = frame.indexOf(' ', start);
        String attributes = frame.substring(start, space < 0 ? end : space);
        if (!attributes.equals(LogOrigin.UNCHANGED) && !attributes.equals(lastAttributes)) {
            lastAttributes = attributes;
            details = details(attributes);
            String number = details.getOrDefault("belt.slot", "");
            slot = number.matches("\\d{1,18}") ? Long.valueOf(number) : null;
        }
        String words =
                frame.substring(details.isEmpty() ? start : space < 0 ? end : space + 1, end);
        return new Line(
                error,
                details.getOrDefault(PREFIX + "task.id", ""),
                details.getOrDefault(PREFIX + "node.id", ""),
                slot,
                frame.substring(0, start) + words);
    }

    private static Map<String, String> details(String text) {
        var details = new HashMap<String, String>();
        if (text.startsWith(PREFIX) || text.contains("," + PREFIX)) {
            for (String pair : text.split(",")) {
                int equals = pair.indexOf('=');
                if (equals > 0) {
                    details.put(
                            decode(pair.substring(0, equals)), decode(pair.substring(equals + 1)));
                }
            }
        }
        return details;
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return text;
        }
    }

    @Override
    public void close() {
        closed = true;
        try {
            in.close();
        } catch (IOException _) {
            // the stream was about to end anyway
        }
    }
}

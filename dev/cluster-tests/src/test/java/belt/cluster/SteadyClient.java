package belt.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Requests a published port twenty times a second, each time on a new connection, and counts the answers.
final class SteadyClient implements AutoCloseable {
    static final String OK = "200";
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Map<String, Integer> answers = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    /// @param hosts the next one is tried if one does not answer with {@link #OK}
    SteadyClient(List<String> hosts, int port) {
        var _ =
                timer.scheduleWithFixedDelay(
                        () -> answers.merge(request(hosts, port), 1, Integer::sum),
                        0,
                        50,
                        TimeUnit.MILLISECONDS);
    }

    private static String request(List<String> hosts, int port) {
        String answer = "";
        for (String host : hosts) {
            answer = request(host, port);
            if (answer.equals(OK)) {
                break;
            }
        }
        return answer;
    }

    private static String request(String host, int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII)
                    .replaceFirst("(?s)^HTTP/\\S+ (\\d+).*", "$1");
        } catch (IOException e) {
            return e.toString();
        }
    }

    /// How often each status or failure came.
    Map<String, Integer> answers() {
        return Map.copyOf(answers);
    }

    /// Waits for the request that is under way.
    @Override
    public void close() {
        timer.close();
    }
}

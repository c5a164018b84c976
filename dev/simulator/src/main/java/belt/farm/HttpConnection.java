package belt.farm;

import belt.core.json.Json;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/// Minimal HTTP/1.1 over a pair of streams. Thousands of Jetty servers would not fit into one process.
final class HttpConnection {
    record Request(String method, URI target, String body) {}

    /// @param headers lines that end with CRLF
    /// @param body is written as JSON, unless it is a string
    record Response(int status, String headers, Object body) {
        String text() {
            return body instanceof String plain ? plain : Json.compact(body);
        }

        static Response ok(Object body) {
            return new Response(200, "", body);
        }
    }

    @FunctionalInterface
    interface Handler {
        Response respond(Request request) throws IOException, InterruptedException;
    }

    private HttpConnection() {}

    /// Responds to all requests, and closes the streams.
    static void serve(InputStream input, OutputStream out, Handler handler) {
        try (out;
                var in = new BufferedInputStream(input)) {
            for (String head = readHead(in); !head.isEmpty(); head = readHead(in)) {
                Request request = readRequest(head, in);
                Response response = handler.respond(request);
                String body = request.method().equals("HEAD") ? "" : response.text();
                out.write(
                        "HTTP/1.1 %d \r\n%sContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                                .formatted(
                                        response.status(),
                                        response.headers(),
                                        body.getBytes(StandardCharsets.UTF_8).length,
                                        body)
                                .getBytes(StandardCharsets.UTF_8));
                out.flush();
            }
        } catch (IOException _) {
            // The client has disconnected.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// @return an empty string at the end of the connection
    private static String readHead(InputStream in) throws IOException {
        var head = new StringBuilder();
        for (int next = in.read(); next >= 0; next = in.read()) {
            head.append((char) next);
            if (next == '\n' && head.indexOf("\r\n\r\n", head.length() - 4) >= 0) {
                return head.toString();
            }
        }
        return "";
    }

    private static Request readRequest(String head, InputStream in) throws IOException {
        String[] words = head.split(" ", 3);
        int length =
                head.lines()
                        .filter(line -> line.regionMatches(true, 0, "Content-Length:", 0, 15))
                        .mapToInt(line -> Integer.parseInt(line.substring(15).strip()))
                        .sum();
        return new Request(
                words[0],
                URI.create(words[1]),
                new String(in.readNBytes(length), StandardCharsets.UTF_8));
    }
}

package belt.http.swarm.image;

import belt.core.BeltException;
import belt.http.json.JsonBodies;
import belt.http.server.Exchange;
import belt.spec.json.JsonWriter;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The response to long work on an image: a JSON object a line. `Output` has what a build prints; the last line has the result, or `Error` and `Code`.
/// Empty objects in between show that the node is alive, and end the work when its client has gone.
public final class ProgressReply {
    private static final Duration PULSE = Duration.ofSeconds(1);

    @FunctionalInterface
    public interface Work<T> {
        T run(InputStream body, Consumer<String> output) throws InterruptedException;
    }

    private final OutputStream out;

    private ProgressReply(OutputStream out) {
        this.out = out;
    }

    /// For work that ends with a digest.
    static void of(Exchange exchange, Work<String> work) throws IOException, InterruptedException {
        of(exchange, work, (json, digest) -> json.text("Digest", digest));
    }

    /// @param format writes the members of the last line
    public static <T> void of(Exchange exchange, Work<T> work, BiConsumer<JsonWriter, T> format)
            throws IOException, InterruptedException {
        InputStream body = exchange.bodyStream();
        var reply = new ProgressReply(exchange.stream(200, "application/x-ndjson"));
        var task = new FutureTask<Consumer<JsonWriter>>(() -> reply.outcome(work, format, body));
        Thread.ofVirtual().name("image-work").start(task);
        try {
            while (true) {
                try {
                    reply.line(task.get(PULSE.toMillis(), TimeUnit.MILLISECONDS));
                    return;
                } catch (TimeoutException _) {
                    reply.line(_ -> {});
                }
            }
        } catch (ExecutionException e) {
            throw new IOException("the image operation was interrupted: " + e.getCause(), e);
        } finally {
            task.cancel(true);
        }
    }

    private <T> Consumer<JsonWriter> outcome(
            Work<T> work, BiConsumer<JsonWriter, T> format, InputStream body)
            throws IOException, InterruptedException {
        Consumer<JsonWriter> last;
        try {
            T result = work.run(new Unclosed(body), this::output);
            last = json -> format.accept(json, result);
        } catch (BeltException e) {
            last =
                    json -> {
                        json.text("Error", String.valueOf(e.getMessage()));
                        json.text("Code", e.code().id());
                    };
        }
        body.transferTo(
                OutputStream.nullOutputStream()); // the client reads only when it has sent all
        return last;
    }

    private static final class Unclosed extends FilterInputStream {
        Unclosed(InputStream in) {
            super(in);
        }

        @Override
        public void close() {}
    }

    private void output(String text) {
        try {
            line(json -> json.text("Output", text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void line(Consumer<JsonWriter> members) throws IOException {
        out.write(JsonBodies.bytes(json -> json.object(members)));
    }
}

package belt.simulator;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Repeats a request four times a second while something else is measured, as operators do, and keeps the answers' times.
final class Probe implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(250);

    interface Request {
        void send() throws IOException, SimulationFailed;
    }

    private final String what;
    private final Request request;
    private final List<Double> millis = Collections.synchronizedList(new ArrayList<>());
    private final CountDownLatch closed = new CountDownLatch(1);

    /// Not a virtual one: those wait behind the nodes' work.
    private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::run);

    private Probe(String what, Request request) {
        this.what = what;
        this.request = request;
    }

    static Probe start(String what, Request request) {
        var probe = new Probe(what, request);
        probe.thread.start();
        return probe;
    }

    private void run() {
        try {
            do {
                long began = System.nanoTime();
                request.send();
                millis.add((System.nanoTime() - began) / 1e6);
            } while (!closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException | SimulationFailed e) {
            millis.add(Double.POSITIVE_INFINITY);
            System.err.println("simulator: " + what + " failed: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// After {@link #close}; infinite if a request failed.
    Times times() {
        List<Double> sorted = millis.stream().sorted().toList();
        double longest = sorted.getLast();
        return new Times(
                sorted.get(sorted.size() / 2),
                Double.isInfinite(longest)
                        ? longest
                        : sorted.get((int) Math.ceil(sorted.size() * 0.99) - 1),
                longest);
    }

    /// In milliseconds.
    record Times(double median, double p99, double longest) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%.0f / %.0f / %.0f ms", median, p99, longest);
        }
    }
}

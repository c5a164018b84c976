package belt.simulator;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Lists the nodes again and again while something else is measured, as operators do, and measures the answers' times.
final class ListingTimes implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final ManagerApi api;
    private final List<Double> millis = Collections.synchronizedList(new ArrayList<>());
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().unstarted(this::run);
    private volatile boolean failed;

    private ListingTimes(ManagerApi api) {
        this.api = api;
    }

    static ListingTimes start(ManagerApi api) {
        var times = new ListingTimes(api);
        times.thread.start();
        return times;
    }

    private void run() {
        try {
            do {
                long began = System.nanoTime();
                api.nodes();
                millis.add((System.nanoTime() - began) / 1e6);
            } while (!closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException | SimulationFailed e) {
            failed = true;
            System.err.println("simulator: the nodes could not be listed: " + e.getMessage());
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

    /// @return infinity if a request failed, or none was answered
    double p99Millis() {
        List<Double> sorted = millis.stream().sorted().toList();
        return failed || sorted.isEmpty()
                ? Double.POSITIVE_INFINITY
                : sorted.get((int) Math.ceil(sorted.size() * 0.99) - 1);
    }

    @Override
    public String toString() {
        List<Double> sorted = millis.stream().sorted().toList();
        if (sorted.isEmpty()) {
            return "the nodes were never listed";
        }
        return String.format(
                Locale.ROOT,
                "nodes listed %d times meanwhile: median %.0f ms, p99 %.0f ms, longest %.0f ms",
                sorted.size(),
                sorted.get(sorted.size() / 2),
                p99Millis(),
                sorted.getLast());
    }
}

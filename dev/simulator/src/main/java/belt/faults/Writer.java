package belt.faults;

import belt.core.Deadline;
import belt.simulator.SimulationFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// A client that changes configs of its own through one manager, one request after the other, and remembers what it was
/// told. It leaves a config alone once a request for it had no answer.
final class Writer implements Runnable {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final String prefix;
    private final ConfigApi api;
    private final SplittableRandom random;
    private final CountDownLatch end;
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch first = new CountDownLatch(1);
    private final Map<String, Expected> told = new TreeMap<>();
    private final List<String> usable = new ArrayList<>();
    private int accepted;
    private int unanswered;
    private int created;

    /// @param prefix begins the names of its configs
    Writer(String prefix, ConfigApi api, SplittableRandom random, CountDownLatch end) {
        this.prefix = prefix;
        this.api = api;
        this.random = random;
        this.end = end;
    }

    @Override
    public void run() {
        try {
            while (end.getCount() > 0) {
                if (step()) {
                    accepted++;
                    first.countDown();
                    begun.await();
                } else {
                    unanswered++;
                    Deadline.in(PAUSE).pause(PAUSE);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Lets it continue after its first change. Until then it leaves the processors to managers that are starting.
    void begin() {
        begun.countDown();
    }

    /// Waits for the first acknowledged change.
    ///
    /// @return whether it came in time
    boolean awaitFirst(Duration limit) throws InterruptedException {
        return first.await(limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    /// @return whether a change was acknowledged
    private boolean step() {
        int choice = usable.isEmpty() ? 0 : random.nextInt(10);
        if (choice < 4) {
            String name = prefix + ++created;
            return ask(name, () -> api.create(name), Expected.CREATED, Expected.PERHAPS_CREATED);
        }
        String name = usable.remove(random.nextInt(usable.size()));
        Expected now = told.getOrDefault(name, Expected.REMOVED);
        if (choice == 4) {
            return ask(name, () -> api.remove(name), Expected.REMOVED, now.perhapsRemoved());
        }
        long next = now.highest() + 1;
        return ask(name, () -> api.change(name, next), now.changed(next), now.perhapsChanged(next));
    }

    private interface Request {
        void send() throws IOException, SimulationFailed;
    }

    private boolean ask(String name, Request request, Expected done, Expected unknown) {
        told.put(name, unknown); // holds if this thread is ended while it waits
        try {
            request.send();
        } catch (IOException | SimulationFailed _) {
            return false;
        }
        told.put(name, done);
        if (done.mustExist()) {
            usable.add(name);
        }
        return true;
    }

    /// By name. Only once it has ended.
    Map<String, Expected> told() {
        return told;
    }

    int accepted() {
        return accepted;
    }

    int unanswered() {
        return unanswered;
    }
}

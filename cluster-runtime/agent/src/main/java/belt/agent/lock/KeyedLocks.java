package belt.agent.lock;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/// Lets one thread at a time work on each key.
public final class KeyedLocks {
    private final Set<String> taken = new HashSet<>();

    @FunctionalInterface
    public interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    public <T> T with(String key, Work<T> work) throws IOException, InterruptedException {
        synchronized (taken) {
            while (!taken.add(key)) {
                taken.wait();
            }
        }
        try {
            return work.run();
        } finally {
            synchronized (taken) {
                taken.remove(key);
                taken.notifyAll();
            }
        }
    }
}

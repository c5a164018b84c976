package belt.agent.image;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/// Lets one thread at a time work on each digest.
final class KeyedLocks {
    private final Set<String> taken = new HashSet<>();

    <T> T with(String key, ImageStore.Work<T> work) throws IOException, InterruptedException {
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

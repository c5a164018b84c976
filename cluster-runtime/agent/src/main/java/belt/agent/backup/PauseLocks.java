package belt.agent.backup;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Lets one backup or snapshot at a time pause a container, because the first to finish would resume it under the other. The monitor guards
/// the set.
public final class PauseLocks {
    private final Set<String> held = new HashSet<>();

    /// Takes all or none. Each pause has a limit, and so has this wait.
    synchronized void acquire(List<String> containers) throws InterruptedException {
        while (!Collections.disjoint(held, containers)) {
            wait();
        }
        held.addAll(containers);
    }

    synchronized void release(List<String> containers) {
        containers.forEach(held::remove);
        notifyAll();
    }
}

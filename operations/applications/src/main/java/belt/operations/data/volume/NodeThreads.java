package belt.operations.data.volume;

import java.util.HashMap;
import java.util.Map;

/// Runs one piece of work per node at a time, so that work that hangs delays no other node. Not thread-safe.
final class NodeThreads implements AutoCloseable {
    private final Map<String, Thread> byNode = new HashMap<>();

    /// @return false if the node's earlier work has not ended
    boolean start(String node, Runnable work) {
        byNode.values().removeIf(thread -> !thread.isAlive());
        if (byNode.containsKey(node)) {
            return false;
        }
        byNode.put(node, Thread.ofVirtual().name("power " + node).start(work));
        return true;
    }

    /// Interrupts the work.
    @Override
    public void close() {
        byNode.values().forEach(Thread::interrupt);
    }
}

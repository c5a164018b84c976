package belt.playbooks.module;

/// Reads a node's state without changing it.
@FunctionalInterface
public interface NodeProbe {
    /// Runs a script as root and returns its output without the final newline, also if the script fails.
    String look(String script) throws InterruptedException;
}

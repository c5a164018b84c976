package belt.engine;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The first processes of the containers that the engine has shown as running. The kernel still tells whether they live when the engine
/// does not answer. Thread-safe.
public final class ContainerProcesses {
    private final Map<String, ProcessHandle> byContainer = new ConcurrentHashMap<>();

    /// @param pid 0 if the container does not run
    public void note(String container, long pid) {
        byContainer.compute(
                container, (_, _) -> pid == 0 ? null : ProcessHandle.of(pid).orElse(null));
    }

    /// For as long as the engine answers, it reports exits itself.
    public void forgetEnded() {
        byContainer.values().removeIf(process -> !process.isAlive());
    }

    /// Whether there are containers, and none has ended since {@link #forgetEnded}.
    public boolean allRun() {
        return !byContainer.isEmpty()
                && byContainer.values().stream().allMatch(ProcessHandle::isAlive);
    }
}

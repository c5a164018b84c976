package belt.model.drain;

import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.UpdateConfig;
import java.util.Objects;

/// How many tasks a service may lack because of drains.
public final class DisruptionLimit {
    private DisruptionLimit() {}

    /// A quarter of the tasks, or one if replicas have data. A higher update parallelism raises this, but never to all tasks.
    ///
    /// @param desired the number of tasks that should be running
    public static long of(ServiceSpec spec, long desired) {
        long share = spec.replicated() && new ServiceVolumes(spec).keepsData() ? 1 : desired / 4;
        long parallelism =
                Objects.requireNonNullElse(spec.update(), UpdateConfig.DEFAULT).parallelism();
        return Math.max(1, Math.min(desired - 1, Math.max(share, parallelism)));
    }
}

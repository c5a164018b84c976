package belt.gateway;

import belt.core.json.JsonObject;
import belt.gateway.placement.Resources;

/// What a container's configuration reserves of its node.
final class Reservations {
    private static final long BILLION = 1_000_000_000;

    /// The kernel's period in microseconds where none is set.
    private static final long DEFAULT_PERIOD = 100_000;

    private Reservations() {}

    static Resources of(JsonObject hostConfig) {
        long cpus = hostConfig.number("NanoCpus");
        if (cpus == 0 && hostConfig.number("CpuQuota") > 0) {
            long period = hostConfig.number("CpuPeriod");
            cpus = hostConfig.number("CpuQuota") * BILLION / (period > 0 ? period : DEFAULT_PERIOD);
        }
        long memory = Math.max(hostConfig.number("Memory"), hostConfig.number("MemoryReservation"));
        return new Resources(cpus, memory);
    }
}

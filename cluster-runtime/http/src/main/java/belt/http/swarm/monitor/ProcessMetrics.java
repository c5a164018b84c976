package belt.http.swarm.monitor;

import belt.http.dto.MetricsText;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The process's own usage, under the names that Prometheus' client libraries use.
final class ProcessMetrics {
    private static final Path SELF = Path.of("/proc/self");

    private ProcessMetrics() {}

    static void write(MetricsText text) {
        ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .ifPresent(time ->
                        text.counter("process_cpu_seconds_total", "CPU time used, user and system.")
                                .value(time.toMillis() / 1e3));
        String[] open = SELF.resolve("fd").toFile().list();
        text.gauge("process_open_fds", "Open file descriptors.")
                .value(open == null ? 0 : open.length);
        resident()
                .ifPresent(bytes ->
                        text.gauge("process_resident_memory_bytes", "Resident memory.")
                                .value(bytes));
        text.gauge("process_start_time_seconds", "When the process started.")
                .value(ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3);
        var heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        text.gauge("jvm_memory_used_bytes", "Used heap.").value(heap.getUsed(), "area", "heap");
        text.gauge("jvm_memory_max_bytes", "The heap's limit.")
                .value(heap.getMax(), "area", "heap");
    }

    private static Optional<Long> resident() {
        try {
            return Files.readAllLines(SELF.resolve("status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .map(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                    .findFirst();
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}

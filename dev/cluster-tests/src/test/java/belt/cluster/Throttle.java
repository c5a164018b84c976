package belt.cluster;

import belt.core.Deadline;
import belt.linux.CgroupLayout;
import belt.linux.MountTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Holds every local machine that starts from now on to a share of one processor, by its control group.
final class Throttle implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int PERIOD_MICROS = 100_000;

    private final CgroupLayout.Hierarchy cpu =
            CgroupLayout.detect(MountTable.own()).find("cpu").orElseThrow();
    private final Set<Path> others = groups();
    private volatile String quota = "";
    private final Thread thread;

    Throttle(int percent) {
        set(percent);
        thread = Thread.startVirtualThread(this::hold);
    }

    void set(int percent) {
        quota = Integer.toString(PERIOD_MICROS * percent / 100);
    }

    /// How many machines have the limit now.
    long held() {
        return own().filter(group -> has(group, quota)).count();
    }

    /// Again and again: each start of a machine sets the limits of its size.
    private void hold() {
        try {
            do {
                limit(quota);
            } while (Deadline.in(POLL_INTERVAL).pause(POLL_INTERVAL));
        } catch (InterruptedException _) {
            limit(Integer.toString(PERIOD_MICROS));
        }
    }

    private void limit(String micros) {
        // writing the same value again would fill the group's budget
        for (Path group : own().filter(each -> !has(each, micros)).toList()) {
            try {
                Files.writeString(file(group), micros);
            } catch (IOException _) {
                // the machine has stopped just now
            }
        }
    }

    private boolean has(Path group, String micros) {
        try {
            return Files.readString(file(group)).strip().matches(micros + "( .*)?");
        } catch (IOException _) {
            return false;
        }
    }

    private Path file(Path group) {
        return group.resolve(cpu.unified() ? "cpu.max" : "cpu.cfs_quota_us");
    }

    /// The processes that give a network its outbound route have groups too, but are not machines.
    private Stream<Path> own() {
        return groups().stream()
                .filter(each -> !others.contains(each))
                .filter(each -> !each.toString().matches(".*-(relay|slirp)"));
    }

    private Set<Path> groups() {
        try (Stream<Path> all = Files.list(cpu.root().resolve("belt-local"))) {
            return all.filter(Files::isDirectory).collect(Collectors.toSet());
        } catch (IOException _) {
            return Set.of(); // there is no machine
        }
    }

    /// Gives each machine a whole processor.
    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}

package belt.agent.health;

import belt.linux.Inodes;
import belt.model.health.NodeWarning;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Measures disks and memory. For one thread.
public final class ResourceProbe {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceProbe.class);
    private static final int WARN_PERCENT = 90;

    /// A warning lasts until the usage falls below this, so a value near the threshold does not flap.
    private static final int CLEAR_PERCENT = 87;

    private static final Duration CRASH_NOTICE = Duration.ofHours(1);

    private final Path root;
    private final Supplier<List<Path>> directories;
    private final Set<String> high = new HashSet<>();

    /// Cached, because a lookup reads the mount table.
    private final Map<Path, FileStore> disks = new HashMap<>();

    /// @param root the directory that contains `proc`, `sys` and `run`
    /// @param directories those whose file systems must not fill up
    public ResourceProbe(Path root, Supplier<List<Path>> directories) {
        this.root = root;
        this.directories = directories;
    }

    List<NodeWarning> disks() {
        var warnings = new ArrayList<NodeWarning>();
        var devices = new HashSet<Object>();
        for (Path directory : directories.get()) {
            try {
                // A read-only image, such as an immutable root, is always full.
                if (Files.isWritable(directory)
                        && devices.add(Files.getAttribute(directory, "unix:dev"))) {
                    FileStore disk = disks.get(directory);
                    if (disk == null) {
                        disk = Files.getFileStore(directory);
                        disks.put(directory, disk);
                    }
                    long used = disk.getTotalSpace() - disk.getUnallocatedSpace();
                    int percent = percent(used, used + disk.getUsableSpace());
                    if (isHigh(directory.toString(), percent)) {
                        warnings.add(new NodeWarning.Disk(directory.toString(), percent));
                    }
                    Inodes inodes = Inodes.of(directory);
                    int inodePercent = percent(inodes.used(), inodes.total());
                    if (isHigh("inodes of " + directory, inodePercent)) {
                        warnings.add(new NodeWarning.Inodes(directory.toString(), inodePercent));
                    }
                }
            } catch (IOException e) {
                LOG.debug("cannot measure the disk of {}: {}", directory, e.toString());
            }
        }
        return warnings;
    }

    List<NodeWarning> memory(Instant now) {
        var warnings = new ArrayList<NodeWarning>();
        // bin/beltd writes this file. The time of a missing file is 0.
        Instant crash =
                Instant.ofEpochSecond(
                        root.resolve("run/belt/out-of-memory").toFile().lastModified() / 1000);
        if (now.isBefore(crash.plus(CRASH_NOTICE))) {
            warnings.add(new NodeWarning.OutOfMemory(crash));
        }
        int heap = heapPercent();
        if (isHigh("heap", heap)) {
            warnings.add(new NodeWarning.Heap(heap));
        }
        try {
            String info = Files.readString(root.resolve("proc/meminfo"));
            long total = field(info, "MemTotal:");
            int machine =
                    Math.max(
                            percent(total - field(info, "MemAvailable:"), total),
                            Math.max(
                                    cgroupPercent("memory.max", "anon", "shmem"),
                                    cgroupPercent(
                                            "memory/memory.limit_in_bytes",
                                            "total_rss",
                                            "total_shmem")));
            if (isHigh("memory", machine)) {
                warnings.add(new NodeWarning.Memory(machine));
            }
        } catch (IOException e) {
            LOG.debug("cannot measure the memory: {}", e.toString());
        }
        return warnings;
    }

    /// The old generation, which is the only heap pool with a usage threshold.
    private static int heapPercent() {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            MemoryUsage collected = pool.getCollectionUsage();
            if (pool.getType() == MemoryType.HEAP
                    && pool.isUsageThresholdSupported()
                    && collected != null) {
                return percent(
                        Math.min(collected.getUsed(), pool.getUsage().getUsed()),
                        collected.getMax());
            }
        }
        return 0;
    }

    /// A machine that is a container is limited by its control group.
    private int cgroupPercent(String limitFile, String anonymous, String shared)
            throws IOException {
        Path limit = root.resolve("sys/fs/cgroup").resolve(limitFile);
        if (!Files.exists(limit)) {
            return 0;
        }
        String stat = Files.readString(limit.resolveSibling("memory.stat"));
        return percent(
                field(stat, anonymous) + field(stat, shared), field(Files.readString(limit), ""));
    }

    private static long field(String text, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + " *(\\d{1,18})\\b").matcher(text);
        return line.find() ? Long.parseLong(line.group(1)) : 0;
    }

    private static int percent(long used, long total) {
        return total <= 0 ? 0 : (int) (100.0 * used / total);
    }

    private boolean isHigh(String resource, int percent) {
        if (percent >= WARN_PERCENT) {
            high.add(resource);
        } else if (percent < CLEAR_PERCENT) {
            high.remove(resource);
        }
        return high.contains(resource);
    }
}

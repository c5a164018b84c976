package belt.agent.usage;

import belt.linux.CgroupLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// What the processes of a control group use.
///
/// @param cpuNanos processor time since the group was made
/// @param memoryBytes without inactive file pages, as `docker stats` counts
public record CgroupUsage(long cpuNanos, long memoryBytes) {
    /// Of the group with this path in every hierarchy. Empty if it is gone, or the host does not count both.
    public static Optional<CgroupUsage> ofGroup(CgroupLayout layout, String path) {
        return read(layout, _ -> Optional.of(path));
    }

    /// Of the group of a process, or the group above it, whose name contains a mark. Empty too if there is none: the pid is
    /// another process's by now.
    ///
    /// @param process its folder in `/proc`
    /// @param mark a container's id; a container with an init system has groups below its own
    public static Optional<CgroupUsage> ofProcess(CgroupLayout layout, Path process, String mark) {
        List<String[]> lines =
                text(process.resolve("cgroup"))
                        .orElse("")
                        .lines()
                        .map(line -> line.split(":", 3))
                        .filter(parts -> parts.length == 3)
                        .toList();
        return read(
                layout,
                hierarchy ->
                        lines.stream()
                                .filter(parts ->
                                        hierarchy.unified()
                                                ? parts[1].isEmpty()
                                                : hierarchy
                                                        .controllers()
                                                        .contains(parts[1].replaceFirst(",.*", "")))
                                .map(parts -> parts[2])
                                .filter(path -> path.startsWith("/") && path.contains(mark))
                                .findFirst()
                                .map(path -> {
                                    int end = path.indexOf('/', path.indexOf(mark));
                                    return path.substring(1, end < 0 ? path.length() : end);
                                }));
    }

    private static Optional<CgroupUsage> read(
            CgroupLayout layout, Function<CgroupLayout.Hierarchy, Optional<String>> paths) {
        // version 2 counts processor time without a controller
        Optional<Long> cpu =
                layout.find("cpuacct")
                        .or(() ->
                                layout.hierarchies().stream()
                                        .filter(CgroupLayout.Hierarchy::unified)
                                        .findFirst())
                        .flatMap(each ->
                                paths.apply(each)
                                        .flatMap(path ->
                                                cpu(each.root().resolve(path), each.unified())));
        Optional<Long> memory =
                layout.find("memory")
                        .flatMap(each ->
                                paths.apply(each)
                                        .flatMap(path ->
                                                memory(each.root().resolve(path), each.unified())));
        return cpu.flatMap(nanos -> memory.map(bytes -> new CgroupUsage(nanos, bytes)));
    }

    private static Optional<Long> cpu(Path folder, boolean unified) {
        return unified
                ? number(folder.resolve("cpu.stat"), "usage_usec ").map(micros -> micros * 1000)
                : number(folder.resolve("cpuacct.usage"), "");
    }

    private static Optional<Long> memory(Path folder, boolean unified) {
        long cache =
                number(
                                folder.resolve("memory.stat"),
                                unified ? "inactive_file " : "total_inactive_file ")
                        .orElse(0L);
        return number(folder.resolve(unified ? "memory.current" : "memory.usage_in_bytes"), "")
                .map(all -> Math.max(0, all - cache));
    }

    private static Optional<Long> number(Path file, String key) {
        return text(file).stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith(key))
                .map(line -> line.substring(key.length()))
                .filter(digits -> digits.matches("\\d{1,18}"))
                .findFirst()
                .map(Long::parseLong);
    }

    private static Optional<String> text(Path file) {
        try {
            return Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1));
        } catch (IOException _) { // the task has ended, or the host lacks this counter
            return Optional.empty();
        }
    }
}

package belt.model.setting;

import belt.model.schedule.Cron;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// How a volume is backed up. The settings belong to the volume's backup job.
///
/// @param repository a directory on the node, or a restic repository URL
/// @param keep the number of backups to keep; 0 keeps all, unless there are `periods`
/// @param service the service in whose container `before` runs
/// @param before a shell command; empty for none
/// @param maxPause how long containers may be paused; zero reads the files while they run
/// @param timeout limits a whole run
/// @param periods replaces `keep`; null if backups are only counted
/// @param drill null for none
/// @param allowsOwnDisk whether the repository may be on a disk that is lost with the node
public record BackupSettings(
        String volume,
        String repository,
        long keep,
        String service,
        String before,
        Duration beforeTimeout,
        Duration maxPause,
        Duration timeout,
        @Nullable KeepPolicy periods,
        @Nullable DrillSettings drill,
        boolean allowsOwnDisk) {
    /// The label that marks a backup job. Its value is the volume.
    public static final String LABEL = "belt.backup-of";

    /// The command of a new job. beltd does the work itself and never runs it, but the API requires a command of every process.
    public static final List<String> COMMAND = List.of("belt-backup");

    /// The target of the job's secret with the repository password.
    public static final String PASSWORD = "password";

    /// The target of the job's secret with environment variables for restic.
    public static final String CREDENTIALS = "credentials";

    public static final Duration DEFAULT_BEFORE_TIMEOUT = Duration.ofHours(1);
    public static final Duration DEFAULT_MAX_PAUSE = Duration.ofMinutes(2);
    public static final Duration DEFAULT_TIMEOUT = Duration.ofHours(24);

    private static final String PREFIX = "belt.backup.";

    public BackupSettings(
            String volume,
            String repository,
            long keep,
            String service,
            String before,
            Duration beforeTimeout,
            Duration maxPause,
            Duration timeout) {
        this(
                volume,
                repository,
                keep,
                service,
                before,
                beforeTimeout,
                maxPause,
                timeout,
                null,
                null,
                false);
    }

    public BackupSettings withVolume(String other) {
        return with(other, retention(), drill, allowsOwnDisk);
    }

    public BackupSettings withRetention(KeepPolicy other) {
        return with(volume, other, drill, allowsOwnDisk);
    }

    public BackupSettings withDrill(@Nullable DrillSettings other) {
        return with(volume, retention(), other, allowsOwnDisk);
    }

    public BackupSettings allowingOwnDisk(boolean allowed) {
        return with(volume, retention(), drill, allowed);
    }

    private BackupSettings with(
            String name, KeepPolicy kept, @Nullable DrillSettings test, boolean ownDisk) {
        return new BackupSettings(
                name,
                repository,
                kept.hasPeriods() ? 0 : kept.last(),
                service,
                before,
                beforeTimeout,
                maxPause,
                timeout,
                kept.hasPeriods() ? kept : null,
                test,
                ownDisk);
    }

    public KeepPolicy retention() {
        return periods == null ? KeepPolicy.ofLast(keep) : periods;
    }

    /// The repository's path on the node; empty for other storage.
    public Optional<String> findDirectory() {
        return Optional.of(repository.replaceFirst("^local:", ""))
                .filter(path -> path.startsWith("/"));
    }

    public boolean pauses() {
        return maxPause.isPositive();
    }

    /// Whether the two volumes are captured at one moment if a task mounts both.
    public boolean combinesWith(BackupSettings other) {
        return repository.equals(other.repository) && pauses() && other.pauses();
    }

    public Map<String, String> labels() {
        var labels =
                new TreeMap<>(
                        Map.of(
                                LABEL,
                                volume,
                                PREFIX + "repository",
                                repository,
                                PREFIX + "keep",
                                Long.toString(keep),
                                PREFIX + "service",
                                service,
                                PREFIX + "before",
                                before,
                                PREFIX + "before-timeout",
                                beforeTimeout.toString(),
                                PREFIX + "max-pause",
                                maxPause.toString(),
                                PREFIX + "timeout",
                                timeout.toString()));
        if (periods != null) {
            labels.put(PREFIX + "keep-last", Long.toString(periods.last()));
            labels.put(PREFIX + "keep-daily", Long.toString(periods.daily()));
            labels.put(PREFIX + "keep-weekly", Long.toString(periods.weekly()));
            labels.put(PREFIX + "keep-monthly", Long.toString(periods.monthly()));
        }
        if (drill != null) {
            labels.put(PREFIX + "drill", drill.cron());
            labels.put(PREFIX + "drill-timeout", drill.timeout().toString());
        }
        if (allowsOwnDisk) {
            labels.put(PREFIX + "own-disk", "true");
        }
        return labels;
    }

    /// The inverse of {@link #labels}; throws if a number or a duration is malformed.
    public static Optional<BackupSettings> of(Map<String, String> labels) {
        UnaryOperator<String> value = key -> labels.getOrDefault(PREFIX + key, "");
        return Optional.ofNullable(labels.get(PREFIX + "repository"))
                .map(repository ->
                        new BackupSettings(
                                labels.getOrDefault(LABEL, ""),
                                repository,
                                Long.parseLong(value.apply("keep")),
                                value.apply("service"),
                                value.apply("before"),
                                Duration.parse(value.apply("before-timeout")),
                                Duration.parse(value.apply("max-pause")),
                                Duration.parse(value.apply("timeout")),
                                readPeriods(value),
                                readDrill(value),
                                value.apply("own-disk").equals("true")));
    }

    private static @Nullable KeepPolicy readPeriods(UnaryOperator<String> value) {
        return value.apply("keep-last").isEmpty()
                ? null
                : new KeepPolicy(
                        Long.parseLong(value.apply("keep-last")),
                        Long.parseLong(value.apply("keep-daily")),
                        Long.parseLong(value.apply("keep-weekly")),
                        Long.parseLong(value.apply("keep-monthly")));
    }

    private static @Nullable DrillSettings readDrill(UnaryOperator<String> value) {
        return value.apply("drill").isEmpty()
                ? null
                : new DrillSettings(
                        Cron.parse(value.apply("drill")).text(),
                        Duration.parse(value.apply("drill-timeout")));
    }
}

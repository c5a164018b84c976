package belt.model;

import belt.core.ClaimLabel;
import belt.core.codec.MapEncoded;
import belt.model.route.Route;
import belt.model.route.RouteLabels;
import belt.model.route.Routing;
import belt.model.scale.Autoscale;
import belt.model.scale.ScalingPolicy;
import belt.model.schedule.Schedule;
import belt.model.setting.BackupSettings;
import belt.model.setting.Claims;
import belt.model.setting.Parsed;
import belt.model.setting.RecoveryPolicy;
import belt.model.setting.RunState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A service's routes, claims, schedule, scaling, backup and run state. The API, the store and messages between nodes encode them as labels, which all
/// versions of belt and all Docker clients carry. This class is the only place that decodes them.
///
/// It also keeps the labels as they were written, including the user's own, so that decoding and encoding never change a service.
public final class ServiceSettings implements MapEncoded {
    /// Labels with this prefix are never a reason for an update.
    private static final String FIRST_NODE = "belt.yaml.first-node";

    private final Map<String, String> labels;
    private final Claims claims;
    private final RunState runState;
    private final Parsed<Routing> routing;
    private final Parsed<Schedule> schedule;
    private final Parsed<ScalingPolicy> scaling;
    private final Parsed<BackupSettings> backup;
    private final @Nullable String backupVolume;

    /// Accepts any labels; see {@link Parsed}.
    public ServiceSettings(Map<String, String> labels) {
        this.labels = Map.copyOf(labels);
        runState = RunState.of(labels);
        claims =
                new Claims(
                        labels.containsKey(ClaimLabel.NAME),
                        split(labels.get(ClaimLabel.NAME)),
                        split(labels.get(ClaimLabel.OVERLAP)),
                        split(labels.get(ClaimLabel.DEFAULT)));
        routing = has(labels, Route.PREFIX) ? parse(labels, Routing::of) : Parsed.absent();
        schedule =
                labels.containsKey(Schedule.CRON) ? parse(labels, Schedule::of) : Parsed.absent();
        scaling =
                has(labels, Autoscale.PREFIX) ? parse(labels, ScalingPolicy::of) : Parsed.absent();
        backupVolume = labels.get(BackupSettings.LABEL);
        backup = backupVolume != null ? parse(labels, BackupSettings::of) : Parsed.absent();
    }

    private static boolean has(Map<String, String> labels, String prefix) {
        for (String label : labels.keySet()) {
            if (label.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    private static <T> Parsed<T> parse(
            Map<String, String> labels, Function<Map<String, String>, Optional<T>> parser) {
        try {
            return new Parsed<>(parser.apply(labels).orElse(null), null);
        } catch (RuntimeException e) {
            // This runs while the log is read, which no label may prevent.
            return new Parsed<>(null, String.valueOf(e.getMessage()));
        }
    }

    private static List<String> split(@Nullable String text) {
        return text == null
                ? List.of()
                : Stream.of(text.split(","))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList();
    }

    public RunState runState() {
        return runState;
    }

    public Claims claims() {
        return claims;
    }

    public Parsed<Routing> routing() {
        return routing;
    }

    public Parsed<Schedule> schedule() {
        return schedule;
    }

    public Parsed<ScalingPolicy> scaling() {
        return scaling;
    }

    /// Absent for jobs of early versions; see {@link belt.model.ServiceSpec#backup}.
    public Parsed<BackupSettings> backup() {
        return backup;
    }

    /// Empty unless this is the backup job of a volume with automatic recovery.
    public Optional<RecoveryPolicy> recovery() {
        return backupVolume == null ? Optional.empty() : parse(labels, RecoveryPolicy::of).find();
    }

    public ServiceSettings withRecovery(RecoveryPolicy policy) {
        var changed = new HashMap<>(labels);
        changed.putAll(policy.labels());
        return new ServiceSettings(changed);
    }

    /// The volume that the service backs up, if it is a backup job.
    public Optional<String> backupVolume() {
        return Optional.ofNullable(backupVolume);
    }

    /// The id of the node that the deployment chose for the first task, knowing the services that it had yet to create.
    public Optional<String> firstNode() {
        return Optional.ofNullable(labels.get(FIRST_NODE));
    }

    public ServiceSettings withFirstNode(String id) {
        var changed = new HashMap<>(labels);
        changed.put(FIRST_NODE, id);
        return new ServiceSettings(changed);
    }

    /// Changes whenever the routes or their CA do.
    public String routingDigest() {
        return RouteLabels.digest(labels);
    }

    /// The names of the secrets or configs that the routes and their CA refer to, even if they are malformed.
    public Stream<String> routeFiles(FileKind kind) {
        return labels.entrySet().stream()
                .filter(label -> namesFile(label.getKey(), kind))
                .map(Map.Entry::getValue);
    }

    /// Replaces one of the {@link #routeFiles}.
    public ServiceSettings withRouteFile(FileKind kind, String name, String replacement) {
        var changed = new HashMap<>(labels);
        changed.replaceAll((label, value) ->
                namesFile(label, kind) && value.equals(name) ? replacement : value);
        return new ServiceSettings(changed);
    }

    private static boolean namesFile(String label, FileKind kind) {
        return kind == FileKind.SECRET
                ? RouteLabels.namesSecret(label)
                : RouteLabels.namesConfig(label);
    }

    public ServiceSettings withClaims(Claims other) {
        var changed = new HashMap<>(labels);
        write(changed, ClaimLabel.NAME, claims.volumes(), other.volumes());
        write(changed, ClaimLabel.OVERLAP, claims.overlapping(), other.overlapping());
        write(changed, ClaimLabel.DEFAULT, claims.byDefault(), other.byDefault());
        if (other.declared()) {
            changed.putIfAbsent(ClaimLabel.NAME, "");
        } else {
            changed.remove(ClaimLabel.NAME);
        }
        return new ServiceSettings(changed);
    }

    /// An unchanged list keeps its spelling.
    private static void write(
            Map<String, String> labels, String label, List<String> before, List<String> after) {
        if (!after.equals(before)) {
            labels.compute(label, (_, _) -> after.isEmpty() ? null : String.join(",", after));
        }
    }

    public ServiceSettings withBackup(BackupSettings other) {
        var changed = new HashMap<>(labels);
        BackupSettings.of(labels)
                .ifPresent(former -> changed.keySet().removeAll(former.labels().keySet()));
        changed.putAll(other.labels());
        return new ServiceSettings(changed);
    }

    @Override
    public Map<String, String> toMap() {
        return labels;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ServiceSettings settings && labels.equals(settings.labels);
    }

    @Override
    public int hashCode() {
        return labels.hashCode();
    }

    @Override
    public String toString() {
        return labels.toString();
    }
}

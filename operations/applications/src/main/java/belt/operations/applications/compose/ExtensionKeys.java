package belt.operations.applications.compose;

import belt.core.yaml.YamlNode;
import belt.model.scale.ScalingPolicy;
import belt.model.schedule.Cron;
import belt.model.schedule.Schedule;
import belt.model.setting.BackupSettings;
import belt.model.setting.DrillSettings;
import belt.model.setting.RecoveryPolicy;
import belt.operations.workspace.file.Key;
import belt.operations.workspace.file.ValueType;
import belt.operations.workspace.file.ValueType.Basic;
import belt.operations.workspace.file.ValueType.Choice;
import belt.operations.workspace.file.ValueType.ListOf;
import belt.operations.workspace.file.ValueType.OneOf;
import belt.operations.workspace.file.ValueType.Parsed;
import belt.operations.workspace.file.ValueType.Range;
import belt.operations.workspace.file.ValueType.Section;
import java.util.Map;

/// Defines the keys under `x-belt`, which Docker's tools ignore. As elsewhere in a Compose file, values may contain variables, a key without
/// a value counts as omitted, and unknown keys that start with `x-` are ignored.
public final class ExtensionKeys {
    public static final String KEY = "x-belt";

    private static final Parsed CRON =
            Parsed.scalar(
                    Basic.STRING,
                    text -> {
                        Cron.parse(text);
                        return text;
                    });

    private static final Section LONG_SCHEDULE =
            Section.of(
                    Key.required(
                            "cron",
                            CRON,
                            "Five crontab fields, or `@hourly`, `@daily`, `@weekly`, `@monthly`, `@yearly`"),
                    Key.optional(
                                    "timezone",
                                    Parsed.scalar(
                                            Basic.STRING, text -> Schedule.zone(text).getId()),
                                    "Time zone, such as `Europe/Berlin`")
                            .withDefault("UTC"),
                    Key.optional(
                                    "overlap",
                                    Parsed.scalar(
                                            Choice.of("skip", "wait", "replace"),
                                            text -> Schedule.Overlap.parse(text).word()),
                                    "What to do if the previous run has not finished")
                            .withDefault("skip"));

    private static final Parsed SCHEDULE =
            new Parsed(new OneOf(CRON, LONG_SCHEDULE), ExtensionKeys::schedule);

    private static final Parsed REPLICAS =
            checkedWithService(new Range(1, ScalingPolicy.MAX_REPLICAS));

    private static final Section AUTOSCALE =
            Section.of(
                    Key.optional("min", REPLICAS, "Minimum number of replicas").withDefault(1),
                    Key.required("max", REPLICAS, "Maximum number of replicas"),
                    Key.optional(
                            "cpus",
                            checkedWithService(Basic.STRING),
                            "Target average CPU usage per replica; required unless `memory` is set"),
                    Key.optional(
                            "memory",
                            checkedWithService(Basic.STRING),
                            "Target average memory usage per replica"),
                    Key.optional(
                                    "up_after",
                                    checkedWithService(Basic.DURATION),
                                    "How long usage must be high before the service scales up")
                            .withDefault("30s"),
                    Key.optional(
                                    "down_after",
                                    checkedWithService(Basic.DURATION),
                                    "How long usage must be low before the service scales down (at least `up_after`)")
                            .withDefault("5m"));

    public static final Section SERVICE =
            Section.of(
                    Key.optional(
                            "autoscale",
                            AUTOSCALE,
                            "[Scale the service](autoscale.md#service-autoscaling) with its load"),
                    Key.optional(
                            "schedule",
                            SCHEDULE,
                            "Run the service as a [scheduled job](stacks.md#scheduled-jobs)"),
                    Key.optional(
                            "routes",
                            RouteKeys.ROUTES,
                            "[HTTPS routes](https.md#routes) to the service"),
                    Key.optional(
                            "acme",
                            RouteKeys.ACME,
                            "The [certificate authority](https.md#automatic-certificates) for the routes"));

    private static final Section KEEP =
            Section.of(
                    Key.optional("last", Basic.COUNT, "Number of most recent backups to keep"),
                    Key.optional(
                            "daily",
                            Basic.COUNT,
                            "Number of days for which to keep the last backup"),
                    Key.optional(
                            "weekly",
                            Basic.COUNT,
                            "Number of weeks for which to keep the last backup"),
                    Key.optional(
                            "monthly",
                            Basic.COUNT,
                            "Number of months for which to keep the last backup"));

    private static final Section RECOVER =
            Section.of(
                    Key.required(
                            "max_age",
                            Basic.DURATION,
                            "Maximum age of the snapshot when the recovery starts"),
                    Key.optional("after", Basic.DURATION, "How long the node must be down first")
                            .withDefault(RecoveryPolicy.DEFAULT_AFTER));

    private static final Section BACKUP =
            Section.of(
                    Key.required(
                            "repository",
                            Parsed.scalar(Basic.STRING, ExtensionKeys::repository),
                            "A directory mounted on all nodes, or a restic URL such as `s3:https://HOST/BUCKET`"),
                    Key.optional(
                                    "own_disk",
                                    Basic.BOOLEAN,
                                    "Whether the repository may be on the [node's own disk](backups.md#repositories)")
                            .withDefault("false"),
                    Key.required(
                            "password",
                            Basic.STRING,
                            "Name of the secret that contains the repository password"),
                    Key.optional(
                            "credentials",
                            Basic.STRING,
                            "Name of a secret with `NAME=value` variables for restic, such as `AWS_ACCESS_KEY_ID`"),
                    Key.optional(
                                    "schedule",
                                    SCHEDULE,
                                    "A [cron schedule](stacks.md#scheduled-jobs)")
                            .withDefault(BackupConverter.DEFAULT_SCHEDULE),
                    Key.optional(
                            "keep",
                            new OneOf(Basic.COUNT, KEEP),
                            "Number of backups to [keep](backups.md#retention); by default, all are kept"),
                    Key.optional(
                            "drill",
                            CRON,
                            "A cron expression, in UTC, for [restore drills](backups.md#restore-drills)"),
                    Key.optional(
                                    "drill_timeout",
                                    Basic.DURATION,
                                    "Time that the drill's container has to become healthy")
                            .withDefault(DrillSettings.DEFAULT_TIMEOUT),
                    Key.optional(
                            "before",
                            Basic.STRING,
                            "Shell command to run in the service's container before the backup"),
                    Key.optional(
                                    "before_timeout",
                                    Basic.DURATION,
                                    "Time after which the `before` command and its child processes are killed")
                            .withDefault(BackupSettings.DEFAULT_BEFORE_TIMEOUT),
                    Key.optional(
                                    "pause",
                                    Basic.BOOLEAN,
                                    "Whether to pause the containers; without a pause, snapshots are [inconsistent](backups.md#backups-without-a-pause)")
                            .withDefault("true"),
                    Key.optional(
                                    "max_pause",
                                    Basic.DURATION,
                                    "Time after which the containers are unpaused and the backup fails")
                            .withDefault(BackupSettings.DEFAULT_MAX_PAUSE),
                    Key.optional("timeout", Basic.DURATION, "Time limit for the entire backup")
                            .withDefault(BackupSettings.DEFAULT_TIMEOUT),
                    Key.optional(
                            "recover",
                            RECOVER,
                            "[Restore the volume automatically](backups.md#automatic-recovery) if its machine loses power"));

    public static final Section VOLUME =
            Section.of(
                    Key.optional(
                            "claim",
                            Basic.BOOLEAN,
                            "Overrides the [default claim](volumes.md#default-claims); `false` releases an existing claim without deleting data"),
                    Key.optional(
                            "overlap",
                            Basic.BOOLEAN,
                            "Allow several writers: a task and [its replacement](volumes.md#updates), or [containers outside the project](volumes.md#other-containers-on-a-volume)"),
                    Key.optional(
                                    "snapshot",
                                    Basic.BOOLEAN,
                                    "Whether deployments take a [snapshot](volumes.md#snapshots-before-risky-steps) before a risky step")
                            .withDefault("true"),
                    Key.optional(
                            "backup",
                            BACKUP,
                            "Schedule [backups](backups.md); implies `claim: true`"));

    public static final Section MOUNT =
            Section.of(
                    Key.optional(
                            "bind",
                            Choice.of("files", "data", "host"),
                            "How to [treat the source](bind-mounts.md#override-the-rule)"),
                    Key.optional(
                            "exclude",
                            new ListOf(Basic.STRING),
                            "Paths inside the source that are not uploaded. Files that the volume already has there stay. Patterns are not supported."),
                    Key.optional(
                                    "snapshot",
                                    Basic.BOOLEAN,
                                    "Whether deployments take a [snapshot](volumes.md#snapshots-before-risky-steps) before a risky step")
                            .withDefault("true"),
                    Key.optional(
                            "backup",
                            BACKUP,
                            "Schedule [backups](backups.md); an anonymous volume accepts only this key and `snapshot`"));

    private ExtensionKeys() {}

    /// Keeps a value as it is written, because its validity depends on other keys and on the service.
    private static Parsed checkedWithService(ValueType type) {
        return new Parsed(type, YamlNode::text);
    }

    private static String repository(String text) {
        if (!text.matches("/.+|[a-z0-9]+:.+")) {
            throw new IllegalArgumentException(
                    "expected a directory on the nodes or a restic repository, such as s3:https://HOST/BUCKET");
        }
        return text;
    }

    private static Object schedule(YamlNode part) {
        if (!part.isMapping()) {
            return Map.of("cron", CRON.reader().apply(part));
        }
        LONG_SCHEDULE.requireKeys(part);
        return ExtensionReader.read(LONG_SCHEDULE, part);
    }
}

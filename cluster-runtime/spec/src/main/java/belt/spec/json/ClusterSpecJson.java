package belt.spec.json;

import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.model.ClusterSpec;
import belt.model.ExternalCa;
import belt.model.SigningCa;
import belt.spec.ApiError;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads and writes the cluster's spec.

public final class ClusterSpecJson {
    private ClusterSpecJson() {}

    /// Writes the members of a spec.
    public static void members(JsonWriter o, ClusterSpec spec) {
        o.text("Name", spec.name());
        o.texts("Labels", spec.labels());
        o.object(
                "Orchestration",
                x -> x.number("TaskHistoryRetentionLimit", spec.taskHistoryRetentionLimit()));
        o.object(
                "Raft",
                r -> {
                    r.numberIfAny("SnapshotInterval", spec.snapshotInterval());
                    r.number("KeepOldSnapshots", spec.keepOldSnapshots());
                    r.numberIfAny("LogEntriesForSlowFollowers", spec.logEntriesForSlowFollowers());
                    r.number("ElectionTick", spec.electionTick());
                    r.number("HeartbeatTick", spec.heartbeatTick());
                });
        o.object(
                "Dispatcher",
                d -> d.numberIfAny("HeartbeatPeriod", spec.heartbeatPeriod().toNanos()));
        o.object(
                "CAConfig",
                c -> {
                    c.numberIfAny("NodeCertExpiry", spec.nodeCertExpiry().toNanos());
                    if (!spec.externalCas().isEmpty()) {
                        c.array("ExternalCAs", spec.externalCas(), ClusterSpecJson::externalCa);
                    }
                    c.numberIfAny("ForceRotate", spec.forceRotate());
                });
        o.object("TaskDefaults", t -> TaskSpecJson.logDriver(t, "LogDriver", spec.taskLogDriver()));
        o.object("EncryptionConfig", e -> e.flag("AutoLockManagers", spec.autoLockManagers()));
    }

    /// Reads a cluster's spec. Missing members keep their value: Docker would reset them to zero, which is never
    /// intended.
    public static ClusterSpec read(@Nullable JsonObject said, ClusterSpec now) {
        if (said == null) {
            return now;
        }
        JsonObject raft = said.object("Raft");
        JsonObject ca = said.object("CAConfig");
        JsonObject tasks = said.object("TaskDefaults");
        Map<String, String> labels =
                said.has("Labels") ? EchoMarkers.unmark(said.textMap("Labels")) : now.labels();
        return new ClusterSpec(
                said.text("Name").isEmpty() ? now.name() : said.text("Name"),
                labels,
                number(
                        said.object("Orchestration"),
                        "TaskHistoryRetentionLimit",
                        now.taskHistoryRetentionLimit()),
                nonZero(raft, "SnapshotInterval", now.snapshotInterval()),
                number(raft, "KeepOldSnapshots", now.keepOldSnapshots()),
                nonZero(raft, "LogEntriesForSlowFollowers", now.logEntriesForSlowFollowers()),
                (int) nonZero(raft, "ElectionTick", now.electionTick()),
                (int) nonZero(raft, "HeartbeatTick", now.heartbeatTick()),
                duration(said.object("Dispatcher"), "HeartbeatPeriod", now.heartbeatPeriod()),
                duration(ca, "NodeCertExpiry", now.nodeCertExpiry()),
                number(ca, "ForceRotate", now.forceRotate()),
                tasks.has("LogDriver")
                        ? TaskSpecJson.logDriver(tasks.object("LogDriver"))
                        : now.taskLogDriver(),
                autoLock(said, now),
                ca.has("ExternalCAs")
                        ? ca.objects("ExternalCAs").stream()
                                .map(ClusterSpecJson::readExternalCa)
                                .toList()
                        : now.externalCas());
    }

    /// The CA that comes with a spec. It is never written into an answer.
    public static SigningCa readSigningCa(JsonObject spec) {
        JsonObject ca = spec.object("CAConfig");
        return new SigningCa(ca.text("SigningCACert"), Secret.of(ca.text("SigningCAKey")));
    }

    private static ExternalCa readExternalCa(JsonObject ca) {
        String protocol = ca.text("Protocol");
        if (!protocol.isEmpty() && !protocol.equalsIgnoreCase("cfssl")) {
            GoJson.rejectRequest(
                    ca,
                    ApiError.badRequest(
                            "invalid protocol: \"" + protocol + "\"; external CAs must use cfssl"));
        }
        return new ExternalCa(ca.text("URL"), ca.textMap("Options"), ca.text("CACert"));
    }

    private static void externalCa(JsonWriter json, ExternalCa ca) {
        json.object(o -> {
            o.text("Protocol", "cfssl");
            o.text("URL", ca.url());
            o.texts("Options", ca.options());
            o.text("CACert", ca.rootCertificate());
        });
    }

    private static boolean autoLock(JsonObject said, ClusterSpec now) {
        Boolean wanted = said.object("EncryptionConfig").flagIfAny("AutoLockManagers");
        return wanted == null ? now.autoLockManagers() : wanted;
    }

    private static long number(JsonObject from, String name, long now) {
        Long said = from.numberIfAny(name);
        return said == null ? now : said;
    }

    private static long nonZero(JsonObject from, String name, long now) {
        long said = from.number(name);
        return said == 0 ? now : said;
    }

    private static Duration duration(JsonObject from, String name, Duration now) {
        return Duration.ofNanos(nonZero(from, name, now.toNanos()));
    }
}

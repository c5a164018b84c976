package belt.http.dto;

import belt.core.Secret;
import belt.http.json.JsonWriter;
import belt.http.server.ApiError;
import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.ExternalCa;
import belt.model.NodeDescription.TlsInfo;
import belt.model.SigningCa;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Writes the cluster object and reads its spec.
public final class SwarmJson {
    /// The label with the address of `belt monitor push`, which may have a password.
    private static final String PUSH_LABEL = "belt.influx-url";

    private SwarmJson() {}

    /// Writes the members of `ClusterInfo`, and with tokens those of `Swarm`.
    public static void members(JsonWriter o, Cluster cluster, boolean withTokens) {
        MetaJson.members(o, cluster.id().value(), cluster.meta());
        o.object("Spec", s -> spec(s, withTokens ? cluster.spec() : forEveryRole(cluster.spec())));
        o.object("TLSInfo", t -> tls(t, cluster));
        o.flag("RootRotationInProgress", cluster.rotation() != null);
        o.array("DefaultAddrPool", cluster.addressPool(), JsonWriter::value);
        o.number("SubnetSize", cluster.subnetSize());
        o.number("DataPathPort", cluster.dataPathPort());
        if (withTokens) {
            o.object(
                    "JoinTokens",
                    t -> {
                        t.text("Worker", cluster.workerToken().reveal());
                        t.text("Manager", cluster.managerToken().reveal());
                    });
        }
    }

    private static ClusterSpec forEveryRole(ClusterSpec spec) {
        var labels = new HashMap<>(spec.labels());
        labels.remove(PUSH_LABEL);
        return spec.withLabels(labels);
    }

    /// Writes the members of a spec.
    public static void spec(JsonWriter o, ClusterSpec spec) {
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
                        c.array("ExternalCAs", spec.externalCas(), SwarmJson::externalCa);
                    }
                    c.numberIfAny("ForceRotate", spec.forceRotate());
                });
        o.object("TaskDefaults", t -> TaskSpecJson.logDriver(t, "LogDriver", spec.taskLogDriver()));
        o.object("EncryptionConfig", e -> e.flag("AutoLockManagers", spec.autoLockManagers()));
    }

    /// During a rotation the root is the former one and the issuer the new CA, as in Swarm: clients compare each node
    /// with both.
    private static void tls(JsonWriter o, Cluster cluster) {
        o.text("TrustRoot", cluster.rootCertificate());
        try {
            byte[] issuer = cluster.issuingRoot().getBytes(StandardCharsets.US_ASCII);
            var info =
                    TlsInfo.of(
                            cluster.rootCertificate(),
                            (X509Certificate)
                                    CertificateFactory.getInstance("X.509")
                                            .generateCertificate(new ByteArrayInputStream(issuer)));
            o.text("CertIssuerSubject", info.issuerSubject());
            o.text("CertIssuerPublicKey", info.issuerPublicKey());
        } catch (CertificateException e) {
            // left out: code that needs the root certificate reports that it is unreadable
        }
    }

    /// Reads a cluster's spec. Missing members keep their value: Docker would reset them to zero, which is never
    /// intended.
    public static ClusterSpec readSpec(@Nullable Fields said, ClusterSpec now) {
        if (said == null) {
            return now;
        }
        Fields raft = said.object("Raft");
        Fields ca = said.object("CAConfig");
        Fields tasks = said.object("TaskDefaults");
        Map<String, String> labels = said.has("Labels") ? said.textMap("Labels") : now.labels();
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
                        ? TaskSpecReader.logDriver(tasks.object("LogDriver"))
                        : now.taskLogDriver(),
                autoLock(said, now),
                ca.has("ExternalCAs")
                        ? ca.objects("ExternalCAs").stream().map(SwarmJson::readExternalCa).toList()
                        : now.externalCas());
    }

    /// The CA that comes with a spec. It is never written into an answer.
    public static SigningCa readSigningCa(Fields spec) {
        Fields ca = spec.object("CAConfig");
        return new SigningCa(ca.text("SigningCACert"), Secret.of(ca.text("SigningCAKey")));
    }

    private static ExternalCa readExternalCa(Fields ca) {
        String protocol = ca.text("Protocol");
        if (!protocol.isEmpty() && !protocol.equalsIgnoreCase("cfssl")) {
            throw ApiError.badRequest(
                    "invalid protocol: \"" + protocol + "\"; external CAs speak cfssl");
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

    private static boolean autoLock(Fields said, ClusterSpec now) {
        Boolean wanted = said.object("EncryptionConfig").flagIfAny("AutoLockManagers");
        return wanted == null ? now.autoLockManagers() : wanted;
    }

    private static long number(Fields from, String name, long now) {
        Long said = from.numberIfAny(name);
        return said == null ? now : said;
    }

    private static long nonZero(Fields from, String name, long now) {
        long said = from.number(name);
        return said == 0 ? now : said;
    }

    private static Duration duration(Fields from, String name, Duration now) {
        return Duration.ofNanos(nonZero(from, name, now.toNanos()));
    }
}

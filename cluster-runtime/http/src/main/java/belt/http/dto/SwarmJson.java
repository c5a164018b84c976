package belt.http.dto;

import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.NodeDescription.TlsInfo;
import belt.spec.json.ClusterSpecJson;
import belt.spec.json.EchoMarkers;
import belt.spec.json.JsonWriter;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HashMap;

/// Writes the cluster object.
public final class SwarmJson {
    /// The label with the address of `belt monitor push`, which may have a password.
    private static final String PUSH_LABEL = "belt.influx-url";

    private SwarmJson() {}

    /// Writes the members of `ClusterInfo`, and with tokens those of `Swarm`.
    public static void members(JsonWriter o, Cluster cluster, boolean withTokens) {
        MetaJson.members(o, cluster.id().value(), cluster.meta());
        o.object(
                "Spec",
                s ->
                        ClusterSpecJson.members(
                                s,
                                withTokens
                                        ? cluster.spec()
                                                .withLabels(
                                                        EchoMarkers.mark(cluster.spec().labels()))
                                        : forEveryRole(cluster.spec())));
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
}

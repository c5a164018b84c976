package belt.operations.access.operator;

import belt.client.ClusterClient;
import belt.client.OperatorSummary;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.state.ClusterState;
import belt.pki.Operator;
import belt.pki.OperatorCa;
import belt.pki.Pem;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Issues operators' certificates and registers them with the cluster, which can only revoke what it knows.
public record OperatorRegistry(
        ClusterState cluster, ClusterKeys keys, InstantSource clock, ClusterClient manager) {
    /// @param files the content of `ca.pem`, `key.pem` and `cert.pem`, in this order
    record Issued(X509Certificate certificate, Map<String, byte[]> files) {
        String text(String file) {
            return new String(Objects.requireNonNull(files.get(file)), StandardCharsets.US_ASCII);
        }
    }

    Issued issue(Operator operator, Duration validity) {
        return issue(operator, validity, clock.instant());
    }

    /// @param made the start of the lifetime that a renewal repeats; in the past if the certificate replaces another one
    Issued issue(Operator operator, Duration validity, Instant made) {
        OperatorCa ca = keys.operatorCa();
        var pair = OperatorCa.newKeyPair();
        var issued = ca.client(pair.getPublic(), operator, validity);
        manager.operators().add(describe(issued.chain().getFirst(), operator, made));
        Map<String, byte[]> files = new LinkedHashMap<>();
        files.put("ca.pem", ascii(ca.rootPem()));
        files.put("key.pem", ascii(Pem.of(pair.getPrivate()).reveal()));
        files.put("cert.pem", ascii(issued.pem()));
        return new Issued(issued.chain().getFirst(), files);
    }

    OperatorSummary describe(X509Certificate certificate, Operator operator, Instant made) {
        return new OperatorSummary(
                serial(certificate),
                operator.name(),
                operator.role().toString(),
                made,
                certificate.getNotAfter().toInstant(),
                null,
                "",
                ownSerial(),
                null);
    }

    /// The serial number of this folder's certificate; empty if it has none.
    String ownSerial() {
        return read("certs/cert.pem").map(OperatorRegistry::serial).orElse("");
    }

    Optional<X509Certificate> read(String file) {
        return cluster.read(file).map(text -> Pem.certificates(text).getFirst());
    }

    static String serial(X509Certificate certificate) {
        return certificate.getSerialNumber().toString(16);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}

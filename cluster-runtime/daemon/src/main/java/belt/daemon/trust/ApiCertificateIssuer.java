package belt.daemon.trust;

import belt.api.CertificateMessage;
import belt.control.ops.ResourceOps;
import belt.core.BeltException;
import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.daemon.config.DaemonProblem;
import belt.http.json.JsonBodies;
import belt.model.StoredResource;
import belt.model.state.AccessPolicy;
import belt.model.state.MirrorPart;
import belt.pki.CertificateRejected;
import belt.pki.CertificateRequest;
import belt.pki.Challenge;
import belt.pki.OperatorCa;
import belt.pki.Pem;
import belt.pki.Validity;
import belt.spec.ApiError;
import belt.store.Store;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/// Renews the certificates of the nodes' APIs on the leader, with the operator CA from the mirror of the operators' folder. Key and names
/// stay the same, so a node gains nothing by sending another node's certificate.
public final class ApiCertificateIssuer {
    private static final String ROOT = "pki/ca.pem";
    private static final String KEY = "pki/ca-key.pem";

    /// What was last read from the mirror. Thousands of nodes ask at once when they join, and during a rotation.
    private record Keys(List<StoredResource> parts, Map<String, String> files) {}

    private record Signer(String root, Secret key, OperatorCa ca) {}

    private final Store store;
    private final ResourceOps resources;
    private final InstantSource clock;
    private volatile Keys keys = new Keys(List.of(), Map.of());
    private volatile @Nullable Signer signer;

    ApiCertificateIssuer(Store store, ResourceOps resources, InstantSource clock) {
        this.store = store;
        this.resources = resources;
        this.clock = clock;
    }

    ResourceOps resources() {
        return resources;
    }

    public CertificateMessage.ApiCertificate renew(CertificateMessage.ApiCertificate present) {
        try {
            return new CertificateMessage.ApiCertificate(
                    requireCa().renewServer(Pem.certificates(present.pem()).getFirst()).pem(), "");
        } catch (BeltException | CertificateRejected e) {
            return new CertificateMessage.ApiCertificate("", String.valueOf(e.getMessage()));
        }
    }

    /// Certifies a new key during a rotation of the operator CA. The node proves its names with its current certificate and key.
    public CertificateMessage.ApiKeyReply rekey(CertificateMessage.ApiKeyRequest request) {
        AccessPolicy.Api policy =
                store.read(view -> view.find(AccessPolicy.KIND, AccessPolicy.NAME))
                        .orElse(AccessPolicy.NONE)
                        .api();
        try {
            X509Certificate current = Pem.certificates(request.certificate()).getFirst();
            if (!new Challenge(request.request())
                    .isAnsweredBy(current.getPublicKey(), request.signature())) {
                return new CertificateMessage.ApiKeyReply(
                        "", "the request is not signed with the certificate's key");
            }
            var ca = signer(policy.issuer(), Secret.of(mirroredKeys().getOrDefault(KEY, "")));
            return new CertificateMessage.ApiKeyReply(
                    ca.reissueServer(
                                    current,
                                    Pem.certificates(policy.roots() + policy.former()),
                                    CertificateRequest.requestedKey(request.request()))
                            .pem(),
                    "");
        } catch (BeltException | CertificateRejected e) {
            return new CertificateMessage.ApiKeyReply("", String.valueOf(e.getMessage()));
        } catch (IOException | ApiError _) {
            return new CertificateMessage.ApiKeyReply(
                    "", "the cluster's copy of the operator CA is damaged");
        }
    }

    /// @throws BeltException if the mirror has no usable operator CA
    OperatorCa requireCa() {
        Map<String, String> files;
        try {
            files = mirroredKeys();
        } catch (IOException | ApiError _) { // the parser's message could quote a key
            throw failure("the cluster's copy of the operator CA is damaged");
        }
        String root = files.get(ROOT);
        String key = files.get(KEY);
        if (root == null || key == null) {
            throw failure("the cluster has no copy of the operator CA");
        }
        var ca = signer(root, Secret.of(key));
        if (!Validity.of(ca.root()).contains(clock.instant())) {
            throw failure(
                    "the operator CA " + Validity.of(ca.root()).describeViolation(clock.instant()));
        }
        return ca;
    }

    private OperatorCa signer(String root, Secret key) {
        Signer last = signer;
        if (last == null || !last.root().equals(root) || !last.key().equals(key)) {
            last = new Signer(root, key, OperatorCa.of(root, key, clock));
            signer = last;
        }
        return last.ca();
    }

    /// A part of the mirror is a deflated JSON object that maps file names to their content.
    private Map<String, String> mirroredKeys() throws IOException {
        List<StoredResource> parts =
                store.read(view ->
                        view.resources(MirrorPart.KIND).stream()
                                .filter(part -> part.name().startsWith("keys-"))
                                .toList());
        Keys last = keys;
        if (last.parts().equals(parts)) {
            return last.files();
        }
        var files = new HashMap<String, String>();
        for (StoredResource part : parts) {
            try (var in =
                    new InflaterInputStream(
                            new ByteArrayInputStream(resources.secret(part).toArray()))) {
                JsonObject entries = JsonBodies.parse(in.readAllBytes());
                Stream.of(ROOT, KEY)
                        .filter(name -> !entries.text(name).isEmpty())
                        .forEach(name -> files.put(name, entries.text(name)));
            }
        }
        keys = new Keys(parts, files);
        return files;
    }

    private static BeltException failure(String reason) {
        return new BeltException.OperationFailed(DaemonProblem.STATE, reason);
    }
}

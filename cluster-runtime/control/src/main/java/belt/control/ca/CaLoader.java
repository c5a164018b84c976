package belt.control.ca;

import belt.core.BeltException;
import belt.core.Secret;
import belt.model.Cluster;
import belt.model.ExternalCa;
import belt.model.RootRotation;
import belt.pki.ClusterCa;
import belt.pki.NodeIdentity;
import belt.pki.Pem;
import belt.pki.PkiProblem;
import belt.pki.tls.CurrentIdentity;
import belt.pki.tls.TlsContexts;
import java.time.InstantSource;
import java.util.List;

/// Makes the CAs that a cluster object describes. An external CA is preferred to a stored key, as in Swarm.
///
/// @param identity this manager's, which it presents to external CAs; it may have none yet
public record CaLoader(CurrentIdentity identity, InstantSource clock) {
    /// The CA that signs certificates now: while it is being replaced, the new one.
    public ClusterCa issuing(Cluster cluster) {
        RootRotation rotation = cluster.rotation();
        return rotation == null
                ? present(cluster)
                : load(cluster, rotation.rootCertificate(), rotation.rootKey())
                        .replacing(cluster.rootCertificate(), rotation.crossSigned());
    }

    ClusterCa present(Cluster cluster) {
        return load(cluster, cluster.rootCertificate(), cluster.rootKey());
    }

    ClusterCa load(Cluster cluster, String root, Secret key) {
        List<ExternalCa> servers = cluster.spec().externalCasOf(root);
        if (!servers.isEmpty()) {
            var roots = Pem.certificates(root + cluster.rootCertificate());
            return ClusterCa.external(
                    root,
                    new CfsslClient(
                            servers,
                            () ->
                                    TlsContexts.client(
                                            identity.find()
                                                    .map(NodeIdentity::credentials)
                                                    .orElse(null),
                                            roots)),
                    clock);
        }
        if (key.reveal().isEmpty()) {
            throw new BeltException.InvalidInput(
                    PkiProblem.CA_REJECTED,
                    "there must be at least one valid, reachable external CA corresponding to the "
                            + (root.equals(cluster.rootCertificate()) ? "current" : "desired")
                            + " CA certificate, or its key");
        }
        return ClusterCa.of(root, key, clock);
    }
}

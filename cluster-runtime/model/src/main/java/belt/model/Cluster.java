package belt.model;

import belt.core.Secret;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The cluster object; there is exactly one.
///
/// @param id its id
/// @param meta version and times
/// @param spec desired configuration
/// @param workerToken join token of workers
/// @param managerToken join token of managers
/// @param rootCertificate the cluster CA in PEM
/// @param rootKey its private key in PEM; empty if only an external CA has it
/// @param addressPool default address pools
/// @param subnetSize prefix length of new networks
/// @param dataPathPort VXLAN's UDP port
/// @param removed as older versions wrote it; nothing reads it, since every node that is not stored is refused
/// @param dataKey encrypts the content of secrets and configs; empty before the first of them
/// @param lastVni the VXLAN segment allocated last; 0 before the first network
/// @param rotation the CA that replaces the present one; null unless that is in progress
/// @param lock whether managers are locked; null in a cluster whose log is not encrypted
/// @param operators the operators' certificates that the cluster was told of
public record Cluster(
        ClusterId id,
        Meta meta,
        ClusterSpec spec,
        Secret workerToken,
        Secret managerToken,
        String rootCertificate,
        Secret rootKey,
        List<String> addressPool,
        int subnetSize,
        int dataPathPort,
        List<RemovedNode> removed,
        Secret dataKey,
        int lastVni,
        @Nullable RootRotation rotation,
        @Nullable ManagerLock lock,
        List<OperatorCertificate> operators) {
    public Cluster {
        addressPool = List.copyOf(addressPool);
        removed = List.copyOf(removed);
        operators = List.copyOf(operators);
    }

    /// A cluster without secrets, configs and networks.
    public Cluster(
            ClusterId id,
            Meta meta,
            ClusterSpec spec,
            Secret workerToken,
            Secret managerToken,
            String rootCertificate,
            Secret rootKey,
            List<String> addressPool,
            int subnetSize,
            int dataPathPort,
            List<RemovedNode> removed) {
        this(
                id,
                meta,
                spec,
                workerToken,
                managerToken,
                rootCertificate,
                rootKey,
                addressPool,
                subnetSize,
                dataPathPort,
                removed,
                Secret.of(""),
                0,
                null,
                null,
                List.of());
    }

    public Cluster withMeta(Meta other) {
        return with(draft -> draft.meta = other);
    }

    public Cluster withSpec(ClusterSpec other) {
        return with(draft -> draft.spec = other);
    }

    public Cluster withTokens(Secret worker, Secret manager) {
        return with(draft -> draft.tokens(worker, manager));
    }

    public Cluster withDataKey(Secret other) {
        return with(draft -> draft.dataKey = other);
    }

    public Cluster withLastVni(int other) {
        return with(draft -> draft.lastVni = other);
    }

    /// Begins to replace the CA; one that is already being replaced stays the present one.
    public Cluster withRotation(RootRotation other) {
        return with(draft -> draft.rotation = other);
    }

    /// Keeps the present root, with or without its key, and gives up a rotation.
    public Cluster withRootKey(Secret key) {
        return with(draft -> {
            draft.rootKey = key;
            draft.rotation = null;
        });
    }

    /// Whether certificates are signed in another way than with the present root's stored key.
    public boolean hasOtherSigner() {
        return rotation != null || !spec.externalCas().isEmpty();
    }

    public Cluster withLock(ManagerLock other) {
        return with(draft -> draft.lock = other);
    }

    public Cluster withOperators(List<OperatorCertificate> other) {
        return with(draft -> draft.operators = other);
    }

    /// Whether an operator's certificate was revoked.
    public boolean isRevoked(String serial) {
        return operators.stream()
                .anyMatch(each -> each.revoked() != null && each.serial().equals(serial));
    }

    /// For each operator, the unrevoked certificate that expires last, even if it has expired. Sorted by name.
    public List<OperatorCertificate> operatorExpiries() {
        var latest = new TreeMap<String, OperatorCertificate>();
        operators.stream()
                .filter(each -> each.revoked() == null)
                .forEach(each ->
                        latest.merge(
                                each.name(),
                                each,
                                (a, b) -> a.expires().isAfter(b.expires()) ? a : b));
        return List.copyOf(latest.values());
    }

    /// The serial numbers of the revoked certificates.
    public List<String> revokedOperators() {
        return operators.stream()
                .filter(each -> each.revoked() != null)
                .map(OperatorCertificate::serial)
                .toList();
    }

    /// Ends the rotation: its CA becomes the present one. Join tokens contain the digest of the root, so they change
    /// too.
    public Cluster rotated(RootRotation ended, Secret worker, Secret manager) {
        return with(draft -> {
            draft.tokens(worker, manager);
            draft.rootCertificate = ended.rootCertificate();
            draft.rootKey = ended.rootKey();
            draft.rotation = null;
            draft.spec = spec.withExternalCas(spec.externalCasOf(ended.rootCertificate()));
        });
    }

    /// The root of the CA that signs certificates now.
    public String issuingRoot() {
        return rotation == null ? rootCertificate : rotation.rootCertificate();
    }

    private Cluster with(Consumer<Draft> change) {
        var draft = new Draft(this);
        change.accept(draft);
        return draft.cluster();
    }

    /// The members that change.
    private static final class Draft {
        private final Cluster from;
        private Meta meta;
        private ClusterSpec spec;
        private Secret workerToken;
        private Secret managerToken;
        private String rootCertificate;
        private Secret rootKey;
        private final List<RemovedNode> removed;
        private Secret dataKey;
        private int lastVni;
        private @Nullable RootRotation rotation;
        private @Nullable ManagerLock lock;
        private List<OperatorCertificate> operators;

        Draft(Cluster from) {
            this.from = from;
            meta = from.meta;
            spec = from.spec;
            workerToken = from.workerToken;
            managerToken = from.managerToken;
            rootCertificate = from.rootCertificate;
            rootKey = from.rootKey;
            removed = from.removed;
            dataKey = from.dataKey;
            lastVni = from.lastVni;
            rotation = from.rotation;
            lock = from.lock;
            operators = from.operators;
        }

        void tokens(Secret worker, Secret manager) {
            workerToken = worker;
            managerToken = manager;
        }

        Cluster cluster() {
            return new Cluster(
                    from.id,
                    meta,
                    spec,
                    workerToken,
                    managerToken,
                    rootCertificate,
                    rootKey,
                    from.addressPool,
                    from.subnetSize,
                    from.dataPathPort,
                    removed,
                    dataKey,
                    lastVni,
                    rotation,
                    lock,
                    operators);
        }
    }

    /// @param id the node
    /// @param until when its last certificate has expired
    public record RemovedNode(NodeId id, Instant until) {}
}

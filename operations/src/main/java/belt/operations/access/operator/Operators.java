package belt.operations.access.operator;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.OperatorSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Nearest;
import belt.core.Outcome;
import belt.core.Words;
import belt.operations.access.ssh.AdminKeys;
import belt.operations.access.ssh.KeyDelivery;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Exclusive;
import belt.operations.workspace.state.ClusterState;
import belt.pki.CertificateRejected;
import belt.pki.Operator;
import belt.pki.OperatorCa;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import belt.provider.Machine;
import belt.provision.ssh.key.SshKeyPair;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The operators of a cluster: makes their certificates here, and tells the cluster of them, so
/// that they can be listed and revoked.
public final class Operators {
    private static final String NAME = "[A-Za-z0-9][A-Za-z0-9._@-]{0,62}";

    private final ClusterState cluster;
    private final ClusterKeys clusterKeys;
    private final KeyDelivery keyDelivery;
    private final Function<String, OperatorFolder> folders;
    private final InstantSource clock;
    private final Reporter out;
    private final ClusterClient manager;

    public Operators(
            ClusterState cluster,
            ClusterKeys clusterKeys,
            KeyDelivery keyDelivery,
            Function<String, OperatorFolder> folders,
            InstantSource clock,
            Reporter out,
            ClusterClient manager) {
        this.cluster = cluster;
        this.clusterKeys = clusterKeys;
        this.keyDelivery = keyDelivery;
        this.folders = folders;
        this.clock = clock;
        this.out = out;
        this.manager = manager;
    }

    /// What a new operator needs.
    ///
    /// @param folder for `belt`
    /// @param certificates for `DOCKER_CERT_PATH`
    public record Made(Path folder, Path certificates) {}

    /// @throws BeltException.InvalidInput if an operator cannot have this name
    public static void checkName(String name) {
        if (!name.matches(NAME)) {
            throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE, "'" + name + "' is no name for an operator")
                    .withDetail("it may have letters, digits and . _ @ -, up to 63 characters");
        }
    }

    /// Makes a certificate, and for an admin an SSH key that the machines let in. The operator's earlier ones stay valid.
    public Made create(Operator operator, Duration validity, Exclusive lock)
            throws InterruptedException {
        checkName(operator.name());
        OperatorFolder folder = folders.apply(operator.name());
        if (operator.role() != OperatorRole.ADMIN) {
            folder.write(issue(operator, validity).files());
            return new Made(folder.path(), folder.certificates());
        }

        SshKeyPair key = SshKeyPair.generate(operator.name());
        Issued admin =
                lock.get(() -> {
                    Issued issued = issue(operator, validity);
                    cluster.markShared();
                    var keys = new AdminKeys(cluster);
                    keys.add(
                            AdminKeys.Key.of(
                                    serial(issued.certificate()),
                                    operator.name(),
                                    issued.certificate().getNotAfter().toInstant(),
                                    key.publicLine()));

                    Map<String, BeltException> failed =
                            keyDelivery.deliver(
                                    running(keys.lacking(cluster.inventory().machines())));
                    if (!failed.isEmpty()) {
                        out.warn(
                                Risks.named(List.copyOf(failed.keySet()))
                                        + ": the SSH key of "
                                        + operator.name()
                                        + " is not there ("
                                        + failed.values().iterator().next().getMessage()
                                        + "); the cluster's key is borrowed instead");
                    }
                    return issued;
                });
        folder.writeForAdmin(
                admin.files(), key); // once the mirror has all that the folder begins with
        return new Made(folder.path(), folder.certificates());
    }

    private static List<Machine> running(List<Machine> machines) {
        return machines.stream()
                .filter(each -> !StoppedMachines.isRecorded(each) && !each.addresses().isEmpty())
                .toList();
    }

    /// @param files the content of `ca.pem`, `key.pem` and `cert.pem`
    private record Issued(X509Certificate certificate, Map<String, byte[]> files) {}

    private Issued issue(Operator operator, Duration validity) {
        OperatorCa ca = clusterKeys.operatorCa();
        var pair = OperatorCa.newKeyPair();
        var issued = ca.client(pair.getPublic(), operator, validity);
        add(
                issued.chain().getFirst(),
                operator); // first: what the cluster does not know cannot be revoked
        Map<String, byte[]> files = new LinkedHashMap<>();
        files.put("ca.pem", ascii(ca.rootPem()));
        files.put("key.pem", ascii(Pem.of(pair.getPrivate()).reveal()));
        files.put("cert.pem", ascii(issued.pem()));
        return new Issued(issued.chain().getFirst(), files);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private void add(X509Certificate certificate, Operator operator) {
        manager.operators()
                .add(
                        new OperatorSummary(
                                serial(certificate),
                                operator.name(),
                                operator.role().toString(),
                                clock.instant(),
                                certificate.getNotAfter().toInstant(),
                                null));
    }

    private static String serial(X509Certificate certificate) {
        BigInteger number = certificate.getSerialNumber();
        return number.toString(16);
    }

    /// An operator's certificates that can still be used.
    ///
    /// @throws BeltException.NotFound if the cluster never knew one
    public List<OperatorSummary> valid(String name) {
        List<OperatorSummary> all = manager.operators().list();
        List<OperatorSummary> own = all.stream().filter(each -> each.name().equals(name)).toList();
        if (own.isEmpty()) {
            var problem =
                    new BeltException.NotFound(
                            ClientProblem.NOT_FOUND, "there is no operator named '" + name + "'");
            String hint = Nearest.hint(name, all.stream().map(OperatorSummary::name).toList());
            throw (hint.isEmpty() ? problem : problem.withDetail(hint))
                    .withRemedy("belt operator ls");
        }
        Instant now = clock.instant();
        return own.stream().filter(each -> each.state(now).equals("valid")).toList();
    }

    /// Whether machines may still let in an SSH key whose certificate was revoked.
    public boolean hasKeysLeft() {
        var keys = new AdminKeys(cluster);
        Set<String> revoked = revoked();
        return keys.all().stream().anyMatch(key -> revoked.contains(key.serial()))
                || !keys.outdated(cluster.inventory().machines()).isEmpty();
    }

    private Set<String> revoked() {
        return manager.operators().list().stream()
                .filter(each -> each.revoked() != null)
                .map(OperatorSummary::serial)
                .collect(Collectors.toSet());
    }

    /// Revokes certificates, and takes the SSH keys of all revoked ones from the machines.
    ///
    /// @throws BeltException.PartlyFailed naming the machines that still have such a key
    public void revoke(List<OperatorSummary> certificates, Exclusive lock)
            throws InterruptedException {
        revokeSerials(certificates.stream().map(OperatorSummary::serial).toList(), lock);
    }

    /// Certificates come first, since the lease may have to be waited for; but this folder's own is needed until the end.
    private void revokeSerials(List<String> serials, Exclusive lock) throws InterruptedException {
        String own =
                cluster.read("certs/cert.pem")
                        .map(text -> serial(Pem.certificates(text).getFirst()))
                        .orElse("");
        serials.stream().filter(serial -> !serial.equals(own)).forEach(manager.operators()::revoke);
        try {
            if (cluster.isShared()) {
                takeKeys(serials, lock);
            }
        } finally {
            serials.stream().filter(own::equals).forEach(manager.operators()::revoke);
        }
    }

    private void takeKeys(List<String> serials, Exclusive lock) throws InterruptedException {
        var keys = new AdminKeys(cluster);
        var ended = new HashSet<>(revoked());
        ended.addAll(serials);
        if (keys.all().stream().noneMatch(key -> ended.contains(key.serial()))
                && keys.outdated(cluster.inventory().machines()).isEmpty()) {
            return;
        }
        lock.run(() -> {
            keys.remove(ended);

            Map<String, BeltException> failed =
                    keyDelivery.deliver(running(keys.outdated(cluster.inventory().machines())));
            var byReason = new LinkedHashMap<String, List<String>>();
            List<Machine> left = keys.outdated(cluster.inventory().machines());
            for (Machine machine : left) {
                BeltException why = failed.get(machine.name());
                byReason.computeIfAbsent(
                                why == null
                                        ? "stopped; the key is taken from it by the command that starts it"
                                        : OutcomeSummary.reason(
                                                new Outcome.Failed<>(machine.name(), why)),
                                _ -> new ArrayList<>())
                        .add(machine.name());
            }
            if (!left.isEmpty()) {
                throw new BeltException.PartlyFailed(
                                CoreProblem.NODES_FAILED,
                                "the certificate is revoked, but its SSH key is still on "
                                        + Words.count(left.size(), "machine"),
                                byReason)
                        .withDetail(
                                "the same command tries again, as does every command that changes machines");
            }
        });
    }

    /// A certificate from its file.
    ///
    /// @throws BeltException.InvalidInput if it is not an operator's of this cluster
    public X509Certificate read(Path file) {
        try {
            X509Certificate certificate = Pem.certificates(Files.readString(file)).getFirst();
            certificate.verify(clusterKeys.operatorCa().root().getPublicKey());
            Operator.of(certificate);
            return certificate;
        } catch (IOException | GeneralSecurityException e) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    file + " is no operator's certificate of " + cluster.name(),
                    e);
        }
    }

    /// Revokes a certificate that the cluster need not know yet, such as belt's own. If that is this folder's own, it gets
    /// a new one.
    ///
    /// @param user the name in a new one
    public void revoke(X509Certificate certificate, String user, Exclusive lock)
            throws InterruptedException {
        try {
            add(certificate, Operator.of(certificate));
        } catch (CertificateRejected e) {
            throw new BeltException.Bug("a certificate that was read is not an operator's", e);
        }
        revokeSerials(List.of(serial(certificate)), lock);
        boolean own =
                cluster.read("certs/cert.pem")
                        .map(text -> Pem.certificates(text).getFirst())
                        .filter(certificate::equals)
                        .isPresent();
        if (own && !cluster.isPersonal()) {
            new ClusterKeys(cluster, clock).renewClientCertificate(user);
        }
    }
}

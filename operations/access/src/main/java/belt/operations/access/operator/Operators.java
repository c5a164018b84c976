package belt.operations.access.operator;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.OperatorSummary;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.Secret;
import belt.model.OperatorCertificate;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.SwarmProblem;
import belt.operations.access.operator.OperatorRegistry.Issued;
import belt.operations.access.ssh.AdminKeys;
import belt.operations.access.ssh.KeyDelivery;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.MissedMachines;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Exclusive;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.PipelineCredential;
import belt.pki.CertificateRejected;
import belt.pki.Operator;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import belt.provider.Machine;
import belt.provision.ssh.key.SshKeyPair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The operators of a cluster: makes their certificates here, and tells the cluster of them, so
/// that they can be listed and revoked.
public final class Operators {
    private static final String NAME = "[A-Za-z0-9][A-Za-z0-9._@-]{0,62}";

    private final ClusterState cluster;
    private final ClusterKeys clusterKeys;
    private final KeyDelivery keyDelivery;
    private final RevocationDelivery revocations;
    private final Function<String, OperatorFolder> folders;
    private final InstantSource clock;
    private final Reporter out;
    private final ClusterClient manager;
    private final OperatorRegistry registry;

    public Operators(
            ClusterState cluster,
            ClusterKeys clusterKeys,
            KeyDelivery keyDelivery,
            RevocationDelivery revocations,
            Function<String, OperatorFolder> folders,
            InstantSource clock,
            Reporter out,
            ClusterClient manager) {
        this.cluster = cluster;
        this.clusterKeys = clusterKeys;
        this.keyDelivery = keyDelivery;
        this.revocations = revocations;
        this.folders = folders;
        this.clock = clock;
        this.out = out;
        this.manager = manager;
        this.registry = new OperatorRegistry(cluster, clusterKeys, clock, manager);
    }

    /// What a new operator needs.
    ///
    /// @param folder for `belt`
    /// @param certificates for `DOCKER_CERT_PATH`
    public record Made(Path folder, Path certificates) {}

    /// @throws BeltException.InvalidInput if an operator cannot have this name
    public static void checkName(String name) {
        if (name.equals(OperatorCertificate.MONITOR)) {
            throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE,
                            "the operator name " + name + " is reserved for the monitor")
                    .withRemedy("belt monitor up NODE");
        }
        if (!name.matches(NAME)) {
            throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE, "invalid operator name '" + name + "'")
                    .withDetail("use up to 63 letters, digits and . _ @ -");
        }
    }

    /// Makes a certificate, and for an admin an SSH key that the machines let in. The operator's earlier ones stay valid.
    public Made create(Operator operator, Duration validity, Exclusive lock)
            throws InterruptedException {
        checkName(operator.name());
        return write(
                operator,
                () -> registry.issue(operator, validity),
                lock,
                () -> deliverKey(operator));
    }

    /// Replaces a certificate with one that has the same dates. An admin's SSH key is delivered when the old one is revoked.
    public Made reissue(OperatorSummary old, Exclusive lock) throws InterruptedException {
        var operator = new Operator(old.name(), roleOf(old));
        return write(
                operator,
                () ->
                        registry.issue(
                                operator,
                                Duration.between(clock.instant(), old.expires()),
                                old.made()),
                lock,
                () -> {});
    }

    private Made write(
            Operator operator, Supplier<Issued> issuer, Exclusive lock, Exclusive.Action delivery)
            throws InterruptedException {
        OperatorFolder folder = folders.apply(operator.name());
        if (operator.role() != OperatorRole.ADMIN) {
            folder.write(issuer.get().files());
            return new Made(folder.path(), folder.certificates());
        }

        SshKeyPair key = SshKeyPair.generate(operator.name());
        Issued admin = issueAdmin(operator, key, issuer, lock, delivery);
        // Only now does the mirror have all that the folder begins with.
        folder.writeForAdmin(admin.files(), key);
        return new Made(folder.path(), folder.certificates());
    }

    private Issued issueAdmin(
            Operator operator,
            SshKeyPair key,
            Supplier<Issued> issuer,
            Exclusive lock,
            Exclusive.Action delivery)
            throws InterruptedException {
        return lock.get(() -> {
            Issued issued = issuer.get();
            cluster.markShared();
            new AdminKeys(cluster)
                    .add(
                            AdminKeys.Key.of(
                                    OperatorRegistry.serial(issued.certificate()),
                                    operator.name(),
                                    issued.certificate().getNotAfter().toInstant(),
                                    key.publicLine()));
            delivery.run();
            return issued;
        });
    }

    private void deliverKey(Operator operator) throws InterruptedException {
        var keys = new AdminKeys(cluster);
        Map<String, BeltException> failed =
                keyDelivery.deliver(running(keys.lacking(cluster.inventory().machines())));
        if (!failed.isEmpty()) {
            out.warn(
                    Risks.named(List.copyOf(failed.keySet()))
                            + ": the SSH key of "
                            + operator.name()
                            + " is not installed ("
                            + failed.values().iterator().next().getMessage()
                            + "); using the cluster's key instead");
        }
    }

    /// Issues a certificate as a credential, and writes none of its keys to a file. The operator's earlier ones stay valid.
    public Secret createCredential(Operator operator, Duration validity, Exclusive lock)
            throws InterruptedException {
        checkName(operator.name());
        MachineNodes nodes = MachineNodes.of(cluster, manager.nodes().list());
        Set<String> managers =
                nodes.all().stream()
                        .filter(NodeSummary::manager)
                        .flatMap(node -> nodes.findMachine(node).stream())
                        .map(Machine::name)
                        .collect(Collectors.toSet());
        if (managers.isEmpty()) {
            throw new BeltException.NotFound(
                            SwarmProblem.NO_MACHINES,
                            "no manager of " + cluster.name() + " is in the local inventory")
                    .withRemedy("belt ls --refresh");
        }
        String machines =
                cluster.read("machines.jsonl")
                        .orElse("")
                        .lines()
                        .filter(line ->
                                cluster.inventory()
                                        .findInLine(line)
                                        .filter(machine -> managers.contains(machine.name()))
                                        .isPresent())
                        .collect(Collectors.joining("\n", "", "\n"));
        if (operator.role() != OperatorRole.ADMIN) {
            return credential(machines, registry.issue(operator, validity)).encode();
        }
        SshKeyPair key = SshKeyPair.generate(operator.name());
        Issued admin =
                issueAdmin(
                        operator,
                        key,
                        () -> registry.issue(operator, validity),
                        lock,
                        () -> deliverKey(operator));
        return credential(machines, admin)
                .withAdmin(folders.apply(operator.name()).packForAdmin(key))
                .encode();
    }

    private PipelineCredential credential(String machines, Issued issued) {
        return new PipelineCredential(
                cluster.name(),
                machines,
                issued.text("ca.pem"),
                issued.text("cert.pem"),
                Secret.of(issued.text("key.pem")));
    }

    private static List<Machine> running(List<Machine> machines) {
        return machines.stream()
                .filter(each -> !StoppedMachines.isRecorded(each) && !each.addresses().isEmpty())
                .toList();
    }

    /// The newest unrevoked certificate of an operator, even if it has expired.
    ///
    /// @throws BeltException.NotFound if there is none
    public OperatorSummary requireUnrevoked(String name) {
        checkName(name);
        List<OperatorSummary> own = requireNamed(manager.operators().list(), name);
        return own.reversed().stream()
                .filter(each -> each.revoked() == null)
                .findFirst()
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                        ClientProblem.NOT_FOUND,
                                        "operator " + name + " was revoked")
                                .withRemedy(
                                        "belt operator create "
                                                + name
                                                + " --role "
                                                + own.getLast().role()));
    }

    /// @param keep operators to spare
    /// @throws BeltException.NotFound if the cluster does not know one of the names
    public Revocation planRevocation(String name, List<String> keep) {
        var all = new ArrayList<>(manager.operators().list());
        new MonitorCertificate(registry).findUnlisted(all).ifPresent(all::add);
        requireNamed(all, name);
        keep.forEach(each -> requireNamed(all, each));
        return Revocation.of(all, name, keep, registry.ownSerial(), clock.instant());
    }

    /// What a certificate with this role replaces: the operator's certificates with a higher role, and those created with them.
    public Revocation planLowering(Operator operator) {
        List<OperatorSummary> all =
                manager.operators().list().stream()
                        .filter(each -> !each.isMonitor())
                        .filter(each ->
                                !each.name().equals(operator.name())
                                        || each.isValid(clock.instant())
                                                && roleOf(each).compareTo(operator.role()) < 0)
                        .toList();
        return Revocation.of(
                all, operator.name(), List.of(), registry.ownSerial(), clock.instant());
    }

    /// Completes the lowering of this operator's role on the machines that missed it.
    public void retryRevocations(Operator operator, Exclusive lock) throws InterruptedException {
        boolean lowered =
                manager.operators().list().stream()
                        .anyMatch(each ->
                                each.name().equals(operator.name())
                                        && each.revoked() != null
                                        && roleOf(each).compareTo(operator.role()) < 0);
        if (lowered && hasKeysLeft()) {
            revokeSerials(List.of(), lock);
        }
    }

    private static OperatorRole roleOf(OperatorSummary operator) {
        return OperatorRole.valueOf(operator.role().toUpperCase(Locale.ROOT));
    }

    private static List<OperatorSummary> requireNamed(List<OperatorSummary> all, String name) {
        List<OperatorSummary> own = all.stream().filter(each -> each.name().equals(name)).toList();
        if (own.isEmpty()) {
            var problem =
                    new BeltException.NotFound(
                            ClientProblem.NOT_FOUND, "there is no operator named '" + name + "'");
            String hint = Nearest.hint(name, all.stream().map(OperatorSummary::name).toList());
            throw (hint.isEmpty() ? problem : problem.withDetail(hint))
                    .withRemedy("belt operator ls");
        }
        return own;
    }

    /// The revoked operators who have no valid certificate left once these are revoked too.
    public Set<String> revokedNames(List<OperatorSummary> revoking) {
        Set<String> serials =
                revoking.stream().map(OperatorSummary::serial).collect(Collectors.toSet());
        var revoked = new TreeSet<String>();
        var valid = new HashSet<String>();
        for (OperatorSummary each : manager.operators().list()) {
            if (each.revoked() != null || serials.contains(each.serial())) {
                revoked.add(each.name());
            } else if (each.isValid(clock.instant())) {
                valid.add(each.name());
            }
        }
        revoked.removeAll(valid);
        return revoked;
    }

    /// Whether machines may still accept a revoked certificate or its SSH key.
    public boolean hasKeysLeft() {
        var keys = new AdminKeys(cluster);
        Set<String> revoked = revoked();
        return keys.all().stream().anyMatch(key -> revoked.contains(key.serial()))
                || revocations.isIncomplete(manager)
                || !keys.outdated(cluster.inventory().machines()).isEmpty();
    }

    private Set<String> revoked() {
        return manager.operators().list().stream()
                .filter(each -> each.revoked() != null)
                .map(OperatorSummary::serial)
                .collect(Collectors.toSet());
    }

    /// Revokes what {@link #planRevocation} covers, and takes the SSH keys of all revoked ones from the machines.
    ///
    /// @throws BeltException.PartlyFailed naming the machines that still have such a key
    public void revoke(String name, List<String> keep, Exclusive lock) throws InterruptedException {
        String own = registry.ownSerial();
        var serials = new LinkedHashSet<String>();
        // Until it is revoked, a covered admin can create further operators.
        int before;
        do {
            before = serials.size();
            for (OperatorSummary each : planRevocation(name, keep).certificates()) {
                if (serials.add(each.serial()) && !each.serial().equals(own)) {
                    if (each.isMonitor()) {
                        manager.operators().add(each);
                    }
                    manager.operators().revoke(each.serial());
                }
            }
        } while (serials.size() > before);
        revokeSerials(serials.contains(own) ? List.of(own) : List.of(), lock);
    }

    /// Revokes exactly these certificates, and takes their SSH keys from the machines.
    public void revoke(List<OperatorSummary> certificates, Exclusive lock)
            throws InterruptedException {
        revokeSerials(certificates.stream().map(OperatorSummary::serial).toList(), lock);
    }

    /// Certificates come first, since the lease may have to be waited for; but this folder's own is needed until the end.
    private void revokeSerials(List<String> serials, Exclusive lock) throws InterruptedException {
        String own = registry.ownSerial();
        serials.stream().filter(serial -> !serial.equals(own)).forEach(manager.operators()::revoke);
        try {
            var ended = new HashSet<>(revoked());
            ended.addAll(serials);
            Map<String, BeltException> uninformed = revocations.deliver(manager, ended);
            var missed = new MissedMachines();
            if (cluster.isShared()) {
                takeKeys(ended, missed, lock);
            }
            String consequence =
                    missed.names().isEmpty()
                            ? "may still be accepted by"
                            : "its SSH key is still on";
            uninformed.forEach(missed::add);
            missed.requireNone("the certificate is revoked, but " + consequence);
        } catch (BeltException.PartlyFailed e) {
            throw e.withDetail(
                    "nodes catch up when they reconnect; run the command again to retry the other machines");
        } finally {
            serials.stream().filter(own::equals).forEach(manager.operators()::revoke);
        }
    }

    private void takeKeys(Set<String> ended, MissedMachines missed, Exclusive lock)
            throws InterruptedException {
        var keys = new AdminKeys(cluster);
        if (keys.all().stream().noneMatch(key -> ended.contains(key.serial()))
                && keys.outdated(cluster.inventory().machines()).isEmpty()) {
            return;
        }
        lock.run(() -> {
            List<String> retired =
                    keys.all().stream()
                            .filter(key -> ended.contains(key.serial()))
                            .map(key -> key.key().substring(key.key().indexOf(' ') + 1))
                            .toList();
            keys.remove(ended);

            Map<String, BeltException> failed =
                    keyDelivery.deliver(running(keys.lacking(cluster.inventory().machines())));
            // After the delivery, so that nodes and logins do not edit the same file at once.
            manager.operators().changePolicy(policy -> policy.revokingSshKeys(retired));
            for (Machine machine : keys.outdated(cluster.inventory().machines())) {
                BeltException why = failed.get(machine.name());
                if (why == null) {
                    missed.add(
                            machine.name(),
                            "stopped; the key will be removed when you start the machine");
                } else {
                    missed.add(machine.name(), why);
                }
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
                    file + " is not an operator certificate of " + cluster.name(),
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
            Operator operator = Operator.of(certificate);
            manager.operators().add(registry.describe(certificate, operator, clock.instant()));
            if (operator.role() == OperatorRole.ADMIN) {
                out.warn(
                        "this certificate could download the cluster's keys; a copy works until you run belt cluster rotate-keys");
            }
        } catch (CertificateRejected e) {
            throw new BeltException.Bug("a certificate that was read is not an operator's", e);
        }
        String serial = OperatorRegistry.serial(certificate);
        manager.operators().list().stream()
                .filter(each ->
                        each.creatorSerial().equals(serial) && each.isValid(clock.instant()))
                .forEach(each ->
                        out.warn(
                                "operator "
                                        + each.name()
                                        + " was created with this certificate and stays valid"));
        revokeSerials(List.of(serial), lock);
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

package belt.operations.membership.rotation;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.shell.ShellScript;
import belt.model.state.AccessPolicy;
import belt.operations.access.api.MachineNodes;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.MissedMachines;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.StagedKeys;
import belt.operations.workspace.state.ClusterState;
import belt.pki.CertificateRejected;
import belt.pki.OperatorCa;
import belt.pki.Pem;
import belt.pki.SignedPath;
import belt.provider.Machine;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import belt.provision.system.NodePaths;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Replaces the operator CA in three rounds: nodes trust both CAs, then present new keys with certificates of the new one, then drop the
/// old one. Each round is an {@link AccessPolicy}, which the leader distributes. Machines that do not apply it receive the files over SSH.
/// Every round must succeed on all managers. For other machines, the last round alone is sufficient.
public final class OperatorCaRotation {
    private static final ShellScript WRITE =
            ShellScript.load(OperatorCaRotation.class, "write-api-files.sh");

    private final ClusterState cluster;
    private final ClusterKeys keys;
    private final KeyRollout rollout;

    private final InstantSource clock;

    private final StagedKeys staged;

    /// Machines that did not follow a round through their session are not waited for again.
    private final Set<String> withoutSession = new HashSet<>();

    public OperatorCaRotation(
            ClusterState cluster, ClusterKeys keys, KeyRollout rollout, InstantSource clock) {

        this.cluster = cluster;
        this.keys = keys;
        this.rollout = rollout;

        this.clock = clock;

        this.staged = StagedKeys.operatorCa(cluster);
    }

    /// @throws BeltException.PartlyFailed with the machines that were missed; the next call visits only those
    public void rotate() throws InterruptedException {
        boolean first = staged.findMissed().isEmpty();
        if (first && staged.isActivated()) {
            activate();
        }
        OperatorCa next = ca(rollout.stage(staged, this::generate));
        String root = next.rootPem();
        String former =
                staged.retained().stream()
                        .map(StagedKeys.Pair::publicText)
                        .collect(Collectors.joining());
        if (first) {
            String both = String.join("", keys.trustedRoots(next));
            MachineNodes nodes = rollout.nodes();
            rollout.skipDeadWorkers(nodes);
            round(new AccessPolicy.Api(both, "", former), next, nodes);
            activate();
            rollout.awaitMirror(staged);
            round(new AccessPolicy.Api(both, root, former), next, nodes);
            rollout.restartAutoscaler();
        }
        MissedMachines missed =
                round(new AccessPolicy.Api(root, root, former), next, rollout.nodes());
        cluster.writePrivate("certs/ca.pem", root.getBytes(StandardCharsets.US_ASCII));
        staged.recordMissed(missed.names());
        missed.requireNone("the old operator CA may still be trusted by");
        rollout.publish(policy -> policy.withApi(new AccessPolicy.Api(root, root, "")));
    }

    private MissedMachines round(AccessPolicy.Api wanted, OperatorCa next, MachineNodes nodes)
            throws InterruptedException {
        boolean last = wanted.roots().equals(wanted.issuer());
        var members = new LinkedHashMap<>(nodes.byName());
        members.values().removeIf(NodeSummary::waits);
        staged.findMissed().ifPresent(members.keySet()::retainAll);
        var asked = new HashMap<>(members);
        asked.keySet().removeAll(withoutSession);
        var applied = new HashMap<String, String>();
        rollout.awaitApplied(asked, rollout.publish(policy -> policy.withApi(wanted)))
                .forEach((name, status) -> {
                    if (status.error().isEmpty()) {
                        applied.put(name, status.certificate());
                    }
                });
        members.keySet().removeAll(applied.keySet());
        withoutSession.addAll(members.keySet());

        var direct = new ArrayList<Machine>();
        for (Machine machine : rollout.remaining(staged)) {
            NodeSummary node = members.remove(machine.name());
            String certificate = applied.get(machine.name());
            if (certificate == null && (last || node != null && (node.manager() || node.ready()))) {
                direct.add(machine);
            } else if (last
                    && certificate != null
                    && !certificate.isEmpty()
                    && Files.exists(cluster.serverCertificate(machine.name()))) {
                cluster.keepServerCertificate(machine.name(), certificate);
            }
        }
        var missed = new MissedMachines();
        rollout.overSsh(direct, (machine, session) -> write(machine, session, wanted, next))
                .forEach(missed::add);
        members.keySet()
                .forEach(name ->
                        missed.add(
                                name,
                                "did not confirm the new CA, and is not in the local inventory"));
        if (!last
                && missed.names().stream()
                        .flatMap(name -> nodes.find(name).stream())
                        .anyMatch(NodeSummary::manager)) {
            missed.requireNone("all managers need the new operator CA, but it did not reach");
        }
        return missed;
    }

    private void activate() {
        staged.activate();
        keys.renewClientCertificate(System.getProperty("user.name", "operator"));
    }

    private StagedKeys.Pair generate() {
        OperatorCa ca = OperatorCa.create(clock);
        return new StagedKeys.Pair(ca.rootPem(), ca.keyPem());
    }

    private OperatorCa ca(StagedKeys.Pair pair) {
        return OperatorCa.of(pair.publicText(), pair.privateText(), clock);
    }

    private void write(
            Machine machine, SshSession session, AccessPolicy.Api wanted, OperatorCa next)
            throws InterruptedException {
        String bundle = read(session, NodePaths.TLS_CA);
        if (!keys.isTrustedBy(bundle, next)) {
            if (!bundle.isEmpty() && Nodes.isNode(cluster, machine)) {
                throw needsCertificate(machine, "trusts an unknown operator CA");
            }
            return;
        }
        KeyPair pair = OperatorCa.newKeyPair();
        String certificate = "";
        try {
            X509Certificate current =
                    Pem.certificates(read(session, NodePaths.TLS_SERVER)).getFirst();
            if (!wanted.issuer().isEmpty()
                    && !SignedPath.isSignedBy(current, List.of(next.root()))) {
                certificate =
                        next.reissueServer(
                                        current,
                                        Pem.certificates(wanted.former()),
                                        pair.getPublic())
                                .pem();
            }
        } catch (CertificateRejected | BeltException.InvalidInput _) {
            throw needsCertificate(
                    machine, "has no API certificate from this cluster's operator CA");
        }
        String key = certificate.isEmpty() ? "" : Pem.of(pair.getPrivate()).reveal();
        session.require(
                "write the API's certificates",
                RemoteCommand.of(
                                WRITE.with("directory", NodePaths.TLS_DIR)
                                        .with("roots", wanted.roots())
                                        .with("certificate", certificate)
                                        .text())
                        .root()
                        .reading(
                                new ByteArrayInputStream(key.getBytes(StandardCharsets.US_ASCII))));
        if (!certificate.isEmpty()) {
            cluster.keepServerCertificate(machine.name(), certificate);
        }
    }

    private static BeltException needsCertificate(Machine machine, String why) {
        return RotationChecks.blocked(machine.name() + " " + why + "; run belt cert renew NODE");
    }

    /// Empty if the file does not exist.
    private static String read(SshSession session, String file) throws InterruptedException {
        return session.require(
                        "read " + file,
                        RemoteCommand.of(List.of("sh", "-c", "[ ! -e \"$0\" ] || cat \"$0\"", file))
                                .root())
                .stdout();
    }
}

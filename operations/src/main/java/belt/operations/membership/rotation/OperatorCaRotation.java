package belt.operations.membership.rotation;

import belt.client.ClusterClient;
import belt.client.Credentials;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.shell.ShellScript;
import belt.operations.access.api.Apis;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.StagedKeys;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.pki.Operator;
import belt.pki.OperatorCa;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import belt.provider.Machine;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import belt.provision.system.NodePaths;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Replaces the operator CA in three rounds over SSH: nodes trust both CAs, then present certificates of the new one, then drop the old
/// one. Each round replaces one file, which beltd reloads, and must succeed on all nodes before the next one starts.
public final class OperatorCaRotation {
    private static final ShellScript WRITE =
            ShellScript.load(OperatorCaRotation.class, "write-certificate.sh");
    private static final Duration RELOAD_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final ClusterState cluster;
    private final ClusterKeys keys;
    private final KeyRollout rollout;
    private final Apis apis;
    private final InstantSource clock;
    private final Reporter out;
    private final StagedKeys staged;

    /// Nodes whose API did not respond to the operator before this run changed them.
    private final Set<Machine> closed = ConcurrentHashMap.newKeySet();

    public OperatorCaRotation(
            ClusterState cluster,
            ClusterKeys keys,
            KeyRollout rollout,
            Apis apis,
            InstantSource clock,
            Reporter out) {
        this.cluster = cluster;
        this.keys = keys;
        this.rollout = rollout;
        this.apis = apis;
        this.clock = clock;
        this.out = out;
        this.staged = StagedKeys.operatorCa(cluster);
    }

    public void rotate() throws InterruptedException {
        if (staged.isActivated()) {
            activate();
        }
        OperatorCa next = ca(rollout.stage(staged, this::generate));
        List<Machine> nodes = trustBoth(next);
        activate();
        rollout.awaitMirror(staged);

        Credentials onlyNew = credentials(next, next.rootPem());
        rollout.onAll(
                nodes,
                "did not receive a new API certificate",
                (machine, session) -> {
                    String certificate =
                            reissue(machine, read(session, NodePaths.TLS_SERVER), next);
                    write(session, NodePaths.TLS_SERVER, certificate);
                    cluster.keepServerCertificate(machine.name(), certificate);
                    verify(machine, onlyNew, true, "does not present its new API certificate");
                });
        rollout.restartAutoscaler();

        Credentials old = credentials(ca(staged.previous().getFirst()), next.rootPem());
        rollout.onAll(
                nodes,
                "still trust the old operator CA",
                (machine, session) -> {
                    write(session, NodePaths.TLS_CA, next.rootPem());
                    verify(machine, old, false, "still accepts the old operator CA");
                });
        cluster.writePrivate("certs/ca.pem", next.rootPem().getBytes(StandardCharsets.US_ASCII));
    }

    /// @return the machines that serve the API over TLS; those that joined with a ticket do not
    private List<Machine> trustBoth(OperatorCa next) throws InterruptedException {
        List<Machine> machines = cluster.inventory().machines();
        Set<Machine> serving = ConcurrentHashMap.newKeySet();
        Credentials credentials = credentials(next, String.join("", keys.trustedRoots(next)));
        rollout.onAll(
                machines,
                "do not trust the new operator CA",
                (machine, session) -> {
                    String bundle = read(session, NodePaths.TLS_CA);
                    if (keys.isTrustedBy(bundle, next)) {
                        if (!accepts(machine, apis.credentials())) {
                            closed.add(machine);
                        }
                        if (!bundle.contains(next.rootPem())) {
                            write(
                                    session,
                                    NodePaths.TLS_CA,
                                    bundle.strip() + "\n" + next.rootPem());
                        }
                        verify(machine, credentials, true, "does not accept the new operator CA");
                        serving.add(machine);
                    } else if (!bundle.isEmpty() && Nodes.isNode(cluster, machine)) {
                        throw needsCertificate(machine, "trusts an unknown operator CA");
                    }
                });
        return machines.stream().filter(serving::contains).toList();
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

    /// The node keeps its private key, which is in no folder or backup. The signature shows that it has not chosen the names itself.
    private String reissue(Machine machine, String pem, OperatorCa next) {
        for (X509Certificate root : Pem.certificates(String.join("", keys.trustedRoots(next)))) {
            try {
                X509Certificate current = Pem.certificates(pem).getFirst();
                current.verify(root.getPublicKey());
                List<String> names =
                        Stream.ofNullable(current.getSubjectAlternativeNames())
                                .flatMap(Collection::stream)
                                .map(name -> String.valueOf(name.get(1)))
                                .toList();
                return next.server(current.getPublicKey(), machine.name(), names).pem();
            } catch (GeneralSecurityException | BeltException.InvalidInput _) {
                // The other root may have signed it.
            }
        }
        throw needsCertificate(machine, "has no API certificate from this cluster's operator CA");
    }

    private Credentials credentials(OperatorCa issuer, String roots) {
        KeyPair pair = OperatorCa.newKeyPair();
        String certificate =
                issuer.client(
                                pair.getPublic(),
                                new Operator("key-rotation", OperatorRole.READ),
                                Duration.ofDays(1))
                        .pem();
        return Credentials.read(
                staged.write("ca.pem", roots),
                staged.write("cert.pem", certificate),
                staged.write("key.pem", Pem.of(pair.getPrivate()).reveal()));
    }

    /// A port that is closed to the operator cannot be tested. The node's files are up to date all the same.
    private void verify(Machine machine, Credentials credentials, boolean accepted, String failure)
            throws InterruptedException {
        if (closed.contains(machine)) {
            out.warnOnce(
                    "the new certificates of "
                            + machine.name()
                            + " are installed but not tested: its API does not respond");
            return;
        }
        if (!Deadline.in(RELOAD_TIMEOUT)
                .await(POLL_INTERVAL, () -> accepts(machine, credentials) == accepted)) {
            throw needsCertificate(machine, failure);
        }
    }

    private boolean accepts(Machine machine, Credentials credentials) {
        try (ClusterClient client = apis.probe(machine, credentials)) {
            client.ping();
            return true;
        } catch (BeltException.MissingCredentials | BeltException.Unreachable _) {
            return false;
        }
    }

    private static BeltException needsCertificate(Machine machine, String why) {
        return RotationChecks.blocked(machine.name() + " " + why)
                .withRemedy("belt cert renew " + machine.name());
    }

    /// Empty if the file does not exist.
    private static String read(SshSession session, String file) throws InterruptedException {
        return session.require(
                        "read " + file,
                        RemoteCommand.of(List.of("sh", "-c", "[ ! -e \"$0\" ] || cat \"$0\"", file))
                                .root())
                .stdout();
    }

    private static void write(SshSession session, String file, String content)
            throws InterruptedException {
        session.require(
                "write " + file,
                RemoteCommand.of(WRITE.with("file", file).with("content", content).text()).root());
    }
}

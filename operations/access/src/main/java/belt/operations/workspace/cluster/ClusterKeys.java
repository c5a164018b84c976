package belt.operations.workspace.cluster;

import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Secret;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateProblem;
import belt.pki.Operator;
import belt.pki.OperatorCa;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import belt.provision.ssh.key.SshKeyPair;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The keys that belt keeps for a cluster: the SSH key, the operator CA, the operator's certificate. Each is made when
/// it is first needed.
public final class ClusterKeys {
    private final ClusterState cluster;
    private final InstantSource clock;

    private final LentKeys lent;

    /// Those in the folder alone.
    public ClusterKeys(ClusterState cluster, InstantSource clock) {
        this(cluster, clock, new LentKeys());
    }

    private ClusterKeys(ClusterState cluster, InstantSource clock, LentKeys lent) {
        this.cluster = cluster;
        this.clock = clock;
        this.lent = lent;
    }

    /// The keys in the folder; for a personal folder, those that the cluster lends.
    public static ClusterKeys of(ClusterState cluster, InstantSource clock, LentKeys lent) {
        return new ClusterKeys(cluster, clock, lent);
    }

    /// A personal SSH key must not become a new machine's only one: nobody else could log in.
    private Secret borrowed(String file) {
        return lent.find(file).orElseThrow(this::notLent);
    }

    private BeltException notLent() {
        var problem =
                new BeltException.InvalidInput(
                        OperateProblem.NO_CA,
                        "the operator CA of " + cluster.name() + " is not in " + cluster.folder());
        Optional<String> denial = FolderRole.findDenial(cluster, "use the cluster's keys");
        if (denial.isPresent()) {
            return problem.withDetail(denial.get());
        }
        return cluster.read("shared").isPresent()
                ? problem.withDetail("admins fetch it from a manager, but no manager provided it")
                : problem;
    }

    /// @throws BeltException.MissingCredentials if a rotation in another folder has replaced the key in this file
    public void requireNotRetired(String file) {
        RetiredKeys retired = RetiredKeys.of(cluster);
        if (!retired.digests().isEmpty()
                && cluster.read(file).filter(retired::contains).isPresent()) {
            throw new BeltException.MissingCredentials(
                    OperateProblem.RETIRED_KEY,
                    cluster.folder().resolve(file)
                            + " was replaced by a key rotation in another cluster directory");
        }
    }

    /// The certificates of the operator CA and, during a rotation, of its predecessor.
    public List<String> trustedRoots(OperatorCa ca) {
        StagedKeys staged = StagedKeys.operatorCa(cluster);
        return roots(ca, staged.findMissed().isPresent() ? List.of() : staged.previous());
    }

    /// Whether a node with this `ca.pem` belongs to the cluster. It may have missed rotations.
    public boolean isTrustedBy(String bundle, OperatorCa ca) {
        return roots(ca, StagedKeys.operatorCa(cluster).retained()).stream()
                .map(String::strip)
                .anyMatch(bundle::contains);
    }

    private static List<String> roots(OperatorCa ca, List<StagedKeys.Pair> others) {
        return Stream.concat(
                        Stream.of(ca.rootPem()), others.stream().map(StagedKeys.Pair::publicText))
                .distinct()
                .toList();
    }

    /// The key of the operator CA; empty if there is none yet.
    public Optional<Secret> findCaKey() {
        return cluster.isPersonal()
                ? lent.find(LentKeys.CA_KEY)
                : cluster.read(LentKeys.CA_KEY).map(Secret::of);
    }

    /// The public line of the cluster's SSH key. Where there is none yet and nothing may be written, that of a
    /// temporary one: enough for a plan.
    public String sshPublicKey() {
        if (cluster.isPersonal()) {
            return borrowed(LentKeys.SSH_PUBLIC_KEY).reveal().strip();
        }
        requireNotRetired(LentKeys.SSH_KEY);
        Path file = cluster.sshKey();
        try {
            if (!Files.exists(file)) {
                SshKeyPair made = SshKeyPair.generate("belt-" + cluster.name());
                if (!cluster.access().writes()) {
                    return made.publicLine();
                }
                made.write(file);
            }
            return Files.readString(file.resolveSibling(file.getFileName() + ".pub")).strip();
        } catch (IOException e) {
            throw unusable(file, e);
        }
    }

    /// The cluster's private SSH key, made if there is none yet.
    public Secret sshPrivateKey() {
        if (cluster.isPersonal()) {
            return borrowed(LentKeys.SSH_KEY);
        }
        sshPublicKey();
        try {
            return Secret.of(Files.readString(cluster.sshKey()));
        } catch (IOException e) {
            throw unusable(cluster.sshKey(), e);
        }
    }

    /// Takes the cluster's SSH key from a file, with its public line from the file beside it. One that is here already stays.
    ///
    /// @throws BeltException.Conflict if another one is here
    public void takeSshKey(Path from) {
        Path own = cluster.sshKey();
        Path publicFrom = from.resolveSibling(from.getFileName() + ".pub");
        try {
            byte[] key = Files.readAllBytes(from);
            byte[] line = Files.readAllBytes(publicFrom);
            if (Files.exists(own) && !Arrays.equals(Files.readAllBytes(own), key)) {
                throw new BeltException.Conflict(
                        OperateProblem.OTHER_KEY,
                        own + " already exists and contains a different key");
            }
            cluster.writeSecret(own, key);
            cluster.write(own.getFileName() + ".pub", new String(line, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    OperateProblem.NO_KEY,
                    "cannot import the SSH key "
                            + from
                            + ": "
                            + (e instanceof NoSuchFileException
                                    ? e.getMessage() + " does not exist"
                                    : e.getMessage()),
                    e);
        }
    }

    /// The cluster's operator CA. If there is none yet, a plan gets a temporary one.
    ///
    /// @throws BeltException.InvalidInput if this is a personal folder, and no manager lends it the CA
    public OperatorCa operatorCa() {
        if (cluster.isPersonal()) {
            return OperatorCa.of(borrowed(LentKeys.CA).reveal(), borrowed(LentKeys.CA_KEY), clock);
        }
        requireNotRetired(LentKeys.CA_KEY);
        Path root = cluster.pki().resolve("ca.pem");
        Path key = cluster.pki().resolve("ca-key.pem");
        try {
            if (!Files.exists(key)) {
                OperatorCa made = OperatorCa.create(clock);
                if (!cluster.access().writes()) {
                    return made;
                }
                write(root, made.rootPem());
                write(key, made.keyPem().reveal()); // last: with it the CA counts as made
            }
            return OperatorCa.of(Files.readString(root), Secret.of(Files.readString(key)), clock);
        } catch (IOException e) {
            throw unusable(key, e);
        }
    }

    /// Makes sure that `certs/` holds a client certificate with more than half of its life left.
    ///
    /// A personal one stays: the cluster would not know its successor, and could not revoke it by name.
    ///
    /// @param user the name in it
    public void ensureClientCertificate(String user) {
        if (cluster.isPersonal()) {
            return;
        }
        Path folder = cluster.certificates();
        Path certificate = folder.resolve("cert.pem");
        try {
            if (Files.exists(certificate)
                    && fresh(Pem.certificates(Files.readString(certificate)).getFirst())) {
                return;
            }
            issue(user).forEach((file, text) -> write(folder.resolve(file), text));
        } catch (IOException e) {
            throw unusable(certificate, e);
        }
    }

    /// A client certificate from the cluster's CA with its key, by file name; the certificate is the last.
    private Map<String, String> issue(String user) {
        return issue(new Operator(user, OperatorRole.ADMIN), OperatorCa.CLIENT_VALIDITY);
    }

    private Map<String, String> issue(Operator operator, Duration validity) {
        OperatorCa ca = operatorCa();
        var pair = OperatorCa.newKeyPair();
        var issued = ca.client(pair.getPublic(), operator, validity);
        var files = new LinkedHashMap<String, String>();
        files.put("ca.pem", String.join("", trustedRoots(ca)));
        files.put("key.pem", Pem.of(pair.getPrivate()).reveal());
        files.put("cert.pem", issued.pem());
        return files;
    }

    /// Reads a client certificate that is made for this process alone: for an invocation that may write nothing, when the
    /// stored one is missing or old.
    ///
    /// @param read receives a folder that is deleted afterwards
    public <T> T withPassingCertificate(String user, Function<Path, T> read) {
        var files = new ArrayList<Path>();
        try {
            Path folder = Files.createTempDirectory("belt-certificate-"); // mode 0700
            files.add(folder);
            try {
                for (Map.Entry<String, String> file : issue(user).entrySet()) {
                    files.addFirst(
                            Files.writeString(folder.resolve(file.getKey()), file.getValue()));
                }
                return read.apply(folder);
            } finally {
                for (Path file : files) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    StateProblem.FILES,
                    "cannot create a certificate for this command: " + e.getMessage(),
                    e);
        }
    }

    /// Makes a new client certificate in place of the present one, from the same CA.
    public void renewClientCertificate(String user) {
        cluster.access().require("replace the client certificate");
        operatorCa(); // without the CA the present certificate could not be replaced, and must stay
        try {
            Files.deleteIfExists(cluster.certificates().resolve("cert.pem"));
        } catch (IOException e) {
            throw unusable(cluster.certificates().resolve("cert.pem"), e);
        }
        ensureClientCertificate(user);
    }

    /// Whether less than half of a certificate's life has passed.
    public boolean fresh(X509Certificate certificate) {
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        Instant now = clock.instant();
        return now.isAfter(from) && now.isBefore(halfway(from, until));
    }

    private void write(Path file, String text) {
        cluster.writeSecret(file, text.getBytes(StandardCharsets.US_ASCII));
    }

    private static BeltException unusable(Path file, IOException e) {
        return new BeltException.OperationFailed(
                CoreProblem.STATE_DAMAGED,
                "cannot read or create key file " + file + ": " + e.getMessage(),
                e);
    }

    /// Without `Duration.dividedBy`: its first BigDecimal takes as long as the start of Java.
    public static Instant halfway(Instant from, Instant until) {
        return from.plusMillis(Duration.between(from, until).toMillis() / 2);
    }
}

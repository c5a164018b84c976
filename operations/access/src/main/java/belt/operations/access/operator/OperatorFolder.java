package belt.operations.access.operator;

import belt.core.Secret;
import belt.operations.access.mirror.MirroredFolder;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.cluster.LentKeys;
import belt.operations.workspace.cluster.TranslatedServers;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.PipelineCredential;
import belt.operations.workspace.state.Workspace;
import belt.provision.ssh.key.SshKeyPair;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What another operator gets: a folder in which `belt` and docker clients work with the cluster. It holds a `.belt` with
/// the cluster's machines and the operator's own keys, but not the cluster's SSH key or the CA.
public final class OperatorFolder {

    private final ClusterState cluster;
    private final Supplier<MirroredFolder> mirrored;
    private final InstantSource clock;
    private final String operator;

    /// @param operator the operator's name
    public OperatorFolder(
            ClusterState cluster,
            Supplier<MirroredFolder> mirrored,
            InstantSource clock,
            String operator) {
        this.cluster = cluster;
        this.mirrored = mirrored;
        this.clock = clock;
        this.operator = operator;
    }

    /// Writes it anew.
    ///
    /// @param certificates the content of `ca.pem`, `key.pem` and `cert.pem`
    void write(Map<String, byte[]> certificates) {
        Workspace workspace = emptied();
        ClusterState copy = workspace.create(cluster.name(), cluster.config().driver(), Map.of());
        copy.save(cluster.config());
        for (String file : List.of("machines.jsonl", ClusterSites.MARK, TranslatedServers.FILE)) {
            cluster.read(file).ifPresent(all -> copy.write(file, all));
        }
        certificates.forEach(
                (file, text) -> copy.writeSecret(copy.certificates().resolve(file), text));
        workspace.use(cluster.name());
    }

    /// The same with all that is needed to change machines.
    void writeForAdmin(Map<String, byte[]> certificates, @Nullable SshKeyPair key) {
        ClusterState copy = mirrored.get().writePersonal(emptied(), certificates, clock);
        if (key != null) {
            writeSshKey(copy, key.privateKey(), key.publicLine());
        }
    }

    static void writeSshKey(ClusterState folder, Secret key, String publicLine) {
        folder.writeSecret(folder.sshKey(), key.reveal().getBytes(StandardCharsets.US_ASCII));
        folder.write(LentKeys.SSH_PUBLIC_KEY, publicLine + "\n");
    }

    /// What {@link #writeForAdmin} writes beside the certificates, for a credential.
    PipelineCredential.Admin packForAdmin(SshKeyPair key) {
        return new PipelineCredential.Admin(
                Base64.getEncoder().encodeToString(mirrored.get().forAdmin().pack().toArray()),
                key.privateKey(),
                key.publicLine());
    }

    /// Nothing of an earlier role stays. A folder with the disks of local machines is not removed, and then refused.
    private Workspace emptied() {
        cluster.makeSecretFolder(path());
        var workspace = new Workspace(path().resolve(".belt"), cluster.access());
        workspace
                .findCurrent(Optional.of(cluster.name()))
                .filter(old -> !Files.exists(old.folder().resolve(Workspace.DEFAULT_DRIVER)))
                .ifPresent(ClusterState::remove);
        return workspace;
    }

    Path path() {
        return cluster.folder().resolve("operators").resolve(operator);
    }

    /// For `DOCKER_CERT_PATH`.
    Path certificates() {
        return path().resolve(".belt").resolve(cluster.name()).resolve("certs");
    }
}

package belt.operations.access.operator;

import belt.core.BeltException;
import belt.core.Bytes;
import belt.operations.access.mirror.MirroredFolder;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.PipelineCredential;
import belt.operations.workspace.state.StateProblem;
import belt.operations.workspace.state.Workspace;
import belt.pki.Pem;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;

/// Makes an operator's cluster directory from a credential. It contacts no manager, because an admin may need the directory to open the
/// firewall first.
public record CredentialImport(
        Workspace workspace, PipelineCredential credential, InstantSource clock) {
    /// The directory of an earlier credential, which the import replaces.
    ///
    /// @throws BeltException if the credential has expired, or the directory has something that no credential can restore
    public Optional<ClusterState> check() {
        PipelineCredential.refuse(workspace.folder(), "import a credential");
        Instant end =
                Pem.certificates(credential.certificate()).getFirst().getNotAfter().toInstant();
        if (end.isBefore(clock.instant())) {
            throw new BeltException.MissingCredentials(
                            StateProblem.CREDENTIAL, "the credential expired at " + end)
                    .withRemedy("belt operator renew NAME --print-credential");
        }
        if (workspace.lacks(credential.cluster())) {
            return Optional.empty();
        }
        ClusterState existing = workspace.require(credential.cluster());
        if (!existing.isPersonal()
                || Files.exists(existing.folder().resolve(Workspace.DEFAULT_DRIVER))) {
            throw new BeltException.Conflict(
                            StateProblem.CLUSTER_EXISTS,
                            existing.folder()
                                    + " has a cluster's own keys or disks, which the import would replace")
                    .withDetail("import the credential in another clone");
        }
        return Optional.of(existing);
    }

    /// Can be repeated after an interruption, because a directory counts only once its configuration is saved.
    public ClusterState run() {
        Optional<PipelineCredential.Admin> admin = credential.admin();
        Optional<MirroredFolder> mirrored =
                admin.map(each ->
                        MirroredFolder.unpack(
                                Bytes.of(Base64.getDecoder().decode(each.directory()))));
        check().ifPresent(ClusterState::remove);
        ClusterState cluster = workspace.prepare(credential.cluster());
        cluster.writeSecret(
                cluster.certificates().resolve("key.pem"),
                credential.key().reveal().getBytes(StandardCharsets.US_ASCII));
        if (admin.isEmpty()) {
            credential.writePublicParts(cluster);
            return cluster;
        }
        OperatorFolder.writeSshKey(cluster, admin.get().sshKey(), admin.get().sshPublicKey());
        return mirrored.orElseThrow().writePersonal(workspace, credential.certificates(), clock);
    }
}

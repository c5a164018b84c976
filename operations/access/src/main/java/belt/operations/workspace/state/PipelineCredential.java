package belt.operations.workspace.state;

import belt.core.BeltException;
import belt.core.Secret;
import belt.core.Sha256;
import belt.provider.Machine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/// An operator's folder as one line of text, for the secret variable of a pipeline or for `belt use --import`. Only the import writes
/// the key to a file.
///
/// @param machines the managers' lines of the inventory
/// @param ca the operator CA's certificate, as PEM
/// @param certificate the operator's, as PEM
/// @param key its private key, as PEM
public record PipelineCredential(
        String cluster,
        String machines,
        String ca,
        String certificate,
        Secret key,
        Optional<Admin> admin) {
    /// What an admin needs to change machines.
    ///
    /// @param directory the mirrored files without the cluster's keys, packed and in Base64
    /// @param sshKey the admin's own
    public record Admin(String directory, Secret sshKey, String sshPublicKey) {}

    /// For the roles below `admin`.
    public PipelineCredential(
            String cluster, String machines, String ca, String certificate, Secret key) {
        this(cluster, machines, ca, certificate, key, Optional.empty());
    }

    public PipelineCredential withAdmin(Admin parts) {
        return new PipelineCredential(cluster, machines, ca, certificate, key, Optional.of(parts));
    }

    public static final String VARIABLE = "BELT_CREDENTIAL";

    /// Marks a workspace that was unpacked from a credential.
    static final String MARKER = ".from-credential";

    static final String PREFIX = "belt1.";
    private static final String SEPARATOR = "\0";
    private static final int MAX_BYTES = 32 << 20;

    /// Uses only characters that GitLab can mask. The compression's checksum detects a damaged copy.
    public Secret encode() {
        var fields = new ArrayList<>(List.of(cluster, machines, ca, certificate, key.reveal()));
        admin.ifPresent(each ->
                fields.addAll(
                        List.of(each.directory(), each.sshKey().reveal(), each.sshPublicKey())));
        var bytes = new ByteArrayOutputStream();
        try (var out = new DeflaterOutputStream(bytes)) {
            out.write(String.join(SEPARATOR, fields).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new BeltException.Bug("cannot write to an array", e);
        }
        return Secret.of(
                PREFIX + Base64.getEncoder().withoutPadding().encodeToString(bytes.toByteArray()));
    }

    /// @throws BeltException.MissingCredentials if the text is not a complete credential
    public static PipelineCredential decode(String text) {
        return decode(VARIABLE, text);
    }

    /// @param source where the text comes from, for messages
    public static PipelineCredential decode(String source, String text) {
        String line = text.replaceAll("\\s", "");
        if (!line.startsWith(PREFIX)) {
            throw invalid(source, "does not begin with '" + PREFIX + "'");
        }
        try (var in =
                new InflaterInputStream(
                        new ByteArrayInputStream(
                                Base64.getDecoder().decode(line.substring(PREFIX.length()))))) {
            String[] fields =
                    new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8)
                            .split(SEPARATOR, -1);
            if (fields.length >= 5) {
                return new PipelineCredential(
                        ClusterName.check(fields[0]),
                        fields[1],
                        fields[2],
                        fields[3],
                        Secret.of(fields[4]),
                        fields.length >= 8
                                ? Optional.of(new Admin(fields[5], Secret.of(fields[6]), fields[7]))
                                : Optional.empty());
            }
        } catch (IOException | IllegalArgumentException _) {
            // The cause is left out, because it may quote the secret.
        }
        throw invalid(source, "is incomplete or damaged (" + line.length() + " characters)");
    }

    private static BeltException invalid(String source, String reason) {
        return new BeltException.MissingCredentials(StateProblem.CREDENTIAL, source + " " + reason)
                .withRemedy("belt operator renew NAME --print-credential");
    }

    /// A workspace with the public parts, which is created in the cache on first use. Parallel jobs can share it.
    public Workspace workspace(Path cache, Access access) {
        if (admin.isPresent()) {
            throw new BeltException.InvalidInput(
                            StateProblem.CREDENTIAL,
                            VARIABLE + " has an admin's credential, which needs keys on disk")
                    .withDetail("unset the variable, and import the credential from a file")
                    .withRemedy("belt use --import FILE");
        }
        Path parent =
                cache.resolve("credentials").resolve(Sha256.ofText(certificate).substring(0, 32));
        Path folder = parent.resolve(Workspace.FOLDER);
        if (!Files.isDirectory(folder)) {
            try {
                unpack(Files.createTempDirectory(Files.createDirectories(parent), "new-"), folder);
            } catch (IOException e) {
                throw StateFiles.failed("cannot create", folder, e)
                        .withDetail("set XDG_CACHE_HOME to a writable directory");
            }
        }
        return new Workspace(folder, access);
    }

    /// The content of `ca.pem`, `cert.pem` and `key.pem`.
    public Map<String, byte[]> certificates() {
        return Map.of(
                "ca.pem",
                ca.getBytes(StandardCharsets.US_ASCII),
                "cert.pem",
                certificate.getBytes(StandardCharsets.US_ASCII),
                "key.pem",
                key.reveal().getBytes(StandardCharsets.US_ASCII));
    }

    /// Completes a directory that knows only the managers.
    public void writePublicParts(ClusterState state) {
        state.write("machines.jsonl", machines);
        state.writeBelow("certs/ca.pem", ca);
        state.writeBelow("certs/cert.pem", certificate);
        Machine manager =
                state.inventory().machines().stream()
                        .findFirst()
                        .orElseThrow(
                                () -> invalid("the credential", "contains no manager address"));
        state.activate(manager.name());
        state.save(new ClusterConfig(manager.provider(), Map.of()));
    }

    private void unpack(Path staging, Path folder) throws IOException {
        var workspace = new Workspace(staging);
        ClusterState state = workspace.prepare(cluster);
        writePublicParts(state);
        workspace.use(cluster);
        Files.createFile(staging.resolve(MARKER));
        try {
            Files.move(staging, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            Files.delete(staging.resolve(MARKER));
            state.remove();
            workspace.removeIfEmpty();
            if (!Files.isDirectory(folder)) {
                throw e;
            }
        }
    }

    /// @param action such as `create a cluster`
    /// @throws BeltException.InvalidInput if the workspace was unpacked from a credential
    public static void refuse(Path workspace, String action) {
        if (Files.exists(workspace.resolve(MARKER))) {
            throw new BeltException.InvalidInput(
                            StateProblem.CREDENTIAL,
                            "cannot " + action + " while " + VARIABLE + " is set")
                    .withDetail(
                            "this needs keys on disk: unset the variable and use an operator's directory");
        }
    }
}

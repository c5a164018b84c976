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
import java.util.Base64;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/// An operator's folder as one line of text, for the secret variable of a pipeline. The key is never written to a file.
///
/// @param machines the managers' lines of the inventory
/// @param ca the operator CA's certificate, as PEM
/// @param certificate the operator's, as PEM
/// @param key its private key, as PEM
public record PipelineCredential(
        String cluster, String machines, String ca, String certificate, Secret key) {
    public static final String VARIABLE = "BELT_CREDENTIAL";

    /// Marks a workspace that was unpacked from a credential.
    static final String MARKER = ".from-credential";

    private static final String PREFIX = "belt1.";
    private static final String SEPARATOR = "\0";
    private static final int MAX_BYTES = 1 << 20;

    /// Uses only characters that GitLab can mask. The compression's checksum detects a damaged copy.
    public Secret encode() {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DeflaterOutputStream(bytes)) {
            out.write(
                    String.join(SEPARATOR, cluster, machines, ca, certificate, key.reveal())
                            .getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new BeltException.Bug("cannot write to an array", e);
        }
        return Secret.of(
                PREFIX + Base64.getEncoder().withoutPadding().encodeToString(bytes.toByteArray()));
    }

    /// @throws BeltException.MissingCredentials if the text is not a complete credential
    public static PipelineCredential decode(String text) {
        String line = text.replaceAll("\\s", "");
        if (!line.startsWith(PREFIX)) {
            throw invalid("does not begin with '" + PREFIX + "'");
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
                        Secret.of(fields[4]));
            }
        } catch (IOException | IllegalArgumentException _) {
            // The cause is left out, because it may quote the secret.
        }
        throw invalid("is incomplete or damaged (" + line.length() + " characters)");
    }

    private static BeltException invalid(String reason) {
        return new BeltException.MissingCredentials(
                        StateProblem.CREDENTIAL, VARIABLE + " " + reason)
                .withRemedy("belt operator renew NAME --print-credential");
    }

    /// A workspace with the public parts, which is created in the cache on first use. Parallel jobs can share it.
    public Workspace workspace(Path cache, Access access) {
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

    private void unpack(Path staging, Path folder) throws IOException {
        var workspace = new Workspace(staging);
        ClusterState state = workspace.prepare(cluster);
        state.write("machines.jsonl", machines);
        state.writeBelow("certs/ca.pem", ca);
        state.writeBelow("certs/cert.pem", certificate);
        Machine manager =
                state.inventory().machines().stream()
                        .findFirst()
                        .orElseThrow(() -> invalid("contains no manager address"));
        state.save(new ClusterConfig(manager.provider(), Map.of()));
        state.activate(manager.name());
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

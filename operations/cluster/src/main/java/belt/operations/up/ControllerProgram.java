package belt.operations.up;

import belt.core.BeltException;
import belt.core.Sha256;
import belt.core.shell.ShellScript;
import belt.core.tar.TarOutput;
import belt.operations.Progress;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.workspace.state.StateProblem;
import belt.provider.Machine;
import belt.provision.BundleCache;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.Upload;
import belt.provision.step.NodeBundle;
import belt.provision.system.NodePaths;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/// This belt, as managers run it for the controller of groups: its jars, with the Java and the node bundles that a manager has anyway.
final class ControllerProgram {
    private static final String FOLDER = NodePaths.STATE_DIR + "/autoscale";
    private static final String ARCHIVE = FOLDER + ".tar";
    private static final int DIGITS = 16;

    private final Path home;
    private final ClusterSsh clusterSsh;
    private final List<NodeBundle> bundles;
    private final String sha256;

    /// Reads all its files.
    ControllerProgram(Path home, ClusterSsh clusterSsh, List<NodeBundle> bundles) {
        this.home = home;
        this.clusterSsh = clusterSsh;
        this.bundles = bundles;
        this.sha256 = write(OutputStream.nullOutputStream());
    }

    String digest() {
        return sha256.substring(0, DIGITS);
    }

    /// Its launcher on a manager.
    String launcher() {
        return FOLDER + "/" + digest() + "/belt";
    }

    /// @return the archive's digest
    private String write(OutputStream out) {

        Path built = home.resolve("cli/target/dist");
        Path dist = Files.isDirectory(built) ? built : home;
        MessageDigest digest = Sha256.algorithm();
        try (Stream<Path> libraries = Files.list(dist.resolve("lib"));
                var hashed = new DigestOutputStream(out, digest)) {
            var tar = new TarOutput(hashed);
            for (Path file :
                    Stream.concat(
                                    Stream.of("belt", "belt.jar", "compiler.json")
                                            .map(dist::resolve),
                                    libraries.sorted())
                            .toList()) {
                try (InputStream content = Files.newInputStream(file)) {
                    tar.file(
                            dist.relativize(file).toString(),
                            0755,
                            Instant.EPOCH,
                            Files.size(file),
                            content);
                }
            }
            tar.link("runtime", NodePaths.CURRENT + "/runtime", Instant.EPOCH);
            for (NodeBundle bundle : bundles) {
                String name = "bundle/" + bundle.archive().getFileName();
                tar.link(name, NodePaths.SHELF + "/" + bundle.sha256(), Instant.EPOCH);
                tar.file(name + ".sha256", bundle.sha256().getBytes(StandardCharsets.US_ASCII));
            }
            tar.finish();
        } catch (IOException e) {
            throw unreadable(e);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static BeltException unreadable(IOException e) {
        return new BeltException.OperationFailed(
                StateProblem.FILES,
                "cannot package the controller for the managers: " + e.getMessage(),
                e);
    }

    void install(List<Machine> managers, Progress progress) throws InterruptedException {
        try {
            Path archive = Files.createTempFile("belt-autoscale-", ".tar");
            try {
                write(new BufferedOutputStream(Files.newOutputStream(archive)));
                SshClient ssh = clusterSsh.client(managers);
                for (Machine manager : managers) {
                    progress.note("copying the controller to " + manager.name());
                    try (SshSession session = ssh.connect(ClusterSsh.target(manager))) {
                        session.requireRoot();
                        for (NodeBundle bundle : bundles) {
                            BundleCache.put(session, bundle);
                        }
                        session.upload(Upload.of(archive, sha256, ARCHIVE).mode(0600));
                        session.require(
                                "unpack the controller", RemoteCommand.of(unpacking()).root());
                    }
                }
            } finally {
                Files.deleteIfExists(archive);
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /// The program before the present one stays: it runs until its service is updated.
    private String unpacking() {
        return ShellScript.load(ControllerProgram.class, "unpack-controller.sh")
                .with("folder", FOLDER)
                .with("digest", digest())
                .with("archive", ARCHIVE)
                .text();
    }
}

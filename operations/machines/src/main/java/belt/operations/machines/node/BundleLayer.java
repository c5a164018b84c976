package belt.operations.machines.node;

import belt.operations.workspace.cluster.MachineLabels;
import belt.provider.ImageLayer;
import belt.provision.step.NodeBundle;
import belt.provision.system.NodePaths;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// An installed node bundle as an image layer. Provisioning finds the bundle on the machine and does not upload it.
public record BundleLayer(NodeBundle bundle) implements ImageLayer {
    /// Bare machines get no layer. Neither do machines with user data, because a join script installs its own bundle.
    public static ImageLayer.Source source(NodeBundles bundles) {
        return spec ->
                spec.labels().containsKey(MachineLabels.BARE) || !spec.userData().isEmpty()
                        ? Optional.empty()
                        : bundles.findForThisHost().map(BundleLayer::new);
    }

    @Override
    public String digest() {
        return bundle.version() + "-" + bundle.sha256();
    }

    @Override
    public void writeTo(Path root) throws IOException, InterruptedException {
        Path directory = root;
        for (Path name : Path.of(NodePaths.BUNDLES, bundle.version())) {
            directory = Files.createDirectory(directory.resolve(name));
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        extract(directory);
        Files.writeString(directory.resolve(".sha256"), bundle.sha256() + "\n");
    }

    /// The JDK decompresses faster than the gzip program.
    private void extract(Path directory) throws IOException, InterruptedException {
        Process tar =
                new ProcessBuilder(
                                "tar",
                                "-xf",
                                "-",
                                "--no-same-owner",
                                "--ignore-zeros",
                                "--blocking-factor=128")
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        try {
            var output = new FutureTask<>(() -> tar.getInputStream().readAllBytes());
            Thread.ofPlatform().daemon().start(output);
            try (InputStream in = bundle.openTar();
                    OutputStream out = tar.getOutputStream()) {
                byte[] buffer = new byte[1 << 16];
                for (int count; (count = in.readNBytes(buffer, 0, buffer.length)) > 0; ) {
                    out.write(buffer, 0, count);
                }
            }
            if (tar.waitFor() != 0) {
                throw new IOException(
                        new String(output.get(), StandardCharsets.UTF_8)
                                .lines()
                                .findFirst()
                                .orElse("tar failed"));
            }
        } catch (ExecutionException e) {
            throw new IOException("tar failed", e);
        } finally {
            tar.destroyForcibly();
        }
    }
}

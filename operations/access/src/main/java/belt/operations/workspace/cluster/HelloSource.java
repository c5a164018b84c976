package belt.operations.workspace.cluster;

import belt.core.BeltException;
import belt.provider.Machine;
import belt.provision.image.HelloImage;
import belt.provision.image.ImageArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The image `hello`, which belt makes itself from this host's static busybox. Local machines always have it, others where a
/// file of `belt up` runs it.
public final class HelloSource {
    /// The Debian package that it is made from.
    public static final String PACKAGE = "busybox-static";

    /// Where the package cannot be installed, the local provider has it in one of its caches.
    private static final List<Path> BUSYBOX =
            Stream.of(
                            "/",
                            "/var/cache/belt-local/busybox-static/packages/busybox-static",
                            "/var/cache/belt-local/debian-13")
                    .flatMap(root ->
                            Stream.of(
                                    Path.of(root, "bin/busybox"), Path.of(root, "usr/bin/busybox")))
                    .toList();

    private HelloSource() {}

    /// Whether this is the image, with or without its tag.
    public static boolean makes(String image) {
        return image.equals("hello") || image.equals(HelloImage.REFERENCE);
    }

    /// Whether a machine can have it.
    public static boolean isFor(Machine machine) {
        return !MachineLabels.NO_ENGINE.equals(machine.labels().get(MachineLabels.ENGINE));
    }

    private static Optional<Path> busybox() {
        return BUSYBOX.stream()
                .filter(Files::isExecutable)
                .filter(HelloImage::canBeMadeFrom)
                .findFirst();
    }

    /// Makes it in a cluster's folder.
    ///
    /// @return empty where there is no static busybox
    public static Optional<ImageArchive> write(Path cluster) {
        Optional<Path> busybox = busybox();
        if (busybox.isEmpty()) {
            return Optional.empty();
        }
        Path folder = cluster.resolve("images");
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    OperateProblem.CANNOT_RUN_HERE,
                    "cannot create directory " + folder + ": " + e.getMessage(),
                    e);
        }
        return Optional.of(HelloImage.write(busybox.get(), folder.resolve("hello.tar")));
    }
}

package belt.agent.image;

import belt.core.ByteSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Keeps copies of registry images from filling a disk that volumes and the Raft log may also use.
///
/// @param folder the image store's
record CopyRoom(Path folder, Blobs blobs) implements ImageFetcher.ManifestCheck {
    /// The share of the disk from which on no copy is stored for other nodes.
    private static final double FULL = 0.90;

    /// An estimate, relative to the compressed size: both exporting and loading write unpacked layers beside the compressed ones.
    private static final double PEAK = 4;

    static final class Lacking extends IOException {
        private static final long serialVersionUID = 1;

        Lacking(String message) {
            super(message);
        }
    }

    /// Checks that the node can store copies for other nodes at all.
    void requireSpare() throws IOException {
        double used = ImageCollector.fullness(Files.createDirectories(folder));
        if (used >= FULL) {
            throw new Lacking("the disk of " + folder + " is " + Math.round(100 * used) + "% full");
        }
    }

    @Override
    public void require(String manifest) throws IOException {
        long size = RegistryManifests.forThisNode(blobs).size(manifest);
        if (ImageCollector.fullness(folder, PEAK * size) >= ImageCollector.CRITICAL) {
            throw new Lacking(
                    "the disk of "
                            + folder
                            + " has too little space for a copy of "
                            + new ByteSize(size));
        }
    }
}

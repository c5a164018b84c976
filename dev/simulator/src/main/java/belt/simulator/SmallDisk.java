package belt.simulator;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// A file system in memory that can be filled. Needs root.
public record SmallDisk(Path folder) {
    private static final int FILL_STEP = 1 << 16;

    public static SmallDisk mount(Path folder, int megabytes)
            throws IOException, InterruptedException, SimulationFailed {
        Programs.run(
                "mount",
                "-t",
                "tmpfs",
                "-o",
                "size=" + megabytes + "m",
                "tmpfs",
                Files.createDirectories(folder).toString());
        return new SmallDisk(folder);
    }

    /// Leaves no byte free.
    public void fill() {
        try (var filler = Files.newOutputStream(filler())) {
            for (int size = FILL_STEP; size > 0; size /= 16) {
                fill(filler, new byte[size]);
            }
        } catch (IOException _) {
            // full
        }
    }

    private static void fill(OutputStream filler, byte[] zeros) {
        try {
            while (true) {
                filler.write(zeros);
            }
        } catch (IOException _) {
            // so many do not fit any more
        }
    }

    public void free() throws IOException {
        Files.deleteIfExists(filler());
    }

    private Path filler() {
        return folder.resolve("filler");
    }

    public void unmount() throws IOException, InterruptedException, SimulationFailed {
        Programs.run("umount", folder.toString());
    }
}

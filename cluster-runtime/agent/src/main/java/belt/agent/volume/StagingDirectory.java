package belt.agent.volume;

import belt.core.RandomId;
import belt.linux.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The directory next to a path of the node in which a restore prepares its new content.
record StagingDirectory(Path path) {
    /// Takes no longer than a rename. {@link #emptyTrash} frees the space.
    void moveToTrash() throws IOException {
        CopyStore.rename(path, Files.createDirectories(trash()).resolve(RandomId.next()));
    }

    void emptyTrash() throws InterruptedException {
        Command.of("rm", "-rf", trash().toString()).within(VolumeStorage.DISK_TIMEOUT).output();
    }

    /// No name of a volume contains a tilde.
    private Path trash() {
        return Path.of(path + "~removed");
    }
}

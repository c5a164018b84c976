package belt.operations.workspace.file;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.LimitedInput;
import belt.core.TextFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Reads a file that the operator wrote: `belt.yaml`, a compose file, a `.env`.
public final class OperatorFile {
    private OperatorFile() {}

    /// @throws BeltException.InvalidInput if it cannot be read
    public static String text(Path file) {
        try {
            return TextFile.read(file, LimitedInput.DEFINITION_BYTES);
        } catch (NoSuchFileException e) {
            throw new BeltException.InvalidInput(
                    FileProblem.UNREADABLE, "file " + file + " does not exist", e);
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    FileProblem.UNREADABLE,
                    "file " + file + " cannot be read: " + FileFailure.reason(e),
                    e);
        }
    }
}

package belt.agent.backup;

import belt.core.BeltException;
import java.io.IOException;

/// Ends a backup job. The message becomes the error of its task.
final class BackupFailure extends IOException {
    private static final long serialVersionUID = 1;

    BackupFailure(String message) {
        super(message);
    }

    static String describe(Exception e) {
        return e instanceof BackupFailure || e instanceof BeltException
                ? String.valueOf(e.getMessage())
                : e.toString();
    }
}

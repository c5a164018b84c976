package belt.operations.access.transfer;

import java.util.Arrays;
import java.util.Optional;

/// Why a disk takes no file, and the command that shows more about it.
enum DiskTrouble {
    FULL("No space left on device", "df -h"),
    READ_ONLY("Read-only file system", "dmesg");

    private final String reason;
    private final String command;

    DiskTrouble(String reason, String command) {
        this.reason = reason;
        this.command = command;
    }

    /// @param message ends with the kernel's reason, as in the C locale
    static Optional<DiskTrouble> of(String message) {
        return Arrays.stream(values()).filter(each -> message.endsWith(each.reason)).findFirst();
    }

    String command() {
        return command;
    }
}

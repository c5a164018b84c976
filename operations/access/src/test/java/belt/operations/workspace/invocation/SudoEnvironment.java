package belt.operations.workspace.invocation;

import belt.operations.SilentEnvironment;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/// The environment of a command that the user `nobody` has started with sudo.
public final class SudoEnvironment {
    private static final Map<String, String> ROOT =
            Map.of(
                    "SUDO_UID",
                    "65534",
                    "SUDO_GID",
                    "65534",
                    "HOME",
                    "/root",
                    "PATH",
                    "/usr/bin:/bin");

    private SudoEnvironment() {}

    /// @param user the variables before sudo
    public static Environment of(Path directory, Map<String, String> user) {
        var sudo = new Sudo(ROOT, Optional.of(new SudoCaller(user, true)), _ -> {});
        return new Environment(
                sudo.restored(),
                directory,
                directory,
                InstantSource.system(),
                InputStream.nullInputStream(),
                SilentEnvironment.NO_TERMINAL,
                Optional.of(sudo));
    }
}

package belt.cli.command;

import belt.core.FileFailure;
import belt.operations.applications.image.KeyExposure;
import java.io.IOException;
import java.util.List;

/// Warns if an ordinary `docker build` would include the cluster's keys.
public final class KeyExposureGuard {
    private KeyExposureGuard() {}

    /// Call this before build contexts are read, because the ignore file is part of them. For the same reason `--yes` does not accept the
    /// fix: an unattended deployment would rebuild and restart the application.
    public static void offerFix(Call call) {
        for (KeyExposure exposure : list(call)) {
            warn(call, exposure);
            if (call.io().terminals().interactive()
                    && !call.prompt().yes()
                    && call.prompt()
                            .ask(
                                    "Add "
                                            + exposure.pattern()
                                            + " to "
                                            + exposure.ignoreFile()
                                            + "?")) {
                try {
                    call.io().environment().expectFile(exposure.ignoreFile());
                    exposure.fix();
                } catch (IOException e) {
                    call.out()
                            .warn(
                                    "cannot write "
                                            + exposure.ignoreFile()
                                            + ": "
                                            + FileFailure.reason(e));
                }
            }
        }
    }

    /// Prints the fix without asking, for commands whose input may belong to another program.
    public static void warn(Call call) {
        list(call).forEach(exposure -> warn(call, exposure));
    }

    private static void warn(Call call, KeyExposure exposure) {
        call.out()
                .warnOnce(
                        "docker build in "
                                + exposure.context()
                                + " can copy the cluster's keys into an image; to exclude them, run: "
                                + exposure.command());
    }

    private static List<KeyExposure> list(Call call) {
        return call.access().writes() && call.io().environment().findCredential().isEmpty()
                ? KeyExposure.list(call.workspace().folder())
                : List.of();
    }
}

package belt.provider.local;

import belt.core.BeltException;
import belt.linux.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// What a base is copied from.
///
/// @param system the root folder of the system whose packages are copied: this host's, or an image's
/// @param engine the cache of an engine that replaces the system's; null to keep the system's
record BaseSource(Path system, @Nullable Path engine) {
    boolean exists() {
        return DebianPackages.areIn(system) && (engine == null || Files.isDirectory(engine));
    }

    /// The package versions of the replacement engine; empty if there is none.
    String engineVersions() {
        try {
            return engine == null ? "" : Files.readString(engine.resolve("versions"));
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    LocalProblem.BASE_FAILED, "the engine in " + engine + " cannot be read", e);
        }
    }

    void copyEngineTo(Path base) throws InterruptedException {
        if (engine != null) {
            Command.of(
                            "cp",
                            "-aT",
                            "--remove-destination",
                            engine.resolve("root").toString(),
                            base.toString())
                    .output();
        }
    }
}

package belt.agent.upgrade;

import belt.model.NodeBuild;
import belt.model.upgrade.Bundle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/// The versions of beltd on a machine, as one run of beltd sees them.
public interface Installation {

    /// Downloads a bundle's archive, and verifies it.
    @FunctionalInterface
    interface Archive {
        Path fetch() throws IOException, InterruptedException;
    }

    /// The running build, and how the last trial has gone.
    NodeBuild read();

    /// Puts a bundle beside the running one, unless it is there.
    void stage(Bundle bundle, Archive archive) throws IOException, InterruptedException;

    /// Ends beltd, and has the staged bundle started in its place. The machine returns to the present one unless the new daemon calls
    /// {@link #confirm} in time.
    void beginTrial(String upgrade, Bundle bundle, Duration timeout)
            throws IOException, InterruptedException;

    /// Keeps the running build, which is on trial.
    void confirm() throws IOException;

    /// Ends beltd, which is on trial, and has the previous build started.
    void revert() throws IOException;
}

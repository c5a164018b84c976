package belt.daemon.config;

import java.nio.file.Path;
import java.util.Optional;

/// The version of this build.
public final class BuildVersion {
    private BuildVersion() {}

    /// The directory of the bundle, if its start script has started this process.
    public static Optional<Path> findHome() {
        return Optional.ofNullable(System.getProperty("belt.home")).map(Path::of);
    }

    /// `1.2.0+d35f5234`: the version from the jar's manifest, or `dev` when it runs from class files, and the commit if the
    /// start script knows it.
    public static String text() {
        String version = BuildVersion.class.getPackage().getImplementationVersion();
        String commit = System.getProperty("belt.commit", "");
        return (version == null ? "dev" : version) + (commit.isEmpty() ? "" : "+" + commit);
    }
}

package belt.core.shell;

/// Unpacks a node bundle so that its directory is whole or absent, also after a power loss.
public final class UnpackScript {

    private UnpackScript() {}

    /// @param bundles the directory of all versions
    /// @param version the name of the new directory there
    /// @param archive is deleted
    /// @param runtime the Java runtime to use instead of the bundle's; empty for none
    public static String of(
            String bundles, String version, String archive, String runtime, String sha256) {
        return beside("", bundles, version, archive, runtime, sha256);
    }

    /// The same for a daemon that upgrades itself: keeps the archive, and removes all bundles but its own. Fails unless that is the current one.
    ///
    /// @param running the name of its directory
    public static String beside(
            String running,
            String bundles,
            String version,
            String archive,
            String runtime,
            String sha256) {
        return ShellScript.load(UnpackScript.class, "unpack-bundle.sh")
                .with("bundles", bundles)
                .with("version", version)
                .with("archive", archive)
                .with("runtime", runtime)
                .with("sha256", sha256)
                .with("running", running)
                .text();
    }
}

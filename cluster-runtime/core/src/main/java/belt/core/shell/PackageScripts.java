package belt.core.shell;

import java.util.List;

/// Package installation on a machine, for every supported package manager. The scripts run as root and wait for package locks.
public final class PackageScripts {
    private PackageScripts() {}

    /// Sets `$manager` to the program of the machine's package manager, or to an empty string.
    public static ShellScript detectManager() {
        return load("detect-package-manager.sh");
    }

    /// Exports the machine's HTTP proxy settings, which neither sudo nor systemd passes on reliably.
    public static ShellScript exportProxy() {
        return load("export-proxy.sh").call("export_proxy", List.of());
    }

    /// Defines the functions that install packages with `$manager`.
    public static ShellScript functions() {
        return load("packages.sh");
    }

    /// Defines `ensure_program NAME`, which installs the package of that name unless the program exists.
    public static ShellScript programInstaller() {
        return detectManager()
                .then(functions())
                .then(load("export-proxy.sh"))
                .then(load("ensure-program.sh"));
    }

    /// Installs the package of this name unless the program exists. The exit status is 0 if it exists afterwards.
    public static ShellScript ensureProgram(String name) {
        return programInstaller().call("ensure_program", List.of(name));
    }

    private static ShellScript load(String file) {
        return ShellScript.load(PackageScripts.class, file);
    }
}

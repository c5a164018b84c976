package belt.provision.system;

import belt.core.ShellWords;
import belt.core.shell.PackageScripts;
import belt.core.shell.ShellScript;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A package manager with its command lines, for `/bin/sh` as root. Each waits while another process has the manager's
/// lock.
public enum PackageManager {
    APT("apt-get"),
    DNF("dnf"),
    YUM("yum"),
    ZYPPER("zypper"),
    APK("apk"),
    PACMAN("pacman");

    private final String program;

    PackageManager(String program) {
        this.program = program;
    }

    /// The program's name, as facts and steps have it.
    public String program() {
        return program;
    }

    /// @param program as {@link #program}
    public static Optional<PackageManager> find(String program) {
        return Arrays.stream(values()).filter(each -> each.program.equals(program)).findFirst();
    }

    /// The packages with the programs for the cluster's networks: `ip` and `nft`.
    public List<String> networkTools() {
        return switch (this) {
            case DNF, YUM -> List.of("iproute", "nftables");
            case APT, ZYPPER, APK, PACMAN -> List.of("iproute2", "nftables");
        };
    }

    /// The package with the program dnsmasq. Debian's package `dnsmasq` would also start a service.
    public String dnsmasq() {
        return this == APT ? "dnsmasq-base" : "dnsmasq";
    }

    /// Whether packages come with those that they only recommend. Managers without such an option decide by their
    /// configuration.
    public enum Recommended {
        NONE("no"),
        ALL("yes"),
        AS_CONFIGURED("default");

        private final String word;

        Recommended(String word) {
            this.word = word;
        }
    }

    /// What a removed package takes with it.
    public enum Also {
        /// its configuration files
        CONFIGURATION,
        /// packages that only it needed
        UNNEEDED
    }

    /// Installs those of the packages that are missing; an installed one is never upgraded. Fails if that would remove a package.
    public String install(List<String> packages) {
        return functions()
                .with("manager", program)
                .call(
                        "install_missing",
                        Stream.concat(Stream.of(Recommended.NONE.word), packages.stream()).toList())
                .text();
    }

    /// Installs missing packages for a playbook, which may remove conflicting ones, as in Ansible. Where the manager knows versions, a
    /// name may have one behind `=`; another version is then replaced.
    public String install(List<String> packages, Recommended recommended, List<String> options) {
        return call("install_missing", recommended.word, options, packages);
    }

    /// Installs packages, and upgrades those that are installed to their newest version.
    public String newest(List<String> packages, Recommended recommended, List<String> options) {
        return call("install_newest", recommended.word, options, packages);
    }

    /// Upgrades all installed packages.
    ///
    /// @param mayRemove whether apt may remove packages that are in the way; others always may
    public String upgrade(boolean mayRemove, List<String> options) {
        return call("upgrade_packages", mayRemove ? "full" : "safe", options, List.of());
    }

    /// Removes packages that were installed for others only, and that nothing needs any more.
    public String removeUnneeded() {
        return call("remove_unneeded", List.of());
    }

    /// Reads the package lists anew.
    public String refresh() {
        return call("refresh_lists", List.of());
    }

    /// Removes packages. Their configuration files stay.
    public String remove(List<String> packages) {
        return remove(packages, Set.of());
    }

    /// Removes packages and what goes with them, as far as the manager knows the difference.
    public String remove(List<String> packages, Set<Also> also) {
        boolean unneeded = also.contains(Also.UNNEEDED);
        boolean configuration = also.contains(Also.CONFIGURATION);
        String verb =
                switch (this) {
                    case APT, ZYPPER -> "remove";
                    case DNF, YUM -> unneeded ? "autoremove" : "remove";
                    case APK -> "del";
                    case PACMAN -> "-R" + (configuration ? "n" : "") + (unneeded ? "s" : "");
                };
        var options = new ArrayList<String>();
        if (configuration && (this == APT || this == APK)) {
            options.add("--purge");
        }
        if (unneeded && (this == APT || this == ZYPPER)) {
            options.add(this == APT ? "--auto-remove" : "--clean-deps");
        }
        return call("run_manager", verb, options, packages);
    }

    /// Lets apt keep packages that were installed for others.
    public String keep(List<String> packages) {
        return this == APT ? "apt-mark manual " + ShellWords.join(packages) : ":";
    }

    /// Prints all installed packages with their versions; the same system prints the same.
    public String list() {
        return switch (this) {
            case APT -> "dpkg-query -W -f='${Package}:${Architecture} ${Version} ${Status}\\n'";
            case DNF, YUM, ZYPPER -> "rpm -qa | sort";
            case APK -> "apk info -v | sort";
            case PACMAN -> "pacman -Q";
        };
    }

    /// Prints the installed ones of the packages, a line with a comma, and those that apt installed only as dependencies. Prints nothing if
    /// the machine does not have this manager.
    public String query(List<String> packages) {
        return call("query_packages", packages);
    }

    /// Defines all shell functions for packages. `$manager` must be set.
    public static ShellScript functions() {
        return PackageScripts.functions()
                .then(ShellScript.load(PackageManager.class, "manage-packages.sh"));
    }

    private String call(
            String function, String first, List<String> options, List<String> packages) {
        return call(
                function,
                Stream.of(List.of(first), options, packages).flatMap(List::stream).toList());
    }

    private String call(String function, List<String> arguments) {
        return functions()
                .with("manager", program)
                .with("removable", "*")
                .call(function, arguments)
                .text();
    }
}

package belt.provision.system;

import static belt.core.ShellWords.quote;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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

    /// Prints the program of the machine's package manager, or nothing. On SUSE others can be installed, too.
    public static String search() {
        String programs =
                Arrays.stream(values())
                        .map(PackageManager::program)
                        .collect(Collectors.joining(" "));
        return "o='"
                + programs
                + "'\ngrep -qs '^ID.*suse\\|^ID.*sles' /etc/os-release && o=zypper\n"
                + "for c in $o; do command -v $c >/dev/null && { echo $c; break; }; done\n";
    }

    /// The packages with the programs for the cluster's networks: `ip` and `nft`.
    public List<String> networkTools() {
        return switch (this) {
            case DNF, YUM -> List.of("iproute", "nftables");
            case APT, ZYPPER, APK, PACMAN -> List.of("iproute2", "nftables");
        };
    }

    /// Whether packages come with those that they only recommend. Managers without such an option decide by their
    /// configuration.
    public enum Recommended {
        NONE("--no-install-recommends", "--no-recommends"),
        ALL("--install-recommends", "--recommends"),
        AS_CONFIGURED("", "");

        private final String apt;
        private final String zypper;

        Recommended(String apt, String zypper) {
            this.apt = apt;
            this.zypper = zypper;
        }
    }

    /// What a removed package takes with it.
    public enum Also {
        /// its configuration files
        CONFIGURATION,
        /// packages that only it needed
        UNNEEDED
    }

    /// Installs those of the packages that are missing; an installed one is never upgraded.
    public String install(List<String> packages) {
        return install(packages, Recommended.NONE);
    }

    /// The same. Where the manager knows versions, a name may have one behind `=`; another version is then replaced.
    public String install(List<String> packages, Recommended recommended) {
        return """
        set -e
        has() { %s; }
        set --
        for n in %s; do
            has "$n" || set -- "$@" "$n"
        done
        [ $# -gt 0 ] || exit 0
        %s\
        """
                .formatted(isInstalled(), quoted(packages), installArguments(recommended));
    }

    /// Installs packages, and upgrades those that are installed to their newest version.
    public String newest(List<String> packages, Recommended recommended) {
        String upgrade = this == DNF || this == YUM ? program + " -y -q upgrade \"$@\"\n" : "";
        String install = installArguments(recommended).replace("apk add", "apk add -u");
        return "set -e\nset -- " + quoted(packages) + "\n" + install + upgrade;
    }

    /// Upgrades all installed packages.
    ///
    /// @param mayRemove whether apt may remove packages that are in the way; others always may
    public String upgrade(boolean mayRemove) {
        return switch (this) {
            case APT ->
                    APT_GET + "get -y " + (mayRemove ? "dist-upgrade" : "upgrade --with-new-pkgs");
            case DNF, YUM -> program + " -y -q upgrade";
            case ZYPPER -> "ZYPP_LOCK_TIMEOUT=600 zypper -n -q update";
            case APK -> "apk upgrade -q --wait 600";
            case PACMAN -> PACMAN_LOCK + "pacman -Su --noconfirm";
        };
    }

    /// Removes packages that were installed for others only, and that nothing needs any more.
    public String removeUnneeded() {
        return switch (this) {
            case APT -> APT_GET + "get -y autoremove";
            case DNF, YUM -> program + " -y -q autoremove";
            case PACMAN -> "n=$(pacman -Qdtq) || exit 0\npacman -Rns --noconfirm $n";
            case ZYPPER, APK -> ":"; // zypper cannot, apk does so by itself
        };
    }

    /// Reads the package lists anew.
    public String refresh() {
        return switch (this) {
            case APT -> APT_GET + APT_UPDATE;
            case DNF, YUM -> program + " -y -q makecache";
            case ZYPPER -> "ZYPP_LOCK_TIMEOUT=600 zypper -n -q refresh";
            case APK -> "apk update -q --wait 600";
            case PACMAN -> PACMAN_LOCK + "pacman -Sy --noconfirm";
        };
    }

    /// Removes packages. Their configuration files stay.
    public String remove(List<String> packages) {
        return remove(packages, Set.of());
    }

    /// Removes packages and what goes with them, as far as the manager knows the difference.
    public String remove(List<String> packages, Set<Also> also) {
        boolean unneeded = also.contains(Also.UNNEEDED);
        boolean configuration = also.contains(Also.CONFIGURATION);
        String names = quoted(packages);
        return switch (this) {
            case APT ->
                    APT_GET
                            + "get -y"
                            + (configuration ? " --purge" : "")
                            + (unneeded ? " --auto-remove" : "")
                            + " remove "
                            + names;
            case DNF, YUM -> program + " -y -q " + (unneeded ? "autoremove " : "remove ") + names;
            case ZYPPER ->
                    "ZYPP_LOCK_TIMEOUT=600 zypper -n -q remove "
                            + (unneeded ? "--clean-deps " : "")
                            + names;
            case APK -> "apk del --wait 600 " + (configuration ? "--purge " : "") + names;
            case PACMAN ->
                    PACMAN_LOCK
                            + "pacman -R"
                            + (configuration ? "n" : "")
                            + (unneeded ? "s" : "")
                            + " --noconfirm "
                            + names;
        };
    }

    /// A condition: whether the package `$1` is installed, in the version that may stand behind `=`.
    public String isInstalled() {
        return switch (this) {
            case APT ->
                    "v='*'; case $1 in *=*) v=${1#*=} ;; esac; case \"$(dpkg-query -W"
                            + " -f='${db:Status-Status}=${Version}\\n' \"${1%%=*}\" 2>/dev/null | head -n 1)\""
                            + " in installed=$v) ;; *) false ;; esac";
            // a name may also be one that another package provides
            case DNF, YUM, ZYPPER ->
                    "p=$(echo \"$1\" | sed 's/=/-/'); rpm -q \"$p\" >/dev/null 2>&1"
                            + " || rpm -q --whatprovides \"$p\" >/dev/null 2>&1";
            case APK -> "apk info -e \"$1\" >/dev/null 2>&1";
            case PACMAN -> "pacman -Qq \"$1\" >/dev/null 2>&1";
        };
    }

    /// Prints the names of those packages that apt would remove with the ones that needed them. For other managers nothing.
    public String installedForOthers(List<String> packages) {
        String names =
                packages.stream()
                        .map(name -> name.replaceFirst("=.*", ""))
                        .collect(Collectors.joining(" "));
        return this == APT
                ? "awk -v RS= -v n="
                        + quote(" " + names + " ")
                        + " '/Auto-Installed: 1/ && index(n, \" \" $2 \" \") { print $2 }'"
                        + " /var/lib/apt/extended_states 2>/dev/null || :"
                : ":";
    }

    /// Lets apt keep packages that were installed for others.
    public String keep(List<String> packages) {
        return this == APT ? "apt-mark manual " + quoted(packages) : ":";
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

    private String installArguments(Recommended recommended) {
        return switch (this) {
            case APT -> APT_INSTALL.replace("RECOMMENDED", recommended.apt);
            case DNF, YUM ->
                    program + " -y -q install \"$@\"\n"; // waits for its lock, reads old lists anew
            case ZYPPER -> ZYPPER_INSTALL.replace("RECOMMENDED", recommended.zypper);
            case APK -> APK_INSTALL;
            case PACMAN -> PACMAN_LOCK + PACMAN_INSTALL;
        };
    }

    private static String quoted(List<String> packages) {
        return packages.stream().map(each -> quote(each)).collect(Collectors.joining(" "));
    }

    /// Defines the shell function `get`: apt-get, which waits for its lock and keeps changed configuration files.
    public static final String APT_GET =
            """
            export DEBIAN_FRONTEND=noninteractive
            get() {
                apt-get -q -o DPkg::Lock::Timeout=600 -o Dpkg::Use-Pty=0 \\
                    -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@"
            }
            """;

    private static final String APT_UPDATE =
            """
            i=0
            until out=$(get update 2>&1); do
                echo "$out"
                i=$((i + 1))
                # the lists have a lock of their own, for which apt does not wait
                case $out in
                *"not get lock"*) [ $i -lt 120 ] || exit 100 ;;
                *) [ $i -lt 6 ] || exit 100 ;;
                esac
                sleep 5
            done
            """;

    /// Installs first and updates the package lists only if that fails: most of the time they are recent enough. On a
    /// new machine another package manager may hold the lock for minutes.
    private static final String APT_INSTALL =
            APT_GET
                    + """
                    if command -v cloud-init >/dev/null 2>&1; then
                        timeout 600 cloud-init status --wait >/dev/null 2>&1 || :
                    fi
                    dpkg --configure -a >/dev/null 2>&1 || :
                    if ! get -y RECOMMENDED install "$@"; then
                    """
                    + APT_UPDATE
                    + """
                        get -y RECOMMENDED install "$@"
                    fi
                    """;

    /// With 102, 103 and 106 the packages are installed: a restart is advised, or a repository was skipped.
    private static final String ZYPPER_INSTALL =
            """
            export ZYPP_LOCK_TIMEOUT=600
            zypper -n -q install RECOMMENDED "$@" || {
                code=$?
                case $code in 102 | 103 | 106) ;; *) exit $code ;; esac
            }
            """;

    private static final String APK_INSTALL =
            """
            apk add -q --wait 600 "$@" || {
                apk update -q --wait 600
                apk add -q --wait 600 "$@"
            }
            """;

    /// pacman fails at once if its lock exists, and one that was killed leaves it behind.
    private static final String PACMAN_LOCK =
            """
            i=0
            while [ -e /var/lib/pacman/db.lck ] && [ $i -lt 300 ]; do
                grep -qsE '^(pacman|pamac.*|packagekitd)$' /proc/[0-9]*/comm || rm -f /var/lib/pacman/db.lck
                i=$((i + 1))
                sleep 2
            done
            """;

    /// New lists on an old system would make a partial upgrade, which Arch does not support. So only a machine without
    /// lists gets them, and a full upgrade is the operator's decision.
    private static final String PACMAN_INSTALL =
            """
            ls /var/lib/pacman/sync/*.db >/dev/null 2>&1 || pacman -Sy --noconfirm
            pacman -S --noconfirm --needed "$@" || {
                echo "if the mirrors no longer have these versions: pacman -Syu, then restart the machine" >&2
                exit 1
            }
            """;
}

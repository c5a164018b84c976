package belt.operations.membership.upgrade;

import belt.core.BeltException;
import belt.operations.workspace.cluster.MachineProblem;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import belt.provision.system.PackageManager;
import belt.provision.system.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.stream.Collectors;

/// What the package source of a machine has newer than the machine, and upgrading to it: the engine, or the whole system
/// with its kernel.
public final class PackageUpgrades {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final int NOTHING_NEWER = 9;

    /// What a machine lacks.
    ///
    /// @param engine the engine's version afterwards, with its newer parts such as runc; empty if none of them is newer
    /// @param packages the number of packages with a newer version
    /// @param reboot whether the running kernel is older than the installed one, or the system asks for a reboot
    public record Newer(String engine, int packages, boolean reboot) {
        /// Nothing.
        public static final Newer NOTHING = new Newer("", 0, false);
    }

    private static final String SYSTEM =
            Proxy.EXPORT
                    + PackageManager.APT_GET
                    + "manager=$("
                    + PackageManager.search()
                    + ")\n"
                    + """
                    export LC_ALL=C
                    [ -n "$manager" ] || { echo "this system has none of apt-get, zypper, dnf, yum, apk and pacman" >&2; exit 1; }
                    export ZYPP_LOCK_TIMEOUT=600
                    finish_interrupted() { dpkg --force-confold --configure -a >/dev/null 2>&1 || :; }
                    installed() { # prints those of the packages that are, each with its version
                        for p; do
                            case $manager in
                                apt-get) dpkg-query -W -f '${db:Status-Status} ${Package} ${Version}\\n' $p | sed -n 's/^installed //p' ;;
                                zypper | dnf | yum) ! rpm -q $p >/dev/null || rpm -q --qf '%{NAME} %{VERSION}-%{RELEASE}\\n' $p ;;
                                apk) apk info -e -v $p | sed "s/^$p-/$p /" ;;
                                pacman) pacman -Q $p || : ;;
                            esac 2>/dev/null
                        done
                    }
                    engine=$(installed docker-ce docker.io moby-engine docker | awk '{ print $1; exit }')
                    parts=
                    [ -z "$engine" ] || parts=$(installed $engine docker-engine docker-cli docker-ce-cli moby-cli \\
                        containerd containerd.io moby-containerd runc moby-runc | awk '{ print $1 }')
                    [ $manager != apt-get ] || parts=$(echo "$parts" | grep -vxF "$(apt-mark showhold)")
                    # Amazon Linux sees only the packages of its image's release, unless its owner has chosen another one
                    release=
                    if [ $manager = dnf ] && [ ! -s /etc/dnf/vars/releasever ]; then
                        case $(installed system-release) in *.amzn20*) release=--releasever=latest ;; esac
                    fi
                    needs_reboot() {
                        [ ! -e /run/reboot-required ] || return 0
                        running=$(uname -r)
                        case $manager in
                            zypper)
                                zypper -q needs-rebooting >/dev/null 2>&1
                                [ $? = 102 ]
                                return ;;
                            dnf | yum)
                                if command -v needs-restarting >/dev/null; then
                                    needs-restarting -r >/dev/null 2>&1 || return 0
                                fi ;;
                            apk | pacman) # they remove the modules of the old kernel
                                [ -n "$(ls /lib/modules 2>/dev/null)" ] && [ ! -d "/lib/modules/$running" ]
                                return ;;
                        esac
                        newest=$(ls /boot 2>/dev/null | sed -n 's/^vmlinuz-\\([0-9]\\)/\\1/p' | sort -V | tail -n 1)
                        [ -e "/boot/vmlinuz-$running" ] && [ "$newest" != "$running" ]
                    }
                    """;

    private static final String QUERY_SCRIPT =
            """
            unread=
            refresh() { [ -z "$REFRESH" ] || "$@" >/dev/null || unread=yes; }
            simulate() { get -s "$@" | sed -n 's/^Inst \\([^ ]*\\) [^(]*(\\([^ ]*\\).*/\\1 \\2/p'; }
            case $manager in # a line for each package: its name and its newer version
                apt-get)
                    refresh get -o APT::Update::Error-Mode=any update
                    all=$({ simulate upgrade --with-new-pkgs; simulate --only-upgrade install $parts; } | sort -u) ;;
                zypper)
                    refresh zypper -q -n refresh
                    all=$(zypper -q -n list-updates | awk -F' *[|] *' '/^v / { print $3, $5 }') ;;
                dnf | yum)
                    all=$($manager -q $release check-update) || [ $? = 100 ] || unread=yes
                    all=$(echo "$all" | awk '/^Obsoleting/ { exit } NF == 3 { sub(/[.][^.]*$/, "", $1); print $1, $2 }') ;;
                apk)
                    refresh apk update -q
                    all=$(apk version -l '<' | awk 'NR > 1 { sub(/-[^-]*-r[0-9]*$/, "", $1); print $1, $3 }') ;;
                pacman)
                    refresh pacman -Sy --noconfirm
                    parts= # they are upgraded with all others only
                    all=$(pacman -Qu || true) ;;
            esac
            [ -z "$unread" ] || [ -n "$all" ] || exit 1 # it is not known to be up to date
            newer= others=
            for part in $parts; do
                version=$(echo "$all" | awk -v p=$part '$1 == p { print $2; exit }')
                [ -n "$version" ] || continue
                if [ $part = "$engine" ]; then newer=$version; else others="${others:+$others and }$part $version"; fi
            done
            [ -z "$others" ] || newer="${newer:-the same} with $others"
            echo "engine=$newer"
            echo "packages=$(echo "$all" | grep -c .)"
            needs_reboot && echo reboot=yes || echo reboot=no
            """;

    private static final String ENGINE =
            """
            set -e
            [ -n "$engine" ] || { echo "no package of docker is installed" >&2; exit 1; }
            before=$(installed $parts)
            case $manager in
                apt-get) finish_interrupted; get update; get install -y --only-upgrade $parts ;;
                zypper) zypper -n update $parts ;;
                dnf | yum) $manager $release upgrade -y $parts ;;
                apk) apk upgrade -U $parts ;;
                pacman) echo "Arch upgrades all packages together: belt node upgrade --system" >&2; exit 1 ;;
            esac
            [ "$before" != "$(installed $parts)" ] || exit 9
            """;

    private static final String ALL =
            Arrays.stream(PackageManager.values())
                    .map(each -> each.program() + ")\n" + upgradeAll(each) + "\n;;\n")
                    .collect(Collectors.joining("", "set -e\ncase $manager in\n", "esac\n"));

    private static final String RESTART =
            """
            if [ -d /run/systemd/system ]; then
                systemctl try-restart containerd 2>/dev/null # some engines start their own
                systemctl restart docker
            elif /etc/belt/supervise status dockerd >/dev/null 2>&1; then
                /etc/belt/supervise restart dockerd
            else
                kill "$(cat /run/docker.pid)"
            fi
            """;

    private PackageUpgrades() {}

    /// Asks a machine. Its package lists are updated first if `refresh` says so, which changes nothing else.
    public static Newer newer(SshSession session, boolean refresh) throws InterruptedException {
        ExecResult result = run(session, lookScript(refresh));
        requireOk(session, result, "its package source could not be read");
        var values = new HashMap<String, String>();
        result.stdout()
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1].strip()));
        return new Newer(
                values.getOrDefault("engine", ""),
                Integer.parseInt(values.getOrDefault("packages", "0")),
                "yes".equals(values.get("reboot")));
    }

    static String lookScript(boolean refresh) {
        return "REFRESH=" + (refresh ? "yes" : "") + "\n" + SYSTEM + QUERY_SCRIPT;
    }

    /// Upgrades the engine's packages, containerd and runc among them, and restarts the engine if there was a newer one.
    ///
    /// @return whether there was
    public static boolean upgradeEngine(SshSession session) throws InterruptedException {
        ExecResult result = run(session, SYSTEM + ENGINE);
        if (result.exitCode() == NOTHING_NEWER) {
            return false;
        }
        requireOk(session, result, "the engine was not upgraded");
        restartEngine(session);
        return true;
    }

    /// Lets the installed engine take the place of the one that runs.
    static void restartEngine(SshSession session) throws InterruptedException {
        session.require("restart docker", RemoteCommand.of(RESTART).root());
    }

    /// Upgrades every package. Nothing is removed, and changed configuration files stay.
    public static void upgradeAll(SshSession session) throws InterruptedException {
        requireOk(session, run(session, SYSTEM + ALL), "its packages were not upgraded");
    }

    private static ExecResult run(SshSession session, String script) throws InterruptedException {
        return session.run(
                RemoteCommand.of(script).root().to("upgrade packages").allowing(TIMEOUT));
    }

    private static void requireOk(SshSession session, ExecResult result, String what) {
        if (!result.ok()) {
            throw new BeltException.OperationFailed(
                            MachineProblem.REMOTE,
                            session.target().node() + ": " + what + ": " + result.describe())
                    .withDetail(String.join("\n", result.lastLines(3)));
        }
    }

    private static String upgradeAll(PackageManager manager) {
        return switch (manager) {
            case APT -> "finish_interrupted\n" + manager.refresh() + manager.upgrade(false);
            case DNF, YUM -> manager.upgrade(false) + " $release";
            case ZYPPER -> manager.upgrade(false);
            case APK, PACMAN -> manager.refresh() + "\n" + manager.upgrade(false);
        };
    }
}

package belt.operations.power;

import belt.core.BeltException;
import belt.operations.cluster.MachineProblem;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import java.time.Duration;
import java.util.HashMap;

/// What the package source of a machine has newer than the machine, and upgrading to it: the engine, or the whole system
/// with its kernel.
public final class PackageUpgrades {
    private static final Duration LONGEST = Duration.ofMinutes(30);
    private static final int NOTHING_NEWER = 9;

    /// What a machine lacks.
    ///
    /// @param engine the newer version of the engine's package; empty if there is none
    /// @param packages the number of packages with a newer version
    /// @param reboot whether the running kernel is older than the installed one, or the system asks for a reboot
    public record Newer(String engine, int packages, boolean reboot) {
        /// Nothing.
        public static final Newer NOTHING = new Newer("", 0, false);
    }

    private static final String SYSTEM =
            """
            export LC_ALL=C DEBIAN_FRONTEND=noninteractive
            manager=
            for m in apt-get zypper dnf yum apk pacman; do command -v $m >/dev/null && { manager=$m; break; }; done
            [ -n "$manager" ] || { echo "this system has none of apt-get, zypper, dnf, yum, apk and pacman" >&2; exit 1; }
            export ZYPP_LOCK_TIMEOUT=600
            locked="-o DPkg::Lock::Timeout=600"
            engine=
            case $manager in
                apt-get)
                    engine=$(dpkg-query -W -f '${Package} ${db:Status-Status}\\n' docker-ce docker.io moby-engine 2>/dev/null |
                        awk '$2 == "installed" { print $1; exit }') ;;
                zypper | dnf | yum)
                    for p in docker-ce moby-engine docker; do rpm -q $p >/dev/null 2>&1 && { engine=$p; break; }; done ;;
                apk) engine=$(apk info -e docker || true) ;;
                pacman) engine=$(pacman -Qq docker 2>/dev/null || true) ;;
            esac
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

    private static final String LOOK =
            """
            newer=
            case $manager in
                apt-get)
                    [ -z "$REFRESH" ] || apt-get $locked update -q >/dev/null
                    all=$(apt-get -s -q upgrade --with-new-pkgs | grep '^Inst ' || true)
                    [ -z "$engine" ] || newer=$(apt-get -s -q --only-upgrade install "$engine" |
                        sed -n "s/^Inst $engine .*(\\([^ ]*\\).*/\\1/p") ;;
                zypper)
                    [ -z "$REFRESH" ] || zypper -q -n refresh >/dev/null
                    all=$(zypper -q -n list-updates | grep '^v ' || true)
                    newer=$(echo "$all" | awk -F' *[|] *' -v p="$engine" 'p != "" && $3 == p { print $5; exit }') ;;
                dnf | yum)
                    all=$($manager -q check-update 2>/dev/null | awk 'NF == 3' || true)
                    newer=$(echo "$all" | awk -v p="$engine" '{ split($1, n, "."); if (p != "" && n[1] == p) { print $2; exit } }') ;;
                apk)
                    [ -z "$REFRESH" ] || apk update -q
                    all=$(apk version -l '<' | tail -n +2)
                    newer=$(echo "$all" | sed -n 's/^docker-[0-9].*< *\\([^ ]*\\).*/\\1/p') ;;
                pacman)
                    [ -z "$REFRESH" ] || pacman -Sy --noconfirm >/dev/null
                    all=$(pacman -Qu || true) ;;
            esac
            echo "engine=$newer"
            echo "packages=$(echo "$all" | grep -c .)"
            needs_reboot && echo reboot=yes || echo reboot=no
            """;

    private static final String ENGINE =
            """
            set -e
            [ -n "$engine" ] || { echo "no package of docker is installed" >&2; exit 1; }
            before=$(dockerd --version 2>/dev/null || true)
            case $manager in
                apt-get) apt-get $locked update -q; apt-get $locked install -y -q --only-upgrade "$engine" ;;
                zypper) zypper -n update "$engine" ;;
                dnf | yum) $manager upgrade -y "$engine" ;;
                apk) apk upgrade -U "$engine" ;;
                pacman) echo "Arch upgrades all packages together: belt node upgrade --system" >&2; exit 1 ;;
            esac
            [ "$before" != "$(dockerd --version)" ] || exit 9
            """;

    private static final String ALL =
            """
            set -e
            case $manager in
                apt-get)
                    apt-get $locked update -q
                    apt-get $locked -o Dpkg::Options::=--force-confold upgrade -y -q --with-new-pkgs ;;
                zypper) zypper -n update ;;
                dnf | yum) $manager upgrade -y ;;
                apk) apk upgrade -U ;;
                pacman) pacman -Syu --noconfirm ;;
            esac
            """;

    private static final String RESTART =
            "if [ -d /run/systemd/system ]; then systemctl restart docker; else kill \"$(cat /run/docker.pid)\"; fi";

    private PackageUpgrades() {}

    /// Asks a machine. Its package lists are updated first if `refresh` says so, which changes nothing else.
    public static Newer newer(SshSession session, boolean refresh) throws InterruptedException {
        String given = "REFRESH=" + (refresh ? "yes" : "") + "\n";
        ExecResult result = run(session, given + SYSTEM + LOOK);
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

    /// Upgrades the engine's package, and restarts the engine if there was a newer one.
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
        return session.run(RemoteCommand.of(script).root().within(LONGEST));
    }

    private static void requireOk(SshSession session, ExecResult result, String what) {
        if (!result.ok()) {
            throw new BeltException.OperationFailed(
                            MachineProblem.REMOTE,
                            session.target().node() + ": " + what + ": " + result.describe())
                    .withDetail(String.join("\n", result.lastLines(3)));
        }
    }
}

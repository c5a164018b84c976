package belt.provision.step;

import static belt.core.ShellWords.quote;

import belt.core.BeltException;
import belt.provision.system.NodePaths;
import belt.provision.system.PackageManager;
import belt.provision.system.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The shell scripts of steps. They run as root by `/bin/sh`, and are idempotent.
public final class StepScripts {
    private StepScripts() {}

    /// The script of a step that does nothing else, for a machine without a session; empty for the others.
    public static Optional<String> find(Step step) {
        return switch (step) {
            case Step.Hostname s -> Optional.of(hostname(s));
            case Step.Link s -> Optional.of(link(s));
            case Step.Service s -> Optional.of(service(s));
            case Step.Exec s -> Optional.of(s.script());
            case Step.Remove s -> Optional.of(remove(s.paths()));
            default -> Optional.empty();
        };
    }

    static String hostname(Step.Hostname step) {
        String name = quote(step.name());
        String script =
                """
                set -e
                n=%s
                if [ -d /run/systemd/system ] && command -v hostnamectl >/dev/null; then
                    hostnamectl set-hostname "$n"
                else
                    echo "$n" >/etc/hostname
                    hostname "$n"
                fi
                """
                        .formatted(name);
        String hosts =
                """
                # rewritten in place: the file may be a mount
                grep -v '^127\\.0\\.1\\.1[[:space:]]' /etc/hosts >/etc/.hosts.belt || :
                echo "127.0.1.1 $n" >>/etc/.hosts.belt
                cat /etc/.hosts.belt >/etc/hosts
                rm /etc/.hosts.belt
                """;
        return step.hostsLine() ? script + hosts : script;
    }

    static String install(Step.InstallPackages step) {
        PackageManager manager = manager(step.manager());
        boolean debian = manager == PackageManager.APT; // elsewhere a package starts nothing
        return Proxy.EXPORT
                + (debian && step.keepDaemonsDown() ? NO_DAEMONS : "")
                + manager.install(step.packages());
    }

    private static PackageManager manager(String program) {
        return PackageManager.find(program)
                .orElseThrow(() -> new BeltException.Bug("package manager '" + program + "'"));
    }

    /// Debian's packages call this script before they start a daemon. An existing one is the operator's decision.
    private static final String NO_DAEMONS =
            """
            set -e
            p=/usr/sbin/policy-rc.d
            if [ ! -e $p ]; then
                trap 'rm -f $p' EXIT
                printf '#!/bin/sh\\nexit 101\\n' >$p
                chmod 755 $p
            fi
            """;

    static String remove(Step.RemovePackages step) {
        return manager(step.manager()).remove(step.packages());
    }

    /// Prints a line for each folder that takes no file, with the kernel's reason: `/opt: No space left on device`.
    static final String WRITABLE =
            """
            LC_ALL=C
            export LC_ALL
            for d in /etc /opt /usr /var /tmp; do
                f=$d/.belt-$$
                why=$({ head -c 65536 /dev/zero >"$f"; } 2>&1) || {
                    echo "$d: ${why##*: }"
                    [ -w "$d" ] || df -P "$d" | {
                        read -r _ && read -r from _ _ _ _ at && echo "read-only $from $at"
                    }
                }
                rm -f "$f" 2>/dev/null
            done
            """;

    static String directory(Step.Directory step) {
        String p = quote(step.path());
        return "mkdir -p " + p + " && chown 0:0 " + p + " && chmod " + mode(step.mode()) + " " + p;
    }

    /// Its input has a line for each file that is copied from an installed version: {@link BundleUpdates.Update}.
    static String unpack(Step.InstallBundle step, String archive) {
        NodeBundle bundle = step.bundle();
        return """
        set -e
        v=%s
        cd /opt/belt
        rm -rf ".new-$v" ".old-$v"
        trap 'rm -rf ".new-$v" '%s EXIT # also on a full disk
        mkdir -m 755 ".new-$v"
        tar -xzf %s -C ".new-$v" --no-same-owner
        while read -r time mode from to digest ranges; do
            if [ -z "$digest" ]; then
                cp "$from" ".new-$v/$to"
            else
                for range in $ranges; do
                    case $range in +*) file=.new-$v/$to.added ;; *) file=$from ;; esac
                    range=${range#+}
                    tail -c "+${range%%:*}" "$file" 2>/dev/null | head -c "${range#*:}"
                done >".new-$v/$to"
                rm ".new-$v/$to.added"
                echo "$digest  .new-$v/$to" | sha256sum -c >/dev/null
            fi
            chmod "$mode" ".new-$v/$to"
            touch -d "@$time" ".new-$v/$to" # the class cache compares it
        done
        if [ ! -x ".new-$v/bin/beltd" ]; then
            echo "the archive has no bin/beltd" >&2
            exit 1
        fi
        j=%s
        [ -z "$j" ] || { rm -rf ".new-$v/runtime" && ln -s "$j" ".new-$v/runtime"; }
        echo %s >".new-$v/.sha256"
        [ ! -e "$v" ] || mv "$v" ".old-$v"
        mv ".new-$v" "$v"
        rm -rf ".old-$v" %s # what a broken transfer leaves
        # SELinux lets systemd start only what is labelled as a program
        ! command -v restorecon >/dev/null || restorecon -R "$v"
        """
                .formatted(
                        quote(bundle.version()),
                        quote(quote(archive)),
                        quote(archive),
                        quote(step.runtime()),
                        bundle.sha256(),
                        quote(archive + ".part"));
    }

    static String link(Step.Link step) {
        String fresh = quote(step.path() + ".new");
        return "ln -sfn "
                + quote(step.target())
                + " "
                + fresh
                + " && mv -T "
                + fresh
                + " "
                + quote(step.path());
    }

    /// Prints `absent KEY`, `refused KEY VALUE` or `differs KEY VALUE` for settings that failed. The value from before
    /// belt's first change is kept, to restore it later: if the drop-in already has the setting, belt found it right then,
    /// and its present value is somebody else's. Values that the kernel rejects are recorded, so that they are not retried
    /// on every run.
    static String sysctl(Map<String, String> values) {
        var script = new StringBuilder(SYSCTL);
        values.forEach((k, v) ->
                script.append("one ").append(quote(k)).append(' ').append(quote(v)).append('\n'));
        return script.toString();
    }

    private static final String SYSCTL =
            """
            mkdir -p /etc/belt
            b=/etc/belt/sysctl.before
            r=/etc/belt/sysctl.refused
            d=/etc/sysctl.d/90-belt.conf
            touch $b $r
            one() {
                p=/proc/sys/$(echo "$1" | tr . /)
                [ -e "$p" ] || { echo "absent $1"; return; }
                old=$(tr '\\t' ' ' <"$p")
                [ "$old" = "$2" ] && return
                first=$(sed -n "s/^$1 = //p" $d 2>/dev/null) || :
                grep -q "^$1=" $b || echo "$1=${first:-$old}" >>$b
                if ! { echo "$2" >"$p"; } 2>/dev/null; then
                    grep -qxF "$1=$2" $r || echo "$1=$2" >>$r
                    echo "refused $1 $old"
                    return
                fi
                new=$(tr '\\t' ' ' <"$p")
                [ "$new" = "$2" ] || echo "differs $1 $new"
            }
            """;

    static String service(Step.Service step) {
        String unit = quote(step.unit());
        String word = step.action().word();
        if (step.action() == Step.Action.STOP) {
            return step.enable() ? "systemctl disable --now " + unit : "systemctl stop " + unit;
        }
        String enable = step.enable() ? "systemctl enable -q " + unit + " && " : "";
        return "systemctl daemon-reload && " + enable + "systemctl " + word + " " + unit;
    }

    static String supervise(Step.Supervise step) {
        String daemon = quote(step.daemon());
        return switch (step.action()) {
            case RELOAD -> "read -r p b </run/belt/" + step.daemon() + ".child && kill -HUP \"$p\"";
            case START, RESTART, STOP ->
                    "/etc/belt/supervise " + step.action().word() + " " + daemon;
        };
    }

    static String joinGroup(Step.JoinGroup step) {
        String group = quote(step.group());
        String account = quote(step.account());
        return """
        set -e
        grep -q '^%1$s:' /etc/group || groupadd --system %1$s 2>/dev/null || addgroup -S %1$s
        usermod -aG %1$s %2$s 2>/dev/null || addgroup %2$s %1$s
        """
                .formatted(group, account);
    }

    /// Paths near the root of the file system are never removed, whatever the plan contains.
    static String remove(List<String> paths) {
        for (String path : paths) {
            if (!path.matches("/[^/]+/[^/]+.*") || path.contains("..")) {
                throw new BeltException.Bug("a plan wants to remove " + path);
            }
        }
        return "rm -rf -- " + paths.stream().map(p -> quote(p)).collect(Collectors.joining(" "));
    }

    static String load(Step.LoadImage step) {
        return """
        s=%s
        docker -H unix://$s version >/dev/null 2>&1 || s=%s
        docker -H unix://$s load -q || { e=$?; docker -H unix://$s version >&2; exit $e; }
        """
                .formatted(NodePaths.ENGINE_SOCKET, NodePaths.DOCKER_SOCKET);
    }

    static String mode(int mode) {
        return String.format("%04o", mode);
    }
}

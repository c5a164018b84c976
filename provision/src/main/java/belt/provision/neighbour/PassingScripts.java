package belt.provision.neighbour;

import static belt.core.ShellWords.quote;

import belt.provision.step.NodeBundle;
import belt.provision.system.NodePaths;

/// The shell scripts by which machines pass a file on. They run as root by `/bin/sh`.
final class PassingScripts {
    /// The port between nodes that firewalls open and nobody else uses: docs/design/contracts.md §2.
    static final int PORT = 7946;

    private PassingScripts() {}

    /// The first line of its input is the neighbour's address, the second the token: a process list shows neither. It
    /// prints the size of what has arrived, and gives up after five seconds without a byte. Alpine has `nc`, all others
    /// have bash.
    static String fetch(String path, String sha256) {
        return """
        umask 077
        read -r host
        read -r token
        file=%1$s
        part=$file.part
        : >"$part" || exit 1
        if command -v bash >/dev/null; then
            token=$token bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf "%%s\\n" "$token" >&3 && exec cat <&3' \\
                "$host" %2$d >"$part" 2>/dev/null &
        else
            printf '%%s\\n' "$token" | nc "$host" %2$d >"$part" 2>/dev/null &
        fi
        fetch=$!
        {
            last=0
            idle=0
            while [ $idle -lt 5 ]; do
                sleep 1 >/dev/null 2>&1
                now=$(wc -c <"$part")
                echo "$now"
                idle=$((idle + 1))
                [ "$now" = "$last" ] || idle=0
                last=$now
            done
            kill $fetch
        } 2>/dev/null &
        watch=$!
        wait $fetch 2>/dev/null
        kill $watch 2>/dev/null
        if [ "$(sha256sum <"$part" | cut -d' ' -f1)" = %3$s ]; then
            mv "$part" "$file"
        else
            echo "got $(wc -c <"$part") bytes" >&2
            rm -f "$part"
            exit 1
        fi
        """
                .formatted(quote(path), PORT, sha256);
    }

    /// The archive is opened before it is unpacked and removed; its Java exists only after that.
    static String serve(NodeBundle bundle) {
        return """
        archive=%1$s
        exec 3<"$archive" || exit 1
        echo open
        read -r class
        d=$(mktemp -d) || exit 1
        trap 'rm -rf "$d"' EXIT
        trap 'exit 1' HUP INT TERM
        mkdir -p "$d/belt/provision/neighbour"
        printf %%s "$class" | base64 -d >"$d/belt/provision/neighbour/PassOn.class"
        java=%2$s/runtime/bin/java
        i=0
        until [ -x "$java" ] && [ ! -e "$archive" ]; do
            i=$((i + 1))
            [ $i -lt 600 ] || exit 1
            sleep 0.1
        done
        "$java" -Xmx32m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp "$d" \\
            belt.provision.neighbour.PassOn %3$d /proc/self/fd/3
        """
                .formatted(
                        quote(NodePaths.incoming(bundle.version())),
                        quote(NodePaths.BUNDLES + "/" + bundle.version()),
                        PORT);
    }
}

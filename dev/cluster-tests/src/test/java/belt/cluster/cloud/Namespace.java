package belt.cluster.cloud;

import belt.linux.Command;
import belt.linux.NetNamespace;
import java.util.ArrayList;
import java.util.List;

/// A network namespace of the bed.
///
/// @param name its name in `ip netns`
record Namespace(String name) {
    /// A new one with the kernel's own defaults, which it would otherwise take from the host.
    static Namespace create(String name) throws InterruptedException {
        Command.of("ip", "netns", "add", name).output();
        var made = new Namespace(name);
        made.set("ipv4.ip_forward=0", "ipv4.conf.all.rp_filter=0", "ipv4.conf.default.rp_filter=0");
        made.set("ipv6.conf.default.accept_dad=0");
        made.ip("link set lo up");
        return made;
    }

    NetNamespace kernel() {
        return NetNamespace.named(name);
    }

    /// Runs commands of `ip`, one a line.
    void ip(String lines) throws InterruptedException {
        Command.of("ip", "-batch", "-").in(kernel()).withStdin(lines + "\n").output();
    }

    void nft(String script) throws InterruptedException {
        Command.of("nft", "-f", "-").in(kernel()).withStdin(script).output();
    }

    /// Writes kernel settings below `net.`.
    void set(String... settings) throws InterruptedException {
        var command = new ArrayList<>(List.of("sysctl", "-q", "-w"));
        for (String setting : settings) {
            command.add("net." + setting);
        }
        Command.of(command).in(kernel()).output();
    }

    /// Makes a link from here to another namespace, up at both ends.
    void connect(String here, Namespace other, String there, int mtu) throws InterruptedException {
        ip(
                "link add %s mtu %d up type veth peer name %s mtu %d netns %s"
                        .formatted(here, mtu, there, mtu, other.name));
        other.ip("link set " + there + " up");
    }

    void remove() throws InterruptedException {
        Command.of("ip", "netns", "del", name).output();
    }
}

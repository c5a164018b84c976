package belt.overlay.kernel;

import belt.linux.Command;
import belt.linux.HeldNamespace;
import belt.linux.Sysctl;
import belt.net.Cidr;
import belt.overlay.host.Host;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The WireGuard interface between this node and the others on encrypted networks. It is in a namespace of its own,
/// with no other link: VXLAN devices that are created there can send and receive only through it. The nodes have the
/// same addresses inside the tunnel as outside. The encrypted packets travel in the node's own namespace.
final class Tunnel {
    /// The name of its namespace, after belt's prefix.
    static final String PLACE = "tunnel";

    /// The UDP port of every node.
    static final int PORT = 51_820;

    /// Larger than any packet: the networks' own MTUs decide.
    private static final int MTU = 65_440;

    private final Host host;
    private final WireGuardLink wireGuard;

    /// The place of the interface.
    final String place;

    private final String link;

    /// Keeps the networks connected if the namespace's name is removed.
    private @Nullable HeldNamespace held;

    Tunnel(Host host, TunnelKeys keys) {
        this.host = host;
        this.place = host.place(PLACE);
        this.link = link(host);
        this.wireGuard = new WireGuardLink(host, keys, place, link, PORT);
    }

    /// The name of a host's interface.
    static String link(Host host) {
        return host.prefix().replace("-", "") + "wg";
    }

    /// Creates what is missing, and exchanges keys with exactly these peers.
    ///
    /// @return the number of differences that were repaired
    int open(TunnelPeers peers) throws InterruptedException {
        if (!peers.needed()) {
            close();
            return 0;
        }
        boolean named = restore();
        boolean stands = stands();
        if (!stands) {
            wireGuard.create();
        }
        boolean configured = stands && wireGuard.isConfigured(peers);
        if (!configured) {
            wireGuard.configure(peers);
        }
        if (!stands) {
            raise();
        }
        return named && configured ? 0 : 1;
    }

    /// @return whether the namespace's name was there
    private boolean restore() throws InterruptedException {
        boolean named = host.namespace(place).exists();
        if (!named && held != null) {
            held.restore();
        } else if (!named) {
            Command.of("ip", "netns", "del", place).run(); // a crash may leave a plain file
            Command.of("ip", "netns", "add", place).output();
        }
        if (held == null) {
            held = HeldNamespace.of(host.namespace(place));
        }
        return named;
    }

    /// Whether the interface exists, with exactly these peers.
    boolean isOpen(TunnelPeers peers) throws InterruptedException {
        return !peers.needed() || (stands() && wireGuard.isConfigured(peers));
    }

    private boolean stands() throws InterruptedException {
        if (!host.namespace(place).exists()) {
            return false;
        }
        String lines = "addr show dev " + link + "\nlink show dev " + link + "\n";
        Command.Result state =
                host.command(place, "ip", "-o", "-batch", "-").withStdin(lines).run();
        return state.succeeded()
                && state.out().contains(",UP")
                && state.out().contains(" " + Cidr.canonical(host.address()) + "/")
                && host.output(place, "ip", family(), "route", "show", "default")
                        .contains("default dev " + link);
    }

    private String family() {
        return host.address().indexOf(':') < 0 ? "-4" : "-6";
    }

    private void raise() throws InterruptedException {
        boolean ipv6 = family().equals("-6");
        if (ipv6) {
            host.in(
                    place,
                    () -> {
                        Sysctl.own().set("net.ipv6.conf.all.disable_ipv6", "0");
                        return place;
                    });
        }
        host.batch(
                place,
                "ip",
                List.of(
                        "addr flush dev " + link,
                        "addr replace "
                                + host.address()
                                + (ipv6 ? "/128 nodad" : "/32")
                                + " dev "
                                + link,
                        "link set dev " + link + " mtu " + MTU + " up",
                        "route replace default dev " + link));
    }

    private void close() throws InterruptedException {
        letGo();
        if (host.namespace(place).exists()) {
            wireGuard.remove();
            Command.of("ip", "netns", "del", place).run();
        }
    }

    /// Releases the namespace, which stays.
    void letGo() {
        if (held != null) {
            held.close();
            held = null;
        }
    }
}

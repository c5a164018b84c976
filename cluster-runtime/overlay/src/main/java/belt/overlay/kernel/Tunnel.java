package belt.overlay.kernel;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.linux.Command;
import belt.linux.HeldNamespace;
import belt.linux.Sysctl;
import belt.net.Cidr;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

    private static final Duration FORMER_ENDS = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private static final Logger LOG = LoggerFactory.getLogger(Tunnel.class);

    private final Host host;
    private final TunnelKeys keys;

    /// The place of the interface.
    final String place;

    /// Also the name of the socket of the user-space implementation, which all hosts of a test share.
    private final String link;

    /// Keeps the networks connected if the namespace's name is removed.
    private @Nullable HeldNamespace held;

    Tunnel(Host host, TunnelKeys keys) {
        this.host = host;
        this.keys = keys;
        this.place = host.place(PLACE);
        this.link = link(host);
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
            create();
        }
        boolean configured = stands && isConfigured(peers);
        if (!configured) {
            configure(peers);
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
        return !peers.needed() || (stands() && isConfigured(peers));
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

    private void create() throws InterruptedException {
        host.command(place, "ip", "link", "del", link).run();
        host.command(Host.NODE, "ip", "link", "del", link).run();
        // its encrypted packets keep travelling in the namespace where it is created
        boolean kernel =
                host.command(Host.NODE, "ip", "link", "add", "name", link, "type", "wireguard")
                        .run()
                        .succeeded();
        if (!kernel) {
            createInUserSpace();
        }
        host.batch(Host.NODE, "ip", List.of("link set dev " + link + " netns " + place));
        LOG.info("encrypted networks use WireGuard {}", kernel ? "of the kernel" : "in user space");
    }

    /// The process outlives beltd, and ends with its interface.
    private void createInUserSpace() throws InterruptedException {
        Command start =
                host.command(Host.NODE, "setsid", "wireguard-go", link)
                        .withEnvironment("LOG_LEVEL", "silent")
                        .in(Path.of("/"));
        try {
            // a former process releases its socket some moments after its interface is gone
            if (!Deadline.in(FORMER_ENDS).await(PAUSE, () -> start.run().succeeded())) {
                start.output();
            }
            // answered once the process has found its interface, which it could not after the move
            host.command(Host.NODE, "wg", "show", link).output();
        } catch (BeltException e) {
            throw new BeltException.OperationFailed(
                    OverlayProblem.NO_WIREGUARD,
                    "encrypted networks need the packages wireguard-tools and wireguard-go: "
                            + e.getMessage(),
                    e);
        }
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

    /// Sessions with peers that stay are not interrupted.
    private void configure(TunnelPeers peers) throws InterruptedException {
        TunnelKeys.Key own =
                keys.choose(peers.own())
                        .orElseThrow(() ->
                                new BeltException.OperationFailed(
                                        OverlayProblem.NO_WIREGUARD,
                                        "this node has no key for encrypted networks"));
        var text = new StringBuilder();
        text.append("[Interface]\nPrivateKey = ").append(own.secret().reveal());
        text.append("\nListenPort = ").append(PORT).append('\n');
        new TreeMap<>(peers.keys())
                .forEach((address, key) -> {
                    boolean ipv6 = address.indexOf(':') >= 0;
                    String outer = ipv6 ? "[" + address + "]" : address;
                    text.append("[Peer]\nPublicKey = ").append(key);
                    text.append("\nEndpoint = ").append(outer).append(':').append(PORT);
                    text.append("\nAllowedIPs = ").append(single(address)).append('\n');
                });
        host.command(place, "wg", "syncconf", link, "/dev/stdin")
                .withStdin(text.toString())
                .output();
        keys.used(own);
    }

    private static String single(String address) {
        return Cidr.parse(address).toString();
    }

    private boolean isConfigured(TunnelPeers peers) throws InterruptedException {
        Command.Result dump = host.command(place, "wg", "show", link, "dump").run();
        if (!dump.succeeded() || dump.out().isEmpty()) {
            return false;
        }
        // the interface: private and public key; a peer: public key, shared key, endpoint, ranges
        List<String[]> lines = dump.out().lines().map(line -> line.split("\t")).toList();
        var found = new TreeSet<String>();
        lines.stream().skip(1).forEach(peer -> found.add(peer[0] + " " + peer[3]));
        var wanted = new TreeSet<String>();
        peers.keys().forEach((address, key) -> wanted.add(key + " " + single(address)));
        return found.equals(wanted)
                && keys.choose(peers.own())
                        .filter(own -> own.open().equals(lines.getFirst()[1]))
                        .isPresent();
    }

    private void close() throws InterruptedException {
        letGo();
        if (host.namespace(place).exists()) {
            host.command(place, "ip", "link", "del", link).run();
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

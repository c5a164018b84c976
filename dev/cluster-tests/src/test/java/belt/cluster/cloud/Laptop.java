package belt.cluster.cloud;

import belt.linux.Command;
import java.net.URI;

/// The operator's machine: this process's network, behind a home router.
final class Laptop {
    /// What the internet sees of it.
    static final String PUBLIC_ADDRESS = "198.51.100.2";

    private final NatRouter router;

    private Laptop(NatRouter router) {
        this.router = router;
    }

    /// The bed changes routes and rules, and its addresses must lead nowhere else.
    static void requireNoNetwork() throws InterruptedException {
        String addresses = Command.of("ip", "-brief", "addr", "show", "scope", "global").output();
        if (addresses.contains("/")) {
            throw new IllegalStateException(
                    "the fake clouds need a network of their own: run them under dev/isolated");
        }
    }

    static Laptop connect(Internet internet) throws InterruptedException {
        NatRouter router = NatRouter.create(internet, "home", PUBLIC_ADDRESS);
        Command.of("ip", "-batch", "-")
                .withStdin(
                        """
                        link add wlan0 up type veth peer name lan netns home
                        addr add 192.168.178.20/24 dev wlan0
                        route add default via 192.168.178.1
                        route add unreachable 169.254.0.0/16
                        """)
                .output();
        router.namespace().ip("addr add 192.168.178.1/24 dev lan\nlink set lan up");
        nft("table ip vendors { chain api { type nat hook output priority -100; }; }");
        return new Laptop(router);
    }

    /// Gives a server on loopback a public address: of a cloud on loopback belt would conclude that it is there too.
    URI publish(URI loopback) throws InterruptedException {
        nft(
                "add rule ip vendors api ip daddr %s tcp dport %d redirect"
                        .formatted(Services.ADDRESS, loopback.getPort()));
        return URI.create(loopback.toString().replace(loopback.getHost(), Services.ADDRESS));
    }

    void disconnect() throws InterruptedException {
        nft("delete table ip vendors");
        Command.of("ip", "-batch", "-")
                .withStdin("link del wlan0\nroute del unreachable 169.254.0.0/16\n")
                .output();
        router.namespace().remove();
    }

    private static void nft(String line) throws InterruptedException {
        Command.of("nft", "-f", "-").withStdin(line + "\n").output();
    }
}

package belt.cluster.cloud;

import belt.core.shell.ShellScript;
import belt.linux.Command;
import java.util.List;

/// The operator's machine: this process's network, behind a home router.
final class Laptop {
    /// What the internet sees of it.
    static final String PUBLIC_ADDRESS = "198.51.100.2";

    /// All public addresses that it can have, as an nftables set.
    static final String POSSIBLE_ADDRESSES =
            "{ " + PUBLIC_ADDRESS + ", 198.51.100.16-198.51.100.63 }";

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

        return new Laptop(router);
    }

    void moveTo(String publicAddress) throws InterruptedException {
        Command.of(
                        "sh",
                        "-c",
                        ShellScript.load(Laptop.class, "operator-address.sh")
                                .withArguments(List.of(publicAddress))
                                .text())
                .output();
    }

    void disconnect() throws InterruptedException {

        Command.of("ip", "-batch", "-")
                .withStdin("link del wlan0\nroute del unreachable 169.254.0.0/16\n")
                .output();
        router.namespace().remove();
    }
}

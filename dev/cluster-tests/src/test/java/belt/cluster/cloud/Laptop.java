package belt.cluster.cloud;

import belt.core.shell.ShellScript;
import belt.linux.Command;
import java.nio.file.Path;
import java.util.List;

/// The operator's machine: this process's network and a private `/etc`. Its home router has no route to networks inside the laptop.
final class Laptop {
    /// What the internet sees of it.
    static final String PUBLIC_ADDRESS = "198.51.100.2";

    /// All public addresses that it can have, as an nftables set.
    static final String POSSIBLE_ADDRESSES =
            "{ " + PUBLIC_ADDRESS + ", 198.51.100.16-198.51.100.63 }";

    /// The certificate of the test bed's authority, in the laptop's trust store.
    static final Path AUTHORITY = Path.of("/etc/ssl/certs/belt-test-bed.pem");

    private final NatRouter router;

    private Laptop(NatRouter router) {
        this.router = router;
    }

    /// The bed changes routes, rules and mounts, and its addresses must lead nowhere else.
    static void requireIsolation() throws InterruptedException {
        String addresses = Command.of("ip", "-brief", "addr", "show", "scope", "global").output();
        if (addresses.contains("/") || System.getenv("HOST_NETWORK") == null) {
            throw new IllegalStateException(
                    "the fake clouds need a network of their own: run them under dev/isolated");
        }
    }

    static Laptop connect(Internet internet, Path directory, Certificates certificates)
            throws InterruptedException {
        NatRouter router = NatRouter.create(internet, "home", PUBLIC_ADDRESS);
        Command.of("ip", "-batch", "-")
                .withStdin(
                        """
                        link add wlan0 up type veth peer name lan netns home
                        addr add 192.168.178.20/24 dev wlan0
                        route add default via 192.168.178.1
                        addr add 2001:db8:1::20/64 dev wlan0 nodad
                        route add ::/0 via 2001:db8:1::1
                        route add unreachable 169.254.0.0/16
                        """)
                .output();
        router.namespace().ip("addr add 192.168.178.1/24 dev lan\nlink set lan up");
        routeIpv6(internet, router.namespace());
        // A new network namespace inherits this setting from the host.
        Command.of("sysctl", "-q", "-w", "net.ipv4.ip_forward=0").output();
        ShellScript settings =
                ShellScript.load(Laptop.class, "laptop-settings.sh")
                        .withArguments(
                                List.of(
                                        directory.resolve("etc").toString(),
                                        certificates.authority().toString(),
                                        AUTHORITY.toString(),
                                        NameServers.STUB));
        Command.of("sh", "-c", settings.text()).output();
        return new Laptop(router);
    }

    private static void routeIpv6(Internet internet, Namespace router) throws InterruptedException {
        router.ip("addr add 2001:db8::2/64 dev wan nodad\naddr add 2001:db8:1::1/64 dev lan nodad");
        router.ip("route add 2001:db8::/48 via " + Services.ADDRESS_V6);
        router.set("ipv6.conf.all.forwarding=1");
        router.nft(
                """
                table ip6 router {
                    chain passing { type filter hook forward priority filter; iifname wan ct state new drop; }
                }
                """);
        internet.namespace().ip("route add 2001:db8:1::/64 via 2001:db8::2");
    }

    void blockWebPorts() throws InterruptedException {
        router.namespace()
                .nft(
                        """
                        table inet web {
                            chain passing { type filter hook forward priority filter; tcp dport { 80, 443 } reject with tcp reset; }
                        }
                        """);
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
        Command.of("umount", "--lazy", "/etc").output();
        Command.of("ip", "-batch", "-")
                .withStdin("link del wlan0\nroute del unreachable 169.254.0.0/16\n")
                .output();
        router.namespace().remove();
    }
}

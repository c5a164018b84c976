package belt.cluster.cloud;

import belt.core.Deadline;
import belt.linux.Command;
import belt.provider.testkit.CloudGuest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A server in an office, on a link with an MTU of 1450 behind a masquerading router. The router forwards one port to its
/// SSH, for the operator alone.
public final class OwnServer {
    /// Its account, which may use `sudo`.
    public static final String USER = "admin";

    /// What the internet sees of it.
    public static final String PUBLIC_ADDRESS = "198.51.100.3";

    /// Where the operator reaches its SSH.
    public static final String SSH = PUBLIC_ADDRESS + ":2222";

    private static final String ADDRESS = "192.168.1.10";
    private static final String LAN = "192.168.1.0/24";
    private static final int MTU = 1450;

    private final Host host;
    private final NatRouter router;
    private final Namespace network;
    private final Path key;

    private OwnServer(Host host, NatRouter router, Namespace network, Path key) {
        this.host = host;
        this.router = router;
        this.network = network;
        this.key = key;
    }

    static OwnServer start(Datacentre.Ground ground) throws IOException, InterruptedException {
        NatRouter router = NatRouter.create(ground.internet(), "office", PUBLIC_ADDRESS);
        router.forward(Laptop.POSSIBLE_ADDRESSES, 2222, ADDRESS + ":22");
        Namespace network = Host.network("server");
        router.namespace().connect("lan", network, "eth0", MTU);
        router.namespace().ip("addr add 192.168.1.1/24 dev lan");
        network.ip("addr add " + ADDRESS + "/24 dev eth0\nroute add default via 192.168.1.1");

        Path key = ground.folder().resolve("server-key");
        Command.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString()).output();
        String line = Files.readString(Path.of(key + ".pub")).strip();
        var guest =
                new CloudGuest(
                        "server",
                        true,
                        0,
                        1L << 30,
                        new CloudGuest.Seed("server", USER, List.of(line), "", 0),
                        new CloudGuest.Addresses("office", LAN, LAN, ADDRESS, ""),
                        List.of(),
                        List.of());
        Host host = Host.create(ground.folder(), ground.image(), guest);
        host.start(guest, network);
        return new OwnServer(host, router, network, key);
    }

    /// Waits until its first boot is over.
    void awaitBoot() throws InterruptedException {
        Path finished =
                host.machine().layer().resolve("var/lib/cloud/instances/server/boot-finished");
        if (!Deadline.in(Duration.ofMinutes(3))
                .await(Duration.ofMillis(200), () -> Files.exists(finished))) {
            throw new IllegalStateException(
                    "the own server has not booted: " + finished + " is missing");
        }
    }

    /// The file of the private key that logs in.
    public Path key() {
        return key;
    }

    Host host() {
        return host;
    }

    void remove() throws InterruptedException {
        host.machine().remove();
        network.remove();
        router.namespace().remove();
    }
}

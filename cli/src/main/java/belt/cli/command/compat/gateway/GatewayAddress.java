package belt.cli.command.compat.gateway;

import belt.core.BeltException;
import belt.operations.workspace.discovery.HostPort;
import belt.operations.workspace.invocation.RequestProblem;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/// Where `belt manage` listens, as docker writes it: `tcp://127.0.0.1:3375`, `:3376` or `unix:///tmp/all.sock`.
sealed interface GatewayAddress {
    int USUAL_PORT = 3375;

    /// A socket of this user.
    record Socket(String path) implements GatewayAddress {}

    /// @param host an address of this machine
    record Tcp(InetAddress host, int port) implements GatewayAddress {
        /// Whether only programs of this machine reach it.
        boolean isLocal() {
            return host.getHostAddress().equals("127.0.0.1");
        }
    }

    /// @throws BeltException.InvalidInput if it is none
    static GatewayAddress parse(String text) {
        if (text.startsWith("unix://") && text.length() > "unix://".length()) {
            return new Socket(text.substring("unix://".length()));
        }
        String address = text.startsWith("tcp://") ? text.substring("tcp://".length()) : text;
        if (address.contains("/")) {
            throw bad(text);
        }
        if (address.endsWith(":0")) { // any port, for tests and scripts that read the output
            return new Tcp(host(text, address.substring(0, address.length() - 2)), 0);
        }
        HostPort parsed =
                HostPort.parse(address.startsWith(":") ? "0.0.0.0" + address : address, USUAL_PORT);
        return new Tcp(host(text, parsed.host()), parsed.port());
    }

    private static InetAddress host(String text, String host) {
        try {
            InetAddress found = InetAddress.getByName(host);
            return found.isLoopbackAddress() ? InetAddress.ofLiteral("127.0.0.1") : found;
        } catch (UnknownHostException _) {
            throw bad(text);
        }
    }

    private static BeltException bad(String text) {
        return new BeltException.InvalidInput(
                RequestProblem.BAD_VALUE,
                "--listen: '" + text + "' is neither tcp://IP:PORT nor unix://PATH");
    }

    /// What to give `docker -H`.
    ///
    /// @param bound the real port, if it listens on one
    default String url(Optional<InetSocketAddress> bound) {
        return switch (this) {
            case Socket(var path) -> "unix://" + path;
            case Tcp(var host, var port) ->
                    "tcp://"
                            + new HostPort(
                                    host.getHostAddress(),
                                    bound.map(InetSocketAddress::getPort).orElse(port));
        };
    }
}

package belt.cli.hosts;

import belt.core.BeltException;
import belt.provider.ProviderProblem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/// The provider's line to the hosts. belt finds its providers by itself, so a test can hand them nothing but a port. A request is
/// one line, `stop w1` or `boot w1 TICKET`; one byte answers it once it has taken effect.
final class HostPower implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Function<String, Host> hosts;
    private final Guests guests;
    private final ChangeGate gate;

    /// @param hosts by their names
    HostPower(Function<String, Host> hosts, Guests guests, ChangeGate gate) throws IOException {
        this.guests = guests;
        this.hosts = hosts;
        this.gate = gate;
        Thread.ofVirtual().name("power").start(this::serve);
    }

    int port() {
        return server.getLocalPort();
    }

    /// The provider's end.
    ///
    /// @param verb `start`, `stop` or `resize` for a host, `boot` or `destroy` for one of the {@link Guests}
    static void ask(int port, String verb, String host, String ticket) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream()
                    .write(
                            (verb + " " + host + " " + ticket + "\n")
                                    .getBytes(StandardCharsets.UTF_8));
            if (socket.getInputStream().read() < 0) {
                throw new IOException("no answer");
            }
        } catch (IOException e) {
            throw new BeltException.Unreachable(
                    ProviderProblem.UNAVAILABLE, "cannot " + verb + " " + host, e);
        }
    }

    private void serve() {
        try {
            while (true) {
                Socket socket = server.accept();
                Thread.ofVirtual().name("power").start(() -> answer(socket));
            }
        } catch (IOException _) {
            // closed
        }
    }

    private void answer(Socket socket) {
        try (socket) {
            var in = new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8);
            String[] words = new BufferedReader(in).readLine().split(" ", 3);
            if (gate.pass(words[1] + ": " + words[0])) {
                switch (words[0]) {
                    case "start" -> hosts.apply(words[1]).switchOn();
                    case "stop" -> hosts.apply(words[1]).switchOff();
                    case "boot" -> guests.boot(words[1], words[2]);
                    case "destroy" -> guests.destroy(words[1]);
                    default -> {} // the size is in the provider's record alone
                }
                socket.getOutputStream().write('\n');
            }
        } catch (IOException _) {
            // the provider reports it
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}

package belt.farm;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.session.SessionContext;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.Environment;
import org.apache.sshd.server.ExitCallback;
import org.apache.sshd.server.ServerBuilder;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.Command;

/// One SSH server for all simulated machines. The address that a client connects to selects the machine.
final class FarmSshd {
    private static final Pattern PID_MARK = Pattern.compile("echo (belt-pid:\\w+:)\\$\\$.*\n");

    interface Machines {
        SimulatedMachine at(String address);

        /// @param key the type and the Base64 text
        boolean accepts(SimulatedMachine machine, String key);

        /// @return the exit code
        /// @throws IOException to break the connection
        int run(Execution execution) throws Exception;
    }

    static {
        // Bouncy Castle is needed for Ed25519 keys. The JDK's other algorithms are faster.
        for (String kind : List.of("Cipher", "Mac", "MessageDigest")) {
            System.setProperty("org.apache.sshd.security.provider.BC." + kind, "none");
        }
    }

    private FarmSshd() {}

    /// Listens until the process ends.
    static void start(List<String> addresses, int port, Machines machines) throws IOException {
        Function<SessionContext, SimulatedMachine> machine =
                session ->
                        machines.at(
                                ((InetSocketAddress) session.getLocalAddress())
                                        .getAddress()
                                        .getHostAddress());
        SshServer server = SshServer.setUpDefaultServer();
        server.setHost(String.join(",", addresses));
        server.setPort(port);
        server.setKeyExchangeFactories(
                List.of(ServerBuilder.DH2KEX.apply(BuiltinDHFactories.curve25519)));
        CoreModuleProperties.TCP_NODELAY.set(server, true);
        CoreModuleProperties.SOCKET_BACKLOG.set(server, 1024);
        server.setKeyPairProvider(session -> List.of(machine.apply(session).hostKey));
        server.setPublickeyAuthenticator((_, key, session) ->
                machines.accepts(machine.apply(session), PublicKeyEntry.toString(key)));
        server.setCommandFactory((channel, line) ->
                new CommandLine(machines, machine.apply(channel.getSession()), line));
        server.start();
    }

    static KeyPair generateKey() throws GeneralSecurityException {
        return SecurityUtils.getKeyPairGenerator("Ed25519").generateKeyPair();
    }

    static KeyPair parseKey(String text) throws IOException, GeneralSecurityException {
        return SecurityUtils.getKeyPairResourceParser()
                .loadKeyPairs(null, () -> "user data", null, text)
                .iterator()
                .next();
    }

    static String publicLine(KeyPair keys) {
        return PublicKeyEntry.toString(keys.getPublic());
    }

    private static final class CommandLine implements Command {
        private final Machines machines;
        private final SimulatedMachine machine;
        private final String line;
        private InputStream in = InputStream.nullInputStream();
        private OutputStream out = OutputStream.nullOutputStream();
        private OutputStream err = OutputStream.nullOutputStream();
        private ExitCallback exit = (_, _, _) -> {};

        CommandLine(Machines machines, SimulatedMachine machine, String line) {
            this.machines = machines;
            this.machine = machine;
            this.line = line;
        }

        @Override
        public void start(ChannelSession channel, Environment environment) {
            Thread.startVirtualThread(() -> {
                try {
                    exit.onExit(run());
                } catch (IOException _) {
                    channel.getSession().close(true);
                } catch (Exception e) {
                    System.err.printf("%s: %s in %.3000s%n", machine.name, e, line);
                    exit.onExit(70);
                }
            });
        }

        private int run() throws Exception {
            // The script is the last word, with the escapes of printf %b.
            String script = Script.words(line).getLast().replace("\\0", "\\").translateEscapes();
            Matcher mark = PID_MARK.matcher(script);
            boolean marked = mark.find();
            var execution =
                    new Execution(
                            machine,
                            new Script(script.substring(marked ? mark.end() : 0).strip()),
                            line.contains("sudo"),
                            in,
                            out,
                            err);
            if (marked) {
                execution.print(mark.group(1) + "4242\n");
            }
            return machines.run(execution);
        }

        @Override
        public void destroy(ChannelSession channel) {}

        @Override
        public void setInputStream(InputStream stream) {
            in = stream;
        }

        @Override
        public void setOutputStream(OutputStream stream) {
            out = stream;
        }

        @Override
        public void setErrorStream(OutputStream stream) {
            err = stream;
        }

        @Override
        public void setExitCallback(ExitCallback callback) {
            exit = callback;
        }
    }
}

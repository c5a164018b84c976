package belt.cli.hosts;

import belt.core.ShellWords;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionContext;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.Environment;
import org.apache.sshd.server.ExitCallback;
import org.apache.sshd.server.ServerBuilder;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.Command;

/// One SSH server for all hosts, on the address of each. It takes every key, and gives belt's scripts to the host's {@link HostShell}.
/// A host that accepts no logins closes the connection.
final class HostSshd implements AutoCloseable {
    private final SshServer server = SshServer.setUpDefaultServer();
    private final Map<String, HostShell> shells = new HashMap<>();

    HostSshd(List<Host> hosts, int port, ChangeGate gate)
            throws IOException, GeneralSecurityException {
        for (Host host : hosts) {
            shells.put(host.address(), new HostShell(host, gate));
        }
        server.setHost(String.join(",", shells.keySet()));
        server.setPort(port);
        CoreModuleProperties.TCP_NODELAY.set(server, true);
        server.setKeyExchangeFactories(
                List.of(ServerBuilder.DH2KEX.apply(BuiltinDHFactories.curve25519)));
        var keys = KeyPairGenerator.getInstance("EC");
        keys.initialize(256);
        KeyPair hostKey = keys.generateKeyPair();
        server.setKeyPairProvider(KeyPairProvider.wrap(hostKey));
        hosts.forEach(host -> host.keys().hostKey = PublicKeyEntry.toString(hostKey.getPublic()));
        server.setPublickeyAuthenticator((_, key, session) ->
                shell(session).host().keys().accepts(PublicKeyEntry.toString(key)));
        server.addSessionListener(
                new SessionListener() {
                    @Override
                    public void sessionCreated(Session session) {
                        shell(session).host().keys().logins.incrementAndGet();
                        if (!shell(session).host().acceptsLogins()) {
                            session.close(true);
                        }
                    }
                });
        server.setCommandFactory((channel, line) -> new Script(shell(channel.getSession()), line));
        server.start();
    }

    private HostShell shell(SessionContext session) {
        var local = (InetSocketAddress) session.getLocalAddress();
        return Objects.requireNonNull(shells.get(local.getAddress().getHostAddress()));
    }

    @Override
    public void close() throws IOException {
        server.stop(true);
    }

    /// One command line. Its last word is a script with the escapes of `printf %b`, whose first line prints a mark and the process id.
    private static final class Script implements Command {
        private final HostShell shell;
        private final String line;
        private InputStream in = InputStream.nullInputStream();
        private OutputStream out = OutputStream.nullOutputStream();
        private OutputStream err = OutputStream.nullOutputStream();
        private ExitCallback exit = (_, _, _) -> {};

        Script(HostShell shell, String line) {
            this.shell = shell;
            this.line = line;
        }

        @Override
        public void start(ChannelSession channel, Environment environment) {
            Thread.ofVirtual()
                    .name("shell of " + shell.host().name())
                    .start(() -> {
                        try {
                            answer();
                        } catch (IOException _) { // belt is shut out or gone, or the host is off
                            channel.getSession().close(true);
                        }
                    });
        }

        private void answer() throws IOException {
            String[] parts =
                    ShellWords.split(line, IllegalArgumentException::new)
                            .getLast()
                            .replace("\\0", "\\")
                            .translateEscapes()
                            .split("\n", 2);
            write(
                    out,
                    parts[0].substring("echo ".length(), parts[0].indexOf(';'))
                                    .replace("$$", "4242")
                            + "\n");
            HostShell.Result result;
            try {
                result = shell.run(parts[1].strip(), in);
            } catch (RuntimeException e) { // the failure of the step shows it
                result = new HostShell.Result(70, e.toString());
            }
            write(result.code() == 0 ? out : err, result.text());
            exit.onExit(result.code());
        }

        private static void write(OutputStream to, String text) throws IOException {
            to.write(text.getBytes(StandardCharsets.UTF_8));
            to.flush();
        }

        @Override
        public void destroy(ChannelSession channel) {} // as on a machine, a script continues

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

package belt.provider.local.relay;

import belt.net.ProxyChoice;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// Carries one redirected connection through the host's HTTP proxy, without decrypting TLS. Other protocols, and servers
/// in `no_proxy`, are connected directly.
///
/// @param client the connection from a machine
/// @param destination where the machine wanted to connect
/// @param proxy the machine's proxy settings
record WebRelay(Socket client, InetSocketAddress destination, HostProxy proxy) {
    private static final int GREETING_MILLIS = 5_000;
    private static final int CONNECT_MILLIS = 30_000;

    /// A TLS client cannot be told why the proxy failed, so the last reason is kept in the working directory.
    private static final Path LAST_ERROR = Path.of("proxy-error");

    void run() throws IOException, InterruptedException {
        var in = new BufferedInputStream(client.getInputStream());
        in.mark(Greeting.MAX_BYTES);
        client.setSoTimeout(GREETING_MILLIS);
        Greeting greeting = Greeting.read(in);
        switch (greeting) {
            case Greeting.Tls(var name) -> {
                String host = hostOrAddress(name);
                Optional<ProxyChoice> choice = choose("https", host);
                if (choice.isPresent()) {
                    in.reset();
                    tunnel(choice.get(), host + ":" + destination.getPort(), in);
                    return;
                }
            }
            case Greeting.Http request -> {
                String host =
                        hostOrAddress(
                                request.findHeader("Host").orElse("").replaceFirst(":\\d+$", ""));
                Optional<ProxyChoice> choice = choose("http", host);
                if (choice.isPresent()) {
                    in.mark(0);
                    forward(choice.get(), host, request, in);
                    return;
                }
            }
            case Greeting.Other() -> {}
        }
        if (isResolved()) {
            in.reset();
            try (var server = new Socket()) {
                server.connect(destination, CONNECT_MILLIS);
                copyBothWays(in, server);
            }
        }
    }

    /// False if {@link NameRelay} answered with the router's address.
    private boolean isResolved() {
        return !destination.getAddress().equals(client.getLocalAddress());
    }

    private String hostOrAddress(String name) {
        return name.matches("[A-Za-z0-9.-]+") ? name : destination.getAddress().getHostAddress();
    }

    private Optional<ProxyChoice> choose(String scheme, String host) {
        return isResolved()
                        && proxy.proxies()
                                .excludes(
                                        destination.getAddress().getHostAddress(),
                                        destination.getPort())
                ? Optional.empty()
                : proxy.choose(scheme, host, destination.getPort());
    }

    private void tunnel(ProxyChoice choice, String target, InputStream in)
            throws IOException, InterruptedException {
        try (Socket server = connect(choice)) {
            send(server, choice, List.of("CONNECT " + target + " HTTP/1.1", "Host: " + target));
            server.setSoTimeout(CONNECT_MILLIS);
            String status =
                    Greeting.readHead(server.getInputStream()).lines().findFirst().orElse("");
            if (!status.matches("HTTP/\\S+ 2\\d\\d.*")) {
                throw failure(choice, "refused " + target + ": " + status);
            }
            copyBothWays(in, server);
        }
    }

    /// Proxies rarely allow tunnels to port 80. Only the first request is rewritten, so the connection must end after it.
    private void forward(ProxyChoice choice, String host, Greeting.Http request, InputStream in)
            throws IOException, InterruptedException {
        String origin =
                "http://" + host + (destination.getPort() == 80 ? "" : ":" + destination.getPort());
        var lines = new ArrayList<>(request.lines());
        lines.set(0, lines.getFirst().replaceFirst(" ", " " + origin));
        lines.removeIf(line -> line.matches("(?i)((proxy-)?connection|keep-alive):.*"));
        boolean webSocket =
                request.findHeader("Upgrade").filter("websocket"::equalsIgnoreCase).isPresent();
        lines.add(webSocket ? "Connection: Upgrade" : "Connection: close");
        try (Socket server = connect(choice)) {
            send(server, choice, lines);
            copyBothWays(in, server);
        }
    }

    private static Socket connect(ProxyChoice choice) throws IOException {
        String reason = "";
        try {
            for (InetAddress address : InetAddress.getAllByName(choice.host())) {
                var socket = new Socket();
                try {
                    socket.connect(new InetSocketAddress(address, choice.port()), CONNECT_MILLIS);
                    return socket;
                } catch (IOException e) {
                    socket.close();
                    reason = String.valueOf(e.getMessage());
                }
            }
        } catch (IOException e) {
            reason = String.valueOf(e.getMessage());
        }
        throw failure(choice, "is unreachable: " + reason);
    }

    private static IOException failure(ProxyChoice choice, String what) throws IOException {
        String message = "proxy " + choice.host() + ":" + choice.port() + " " + what;
        Files.writeString(LAST_ERROR, message + "\n");
        return new ConnectException(message);
    }

    private static void send(Socket server, ProxyChoice choice, List<String> lines)
            throws IOException {
        String head = String.join("\r\n", lines);
        if (!choice.user().isEmpty()) {
            String login = choice.user() + ":" + choice.password().reveal();
            head +=
                    "\r\nProxy-Authorization: Basic "
                            + Base64.getEncoder()
                                    .encodeToString(login.getBytes(StandardCharsets.UTF_8));
        }
        server.getOutputStream().write((head + "\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    private void copyBothWays(InputStream fromClient, Socket server)
            throws IOException, InterruptedException {
        for (Socket each : List.of(client, server)) {
            each.setSoTimeout(0);
            each.setTcpNoDelay(true);
            each.setKeepAlive(true);
        }
        InputStream fromServer = server.getInputStream();
        Thread upload = Thread.startVirtualThread(() -> copy(fromClient, server));
        copy(fromServer, client);
        upload.join();
    }

    private static void copy(InputStream from, Socket to) {
        try {
            from.transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException _) {
            try (to) {
                to.setSoLinger(
                        true, 0); // a reset, so that a partial download does not look complete
            } catch (IOException _) {
                // The other direction has closed it.
            }
        }
    }
}

package belt.cluster.cloud;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/// Carries out the `registry` command of a `dev/clouds` shell, which posts its arguments to the laptop's loopback address.
final class RegistryControl implements AutoCloseable {
    private final HttpServer server;

    RegistryControl(NetworkBed bed) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> answer(bed, exchange));
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private static void answer(NetworkBed bed, HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        try {
            Replies.text(exchange, 200, run(bed, List.of(body.split("\0"))));
        } catch (IOException | IllegalArgumentException e) {
            Replies.text(exchange, 400, "registry: " + e.getMessage() + "\n");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static String run(NetworkBed bed, List<String> words)
            throws IOException, InterruptedException {
        boolean hub = words.getFirst().equals("hub");
        Registry registry = hub ? bed.hub() : bed.privateRegistry();
        String command = words.get(1);
        String argument = words.size() > 2 ? words.get(2) : "";
        return switch (command) {
            case "push" -> {
                String reference =
                        hub && !argument.contains("/") ? "library/" + argument : argument;
                yield registry.push(reference, ContainerImage.busybox(words.getLast())) + "\n";
            }
            case "password" -> registry.password() + "\n";
            case "pulls" -> registry.pulls() + "\n";
            case "layers" -> registry.layerDownloads() + "\n";
            default -> {
                configure(registry, command, argument);
                yield "";
            }
        };
    }

    private static void configure(Registry registry, String command, String argument) {
        switch (command) {
            case "expire" -> registry.expireLogin();
            case "limit" -> registry.limitPulls(Integer.parseInt(argument));
            case "delay" -> registry.delayLayers(Duration.ofSeconds(Long.parseLong(argument)));
            case "down", "up" -> registry.setAvailable(command.equals("up"));
            default -> throw new IllegalArgumentException("there is no command '" + command + "'");
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

package belt.daemon;

import belt.engine.plugin.NetworkPlugin;
import belt.engine.plugin.PluginNetworks;
import belt.http.server.ApiServer;
import belt.http.server.Exchange;
import belt.http.server.Listener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The socket on which the node's engine finds the network driver `belt`.
final class EngineDriver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EngineDriver.class);
    private static final int MAX_REQUEST = 1 << 20;

    private final ApiServer server;

    private EngineDriver(ApiServer server) {
        this.server = server;
    }

    static EngineDriver start(PluginNetworks networks) {
        var plugin = new NetworkPlugin(networks);
        Path socket = Path.of(NetworkPlugin.SOCKET);
        try {
            Files.createDirectories(socket.getParent());
        } catch (IOException e) {
            LOG.warn("creating {} failed: containers cannot join cluster networks", socket, e);
        }
        return new EngineDriver(
                ApiServer.start(
                        List.of(new Listener.Unix(socket, "root")),
                        "belt",
                        ApiServer.HEAD_TIME,
                        exchange -> answer(plugin, exchange)));
    }

    private static void answer(NetworkPlugin plugin, Exchange exchange)
            throws IOException, InterruptedException {
        String method = exchange.path().substring(1);
        exchange.send(
                200, NetworkPlugin.CONTENT_TYPE, plugin.answer(method, exchange.body(MAX_REQUEST)));
    }

    @Override
    public void close() {
        server.close();
    }
}

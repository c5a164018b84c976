package belt.http.swarm.service;

import belt.http.server.Exchange;
import belt.model.ServiceSpec;
import belt.spec.check.NodePortCheck;
import belt.spec.json.JsonWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the ports of {@link NodePortCheck} that this node listens on.
final class NodePorts {
    private static final List<Path> TABLES =
            List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    private static final String LISTENS = "0A";

    private NodePorts() {}

    static void check(ServiceSpec spec, @Nullable ServiceSpec before) {
        NodePortCheck.check(spec, before, NodePorts::isTaken);
    }

    static void list(Exchange exchange) {
        List<String> ports =
                NodePortCheck.PORTS.stream()
                        .filter(NodePorts::isTaken)
                        .map(port -> port + "/tcp")
                        .toList();
        exchange.json(200, json -> json.object(o -> o.array("Ports", ports, JsonWriter::value)));
    }

    private static boolean isTaken(int port) {
        for (Path table : TABLES) {
            try {
                if (isTaken(Files.readAllLines(table), port)) {
                    return true;
                }
            } catch (IOException _) {
                // a kernel without IPv6 has no second table
            }
        }
        return false;
    }

    /// @param table the kernel's list of sockets: number, local address, remote address, state, all in hexadecimal
    static boolean isTaken(List<String> table, int port) {
        String end = ":%04X".formatted(port);
        return table.stream()
                .map(line -> line.strip().split("\\s+"))
                .anyMatch(words ->
                        words.length > 3 && words[1].endsWith(end) && words[3].equals(LISTENS));
    }
}

package belt.http.swarm.node;

import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.spec.json.JsonWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// What `docker info` shows of a node without an engine. The member names are the engine's.
///
/// @param hostname the node's name
/// @param beltVersion such as `1.2.0+d35f5234`
/// @param architecture as the node reports it to a cluster
/// @param cpus processors
/// @param memoryBytes of the node
/// @param labels engine labels, `key=value`
public record OwnInfo(
        String hostname,
        String beltVersion,
        String architecture,
        int cpus,
        long memoryBytes,
        List<String> labels) {
    public OwnInfo {
        labels = List.copyOf(labels);
    }

    JsonObject document() {
        try {
            return JsonObject.parse(JsonBodies.bytes(this::write));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(JsonWriter json) {
        json.object(o -> {
            o.text("ID", "");
            for (String count :
                    List.of(
                            "Containers",
                            "ContainersRunning",
                            "ContainersPaused",
                            "ContainersStopped",
                            "Images")) {
                o.number(count, 0);
            }
            o.text("Driver", "");
            o.object(
                    "Plugins",
                    p ->
                            List.of("Volume", "Network", "Authorization", "Log")
                                    .forEach(kind ->
                                            p.array(kind, List.<String>of(), JsonWriter::value)));
            o.text("KernelVersion", System.getProperty("os.version", ""));
            o.text("OperatingSystem", "linux");
            o.text("OSType", "linux");
            o.text("Architecture", architecture);
            o.number("NCPU", cpus);
            o.number("MemTotal", memoryBytes);
            o.text("Name", hostname);
            o.array("Labels", labels, JsonWriter::value);
            o.flag("ExperimentalBuild", false);
            o.text("ServerVersion", "belt " + beltVersion);
            o.nothing("Warnings");
        });
    }
}

package belt.engine;

import belt.core.json.JsonObject;
import belt.model.PortHolder;
import belt.model.PrivatePort;
import belt.model.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A running container and the ports of its node that the engine has bound for it.
///
/// @param project its Compose project; may be empty
/// @param task whether it belongs to a service of the cluster
public record RunningContainer(
        String id, String name, String project, boolean task, List<PortHolder> ports) {

    /// @param json an element of `GET /containers/json`
    static RunningContainer of(JsonObject json) {
        String name = json.texts("Names").stream().findFirst().orElse("").replaceFirst("^/", "");
        JsonObject labels = json.object("Labels");
        String project = labels.text("com.docker.compose.project");
        var ports = new ArrayList<PortHolder>();
        for (JsonObject port : json.objects("Ports")) {
            if ((int) port.number("PublicPort") > 0) {
                ports.add(
                        new PortHolder(
                                PrivatePort.parseAddress(port.text("IP")).orElse(""),
                                (int) port.number("PublicPort"),
                                Protocol.valueOf(port.text("Type").toUpperCase(Locale.ROOT)),
                                name,
                                project,
                                ""));
            }
        }
        return new RunningContainer(
                json.text("Id"),
                name,
                project,
                labels.has("com.docker.swarm.task.id"),
                List.copyOf(ports));
    }
}

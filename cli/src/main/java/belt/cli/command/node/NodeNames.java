package belt.cli.command.node;

import belt.cli.command.Call;
import belt.cli.command.Globals;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.workspace.state.Selector;
import java.util.ArrayList;
import java.util.List;

/// The nodes that a command names: by selector, id, an id's beginning, or `self` for the one that answers.
public final class NodeNames {
    private NodeNames() {}

    /// @param words the operator's; none means `self`
    /// @throws BeltException.NotFound naming the nearest nodes
    static List<NodeSummary> require(Call call, Apis.Reached manager, List<String> words) {
        ClusterClient client = manager.client();
        if (!Selector.of(words, call.get(Globals.MAX_NAMES)).namesOnly()) {
            return new AccessWiring(call.invocation())
                    .selection()
                    .nodes(words, client.nodes().list());
        }
        var nodes = new ArrayList<NodeSummary>();
        List<String> names = call.names(words.isEmpty() ? List.of("self") : words);
        for (String name : names) {
            nodes.add(require(client, name.equals("self") ? client.system().node().id() : name));
        }
        return nodes;
    }

    /// @param name id, host name, or an id's beginning
    /// @throws BeltException.NotFound naming the nearest nodes
    public static NodeSummary require(ClusterClient client, String name) {
        try {
            return client.nodes().require(name);
        } catch (BeltException.NotFound e) {
            String hint =
                    Nearest.hint(
                            name,
                            client.nodes().list().stream().map(NodeSummary::hostname).toList());
            throw (hint.isEmpty() ? e : e.withDetail(hint)).withRemedy("belt node ls");
        } catch (BeltException.InvalidInput e) {
            List<String> same =
                    client.nodes().list().stream()
                            .filter(node -> node.hostname().equalsIgnoreCase(name))
                            .map(node -> node.id() + " is " + node.stateText())
                            .toList();
            throw same.size() < 2
                    ? e
                    : e.withDetail("name it by its id: " + String.join(", ", same))
                            .withRemedy("belt node ls");
        }
    }
}

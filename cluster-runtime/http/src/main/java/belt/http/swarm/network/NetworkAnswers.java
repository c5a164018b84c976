package belt.http.swarm.network;

import belt.http.json.Json;
import java.util.List;

/// Reads responses of engines and managers about networks and containers; missing members count as empty.
final class NetworkAnswers {
    private NetworkAnswers() {}

    static List<Json> elements(Json array) {
        return array instanceof Json.Arr(var elements) ? elements : List.of();
    }

    static String text(Json object, String member) {
        return object instanceof Json.Obj(var members)
                        && members.get(member) instanceof Json.Text(var text)
                ? text
                : "";
    }

    static String label(Json object, String name) {
        return object instanceof Json.Obj(var members)
                        && members.get("Labels") instanceof Json.Obj labels
                ? text(labels, name)
                : "";
    }
}

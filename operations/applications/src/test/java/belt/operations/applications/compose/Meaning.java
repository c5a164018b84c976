package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import belt.operations.applications.stack.Requests;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Takes from requests what only tells how something was written, since Compose's output spells defaults out, sorts some lists
/// and has no files that nothing uses.
final class Meaning {
    private Meaning() {}

    static Map<String, JsonObject> of(Map<String, JsonObject> requests) {
        var all = new TreeMap<String, JsonObject>();
        requests.forEach((name, body) ->
                all.put(
                        name,
                        name.startsWith("services ")
                                ? service(body)
                                : name.startsWith("networks ")
                                        ? body.put(
                                                sorted(body.objects("IPAM", "Config")),
                                                "IPAM",
                                                "Config")
                                        : body));
        Collection<String> used =
                Requests.values(all).entrySet().stream()
                        .filter(each -> each.getKey().matches(".*(Secret|Config)Name"))
                        .map(each ->
                                (each.getKey().endsWith("SecretName") ? "secrets " : "configs ")
                                        + each.getValue())
                        .toList();
        all.keySet().removeIf(name -> name.matches("(secrets|configs) .*") && !used.contains(name));
        return all;
    }

    private static JsonObject service(JsonObject spec) {
        List<JsonObject> ports = spec.objects("EndpointSpec", "Ports");
        for (JsonObject port : ports) {
            port.put(port.has("Protocol") ? port.text("Protocol") : "tcp", "Protocol");
            port.put(port.has("PublishMode") ? port.text("PublishMode") : "ingress", "PublishMode");
        }
        List<JsonObject> mounts = spec.objects(Requests.container("Mounts"));
        mounts.forEach(
                mount -> mount.put(Path.of(mount.text("Target")).normalize().toString(), "Target"));
        List<JsonObject> secrets = spec.objects(Requests.container("Secrets"));
        secrets.forEach(secret ->
                secret.put(
                        Path.of("/run/secrets").resolve(secret.text("File", "Name")).toString(),
                        "File",
                        "Name"));
        List<JsonObject> networks = spec.objects("TaskTemplate", "Networks");
        networks.forEach(network -> set(network, "Aliases"));
        set(spec, Requests.container("Hosts"));
        set(spec, "TaskTemplate", "Placement", "Constraints");
        return spec.put(sorted(ports), "EndpointSpec", "Ports")
                .put(sorted(mounts), Requests.container("Mounts"))
                .put(sorted(secrets), Requests.container("Secrets"))
                .put(networks, "TaskTemplate", "Networks");
    }

    private static void set(JsonObject object, String... path) {
        object.put(object.texts(path).stream().sorted().distinct().toList(), path);
    }

    private static List<JsonObject> sorted(List<JsonObject> list) {
        return list.stream()
                .sorted(Comparator.comparing(each -> Requests.values(Map.of("", each)).toString()))
                .toList();
    }

    /// With only those lists sorted whose order `docker stack deploy` leaves to chance.
    static Map<String, JsonObject> inOrder(Map<String, JsonObject> requests) {
        for (JsonObject spec : requests.values()) {
            for (String[] path :
                    List.of(
                            new String[] {"EndpointSpec", "Ports"},
                            Requests.container("Secrets"),
                            Requests.container("Configs"))) {
                spec.put(sorted(spec.objects(path)), path);
            }
        }
        return requests;
    }
}

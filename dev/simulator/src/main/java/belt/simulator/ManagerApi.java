package belt.simulator;

import belt.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The benchmark's requests to a manager. All are regular client requests.
public final class ManagerApi {
    private final UnixHttp http;

    public ManagerApi(Path socket) {
        this.http = new UnixHttp(socket);
    }

    public boolean answers() {
        try {
            http.send("GET", "/belt/v1/node", "");
            return true;
        } catch (IOException | SimulationFailed e) {
            return false; // not listening yet
        }
    }

    /// Initialises the cluster.
    ///
    /// @param availability `active`, or `drain` for a manager that runs no tasks
    public void init(String address, String availability) throws IOException, SimulationFailed {
        http.send(
                "POST",
                "/v1.45/swarm/init",
                "{\"AdvertiseAddr\":\"%s\",\"Availability\":\"%s\"}"
                        .formatted(address, availability));
    }

    public void join(String address, String leader, String token, String availability)
            throws IOException, SimulationFailed {
        http.send(
                "POST",
                "/v1.45/swarm/join",
                "{\"AdvertiseAddr\":\"%s\",\"RemoteAddrs\":[\"%s\"],\"JoinToken\":\"%s\",\"Availability\":\"%s\"}"
                        .formatted(address, leader, token, availability));
    }

    /// Removes the cluster's networks from the host.
    void leave() throws IOException, SimulationFailed {
        http.send("POST", "/v1.45/swarm/leave?force=true", "");
    }

    /// Reads the list of nodes, as `docker node ls` does.
    void nodes() throws IOException, SimulationFailed {
        http.discard("/v1.45/nodes");
    }

    /// @param role `Worker` or `Manager`
    public String token(String role) throws IOException, SimulationFailed {
        return http.send("GET", "/v1.45/swarm", "").object("JoinTokens").text(role);
    }

    /// Reads the list of services, as `docker service ls` does.
    void services() throws IOException, SimulationFailed {
        http.discard("/v1.45/services?status=true");
    }

    /// Sets a label of a manager's node.
    void label(String node) throws IOException, SimulationFailed {
        http.send(
                "POST",
                "/v1.45/nodes/" + node + "/update?version=" + version("nodes/" + node),
                "{\"Role\":\"manager\",\"Availability\":\"drain\",\"Labels\":{\"probe\":\"%d\"}}"
                        .formatted(System.nanoTime()));
    }

    private long version(String object) throws IOException, SimulationFailed {
        return http.send("GET", "/v1.45/" + object, "").object("Version").number("Index");
    }

    /// Makes the network of {@link SimulatedService}, and an ingress network that is as large.
    void createNetworks() throws IOException, SimulationFailed {
        String body =
                "{\"Name\":\"%s\",\"Driver\":\"overlay\",\"Ingress\":%b,\"IPAM\":{\"Config\":[{\"Subnet\":\"%s\"}]}}";
        http.send("DELETE", "/v1.45/networks/ingress", "");
        http.send(
                "POST", "/v1.45/networks/create", body.formatted("ingress", true, "10.64.0.0/12"));
        http.send(
                "POST",
                "/v1.45/networks/create",
                body.formatted(SimulatedService.NETWORK, false, "10.96.0.0/12"));
    }

    /// @return the service's id
    String create(SimulatedService service) throws IOException, SimulationFailed {
        return http.send("POST", "/v1.45/services/create", service.json()).text("ID");
    }

    void update(SimulatedService service) throws IOException, SimulationFailed {
        String path = "services/" + service.name();
        http.send("POST", "/v1.45/" + path + "/update?version=" + version(path), service.json());
    }

    /// The numbers of `/metrics`, by their names with labels.
    Map<String, Double> metrics() throws IOException, SimulationFailed {
        return http.text("/metrics")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .collect(
                        Collectors.toMap(
                                line -> line.substring(0, line.lastIndexOf(' ')),
                                line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)),
                                (first, _) -> first));
    }

    /// How many tasks the cluster has in states that begin so.
    long tasks(String state) throws IOException, SimulationFailed {
        return metrics().entrySet().stream()
                .filter(each -> each.getKey().startsWith("belt_cluster_tasks{state=\"" + state))
                .mapToLong(each -> each.getValue().longValue())
                .sum();
    }

    void removeNode(String id) throws IOException, SimulationFailed {
        http.send("DELETE", "/v1.45/nodes/" + id + "?force=true", "");
    }

    void remove(String service) throws IOException, SimulationFailed {
        http.send("DELETE", "/v1.45/services/" + service, "");
    }

    /// How many tasks of the service the leader's store shows as running.
    long running(String service) throws IOException, SimulationFailed {
        String filters =
                URLEncoder.encode("{\"id\":[\"" + service + "\"]}", StandardCharsets.UTF_8);
        List<JsonObject> services = http.list("/v1.45/services?status=true&filters=" + filters);
        return services.size() == 1
                ? services.getFirst().object("ServiceStatus").number("RunningTasks")
                : -1;
    }

    long term() throws IOException, SimulationFailed {
        return http.send("GET", "/belt/v1/raft", "").number("Term");
    }

    public boolean leads() throws IOException, SimulationFailed {
        return http.send("GET", "/belt/v1/raft", "").text("Role").equals("leader");
    }

    /// A manager's progress in the log.
    ///
    /// @param entries index of the last applied entry
    /// @param bytes size of the entries applied since it started
    record LogPosition(long entries, long bytes) {}

    LogPosition log() throws IOException, SimulationFailed {
        JsonObject raft = http.send("GET", "/belt/v1/raft", "");
        return new LogPosition(raft.number("Applied"), raft.number("AppliedBytes"));
    }
}

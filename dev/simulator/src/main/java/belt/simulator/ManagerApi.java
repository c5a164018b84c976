package belt.simulator;

import belt.http.json.Json;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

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
        return text(member(member(http.send("GET", "/v1.45/swarm", ""), "JoinTokens"), role));
    }

    /// @return the service's id
    String create(String name, int replicas) throws IOException, SimulationFailed {
        String body =
                """
                {"Name":"%s","TaskTemplate":{"ContainerSpec":{"Image":"hello:latest"}},
                 "Mode":{"Replicated":{"Replicas":%d}}}\
                """
                        .formatted(name, replicas);
        return text(member(http.send("POST", "/v1.45/services/create", body), "ID"));
    }

    void remove(String service) throws IOException, SimulationFailed {
        http.send("DELETE", "/v1.45/services/" + service, "");
    }

    /// How many tasks of the service the leader's store shows as running.
    long running(String service) throws IOException, SimulationFailed {
        String filters =
                URLEncoder.encode("{\"id\":[\"" + service + "\"]}", StandardCharsets.UTF_8);
        Json answer = http.send("GET", "/v1.45/services?status=true&filters=" + filters, "");
        return answer instanceof Json.Arr(var services) && services.size() == 1
                ? number(member(member(services.getFirst(), "ServiceStatus"), "RunningTasks"))
                : -1;
    }

    long term() throws IOException, SimulationFailed {
        return number(member(http.send("GET", "/belt/v1/raft", ""), "Term"));
    }

    public boolean leads() throws IOException, SimulationFailed {
        Json raft = http.send("GET", "/belt/v1/raft", "");
        return raft instanceof Json.Obj(var members)
                && members.get("Role") instanceof Json.Text(var role)
                && role.equals("leader");
    }

    /// A manager's progress in the log.
    ///
    /// @param entries index of the last applied entry
    /// @param bytes size of the entries applied since it started
    record LogPosition(long entries, long bytes) {}

    LogPosition log() throws IOException, SimulationFailed {
        Json raft = http.send("GET", "/belt/v1/raft", "");
        return new LogPosition(
                number(member(raft, "Applied")), number(member(raft, "AppliedBytes")));
    }

    private static Json member(Json json, String name) throws SimulationFailed {
        Json found = json instanceof Json.Obj(var members) ? members.get(name) : null;
        if (found == null) {
            throw new SimulationFailed("an answer has no " + name);
        }
        return found;
    }

    private static String text(Json json) throws SimulationFailed {
        if (json instanceof Json.Text(var value)) {
            return value;
        }
        throw new SimulationFailed("an answer has no text where one is due");
    }

    private static long number(Json json) throws SimulationFailed {
        if (json instanceof Json.Num(var digits)) {
            return Long.parseLong(digits);
        }
        throw new SimulationFailed("an answer has no number where one is due");
    }
}

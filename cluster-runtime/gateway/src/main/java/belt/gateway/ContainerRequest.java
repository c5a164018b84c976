package belt.gateway;

import belt.core.json.Json;
import belt.core.json.JsonObject;
import belt.core.json.JsonReader;
import belt.gateway.placement.Expression;
import belt.gateway.placement.Need;
import belt.spec.ApiError;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// A request for a new container.
///
/// @param need what it asks of its node
/// @param body what the node's engine gets: without the conditions, which would be variables of the container, and without
///     nodes in front of names
/// @param warnings for the user
record ContainerRequest(Need need, JsonObject body, List<String> warnings) {
    private static final String LABEL = "com.docker.swarm.";
    private static final String CONSTRAINT = "constraint";
    private static final String AFFINITY = "affinity";
    private static final String RESCHEDULE = "reschedule";

    /// Networks that every engine has.
    private static final Set<String> BUILT_IN =
            Set.of("", "default", "bridge", "host", "none", "nat");

    /// Reads one.
    ///
    /// @param sent changed
    /// @param nodes the names of all nodes
    /// @throws ApiError 400 for a condition that cannot be read
    static ContainerRequest read(JsonObject sent, Set<String> nodes) {
        return new Reading(sent, nodes).result();
    }

    private static final class Reading {
        private final JsonObject body;
        private final Set<String> nodes;
        private final List<Expression> constraints = new ArrayList<>();
        private final Set<String> containers = new LinkedHashSet<>();
        private final Set<String> networks = new LinkedHashSet<>();
        private final Set<String> volumes = new LinkedHashSet<>();
        private final List<String> warnings = new ArrayList<>();

        Reading(JsonObject body, Set<String> nodes) {
            this.body = body;
            this.nodes = nodes;
        }

        ContainerRequest result() {
            List<String> asked = conditions(CONSTRAINT, "constraints");
            List<Expression> affinities = parsed(AFFINITY, conditions(AFFINITY, "affinities"));
            constraints.addAll(parsed(CONSTRAINT, asked));
            if (!conditions(RESCHEDULE, "reschedule-policies").isEmpty()) {
                warnings.add(
                        "the container is not rescheduled when its node fails: use belt service create for rescheduling");
            }
            containers();
            networks();
            volumes();
            JsonObject host = body.object("HostConfig");
            var need =
                    new Need(
                            constraints,
                            affinities,
                            new Need.Companions(
                                    List.copyOf(containers),
                                    List.copyOf(networks),
                                    List.copyOf(volumes)),
                            HostPorts.asked(host, body.object("ExposedPorts").members().keySet()),
                            Reservations.of(host));
            return new ContainerRequest(need, body, warnings);
        }

        /// Takes conditions from the variables, and adds them to the label that tells what was asked for.
        private List<String> conditions(String kind, String label) {
            var found = new ArrayList<String>();
            String known = body.text("Labels", LABEL + label);
            if (!known.isEmpty()) {
                found.addAll(list(label, known));
            }
            var rest = new ArrayList<String>();
            for (String variable : body.texts("Env")) {
                if (variable.startsWith(kind + ":")) {
                    found.add(variable.substring(kind.length() + 1));
                } else {
                    rest.add(variable);
                }
            }
            if (rest.size() < body.texts("Env").size()) {
                body.put(rest, "Env");
                body.put(Json.compact(found), "Labels", LABEL + label);
            }
            return found;
        }

        private static List<String> list(String label, String json) {
            try {
                if (JsonReader.parse(json) instanceof List<?> list) {
                    return list.stream().map(String::valueOf).toList();
                }
            } catch (JsonReader.Malformed _) {
                // said below
            }
            throw ApiError.badRequest(
                    "label " + LABEL + label + " is not a JSON list of strings: " + json);
        }

        private static List<Expression> parsed(String kind, List<String> texts) {
            try {
                return texts.stream().map(Expression::parse).toList();
            } catch (IllegalArgumentException e) {
                throw ApiError.badRequest(kind + ": " + e.getMessage());
            }
        }

        private void containers() {
            for (String member : List.of("VolumesFrom", "Links")) {
                var own = new ArrayList<String>();
                for (String each : body.texts("HostConfig", member)) {
                    String local = local(each);
                    containers.add(local.replaceFirst(":.*", ""));
                    own.add(local);
                }
                if (!own.isEmpty()) {
                    body.put(own, "HostConfig", member);
                }
            }
            for (String member : List.of("NetworkMode", "IpcMode", "PidMode")) {
                String mode = body.text("HostConfig", member);
                if (mode.startsWith("container:")) {
                    String container = local(mode.substring("container:".length()));
                    containers.add(container);
                    body.put("container:" + container, "HostConfig", member);
                }
            }
        }

        private void networks() {
            String mode = body.text("HostConfig", "NetworkMode");
            if (!mode.startsWith("container:") && !BUILT_IN.contains(mode)) {
                String network = local(mode);
                networks.add(network);
                body.put(network, "HostConfig", "NetworkMode");
            }
            JsonObject endpoints = body.object("NetworkingConfig", "EndpointsConfig");
            for (String name : List.copyOf(endpoints.members().keySet())) {
                if (!BUILT_IN.contains(name)) {
                    String network = local(name);
                    networks.add(network);
                    if (!network.equals(name)) {
                        endpoints.put(endpoints.object(name), network).remove(name);
                        body.put(endpoints, "NetworkingConfig", "EndpointsConfig");
                    }
                }
            }
        }

        private void volumes() {
            var binds = new ArrayList<String>();
            for (String bind : body.texts("HostConfig", "Binds")) {
                boolean named = !bind.startsWith("/") && bind.contains(":");
                String local = named ? local(bind) : bind;
                if (named) {
                    volumes.add(local.substring(0, local.indexOf(':')));
                }
                binds.add(local);
            }
            if (!binds.isEmpty()) {
                body.put(binds, "HostConfig", "Binds");
            }
            var mounts = new ArrayList<JsonObject>();
            for (JsonObject mount : body.objects("HostConfig", "Mounts")) {
                if (mount.text("Type").equals("volume") && !mount.text("Source").isEmpty()) {
                    String volume = local(mount.text("Source"));
                    volumes.add(volume);
                    mount.put(volume, "Source");
                }
                mounts.add(mount);
            }
            if (!mounts.isEmpty()) {
                body.put(mounts, "HostConfig", "Mounts");
            }
        }

        /// The name on its node: `node1/data` means the volume `data` of `node1`, and binds the container to that node.
        private String local(String name) {
            int slash = name.indexOf('/');
            if (slash <= 0 || !nodes.contains(name.substring(0, slash))) {
                return name;
            }
            constraints.add(new Expression("node", true, name.substring(0, slash), false));
            return name.substring(slash + 1);
        }
    }
}

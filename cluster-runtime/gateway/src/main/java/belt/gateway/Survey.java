package belt.gateway;

import belt.core.json.JsonObject;
import belt.gateway.placement.Candidate;
import belt.gateway.placement.Need;
import belt.gateway.placement.Port;
import belt.gateway.placement.Resources;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Asks all nodes what the choice of one depends on.
final class Survey {
    private static final long BILLION = 1_000_000_000;

    private final Fleet fleet;

    /// What a container's configuration takes of its node does not change, but for `docker update`: asked once for each id.
    private final Map<String, Taken> known = new ConcurrentHashMap<>();

    private record Taken(Resources reserved, List<Port> ports) {}

    /// What a node says of itself.
    ///
    /// @param info of its engine
    /// @param shared the networks that it has in common with other nodes
    record Seen(JsonObject info, Candidate.Holdings holdings, Set<String> shared) {}

    /// What the cluster knows of a node.
    private record ClusterNode(Map<String, String> labels, String availability) {}

    Survey(Fleet fleet) {
        this.fleet = fleet;
    }

    /// Forgets what a container takes, since it was changed.
    void forget(String id) {
        known.remove(id);
    }

    /// All nodes as candidates for a container.
    ///
    /// @param need tells which lists are needed
    Map<Member, Candidate> candidates(Need need) throws InterruptedException {
        Fleet.Replies<Seen> replies = fleet.all(member -> look(member, need));
        Map<String, ClusterNode> nodes = clusterNodes(replies);
        var shared = new HashSet<String>();
        replies.done().values().forEach(each -> shared.addAll(each.shared()));
        var candidates = new LinkedHashMap<Member, Candidate>();
        for (Member member : fleet.members()) {
            Seen seen = replies.done().get(member);
            candidates.put(
                    member,
                    seen == null
                            ? silent(member, replies)
                            : candidate(member, seen, nodes, shared));
        }
        return candidates;
    }

    private static Candidate silent(Member member, Fleet.Replies<?> replies) {
        IOException problem = replies.failed().get(member);
        return new Candidate(
                member.name(),
                member.id(),
                problem == null ? "was just added" : String.valueOf(problem.getMessage()),
                Map.of(),
                Resources.NONE,
                Candidate.Holdings.NONE);
    }

    /// A worker lists the cluster's networks only while it uses them: the managers' list counts for it too.
    private static Candidate candidate(
            Member member, Seen seen, Map<String, ClusterNode> nodes, Set<String> shared) {
        JsonObject info = seen.info();
        Map<String, String> labels = labels(info);
        Candidate.Holdings holdings = seen.holdings();
        ClusterNode node = nodes.get(info.text("Swarm", "NodeID"));
        String trouble = "";
        if (node != null) {
            labels.putAll(node.labels());
            holdings = holdings.withNetworks(shared);
            trouble =
                    switch (node.availability()) {
                        case "drain" -> "is drained";
                        case "pause" -> "is paused";
                        default -> "";
                    };
        }
        return new Candidate(member.name(), member.id(), trouble, labels, total(info), holdings);
    }

    /// An engine's labels and, as classic Swarm had them, what it is.
    static Map<String, String> labels(JsonObject info) {
        var labels = new LinkedHashMap<String, String>();
        for (String fact : List.of("Driver", "KernelVersion", "OperatingSystem")) {
            if (info.has(fact)) {
                String key = fact.equals("Driver") ? "storagedriver" : fact;
                labels.put(key.toLowerCase(Locale.ROOT), info.text(fact));
            }
        }
        for (String label : info.texts("Labels")) {
            int at = label.indexOf('=');
            labels.put(
                    at < 0 ? label : label.substring(0, at), at < 0 ? "" : label.substring(at + 1));
        }
        return labels;
    }

    static Resources total(JsonObject info) {
        return new Resources(info.number("NCPU") * BILLION, info.number("MemTotal"));
    }

    /// A node's engine and its containers, and of the other lists those that the need is about.
    Seen look(Member member, Need need) throws IOException {
        JsonObject info = JsonObject.parse(member.get("/info"));
        List<JsonObject> list = JsonObject.parseList(member.get("/containers/json?all=1"));
        var containers = new ArrayList<Candidate.Placed>();
        for (JsonObject each : list) {
            containers.add(placed(member, each));
        }
        boolean images =
                need.affinities().stream().anyMatch(each -> each.key().equalsIgnoreCase("image"));
        var networks = new HashSet<String>();
        var shared = new HashSet<String>();
        if (!need.companions().networks().isEmpty()) {
            for (JsonObject network : JsonObject.parseList(member.get("/networks"))) {
                Set<String> known = network.text("Scope").equals("local") ? networks : shared;
                known.add(network.text("Name"));
                known.add(network.text("Id"));
            }
            networks.addAll(shared);
        }
        boolean volumes = !need.companions().volumes().isEmpty();
        return new Seen(
                info,
                new Candidate.Holdings(
                        containers,
                        images ? images(member) : Set.of(),
                        networks,
                        volumes ? volumes(member) : Set.of()),
                shared);
    }

    private Candidate.Placed placed(Member member, JsonObject listed) throws IOException {
        String id = listed.text("Id");
        Taken taken = known.get(id);
        if (taken == null) {
            taken = taken(member, id);
            known.put(id, taken);
        }
        var ports = new ArrayList<>(taken.ports());
        for (JsonObject port : listed.objects("Ports")) { // with those that the engine chose
            if (port.number("PublicPort") > 0) {
                int number = (int) port.number("PublicPort");
                ports.add(new Port(number, port.text("Type"), port.text("IP")));
            }
        }
        List<String> names =
                listed.texts("Names").stream().map(name -> name.replaceFirst("^/", "")).toList();
        return new Candidate.Placed(id, names, listed.textMap("Labels"), taken.reserved(), ports);
    }

    private static Taken taken(Member member, String id) throws IOException {
        try {
            JsonObject container =
                    JsonObject.parse(member.get("/containers/" + Target.segment(id) + "/json"));
            JsonObject host = container.object("HostConfig");
            Set<String> exposed = container.object("Config", "ExposedPorts").members().keySet();
            return new Taken(Reservations.of(host), HostPorts.asked(host, exposed));
        } catch (Member.Refusal _) { // removed since it was listed
            return new Taken(Resources.NONE, List.of());
        }
    }

    private static Set<String> images(Member member) throws IOException {
        var images = new HashSet<String>();
        for (JsonObject image : JsonObject.parseList(member.get("/images/json"))) {
            images.add(image.text("Id"));
            for (String tag : image.texts("RepoTags")) {
                images.add(tag);
                images.add(tag.replaceFirst(":[^:/]*$", ""));
            }
            images.addAll(image.texts("RepoDigests"));
        }
        return images;
    }

    private static Set<String> volumes(Member member) throws IOException {
        var volumes = new HashSet<String>();
        for (JsonObject volume : JsonObject.parse(member.get("/volumes")).objects("Volumes")) {
            volumes.add(volume.text("Name"));
        }
        return volumes;
    }

    /// The nodes of the cluster that the engines are in, by their ids in it; none if they are in none.
    private static Map<String, ClusterNode> clusterNodes(Fleet.Replies<Seen> replies) {
        var nodes = new HashMap<String, ClusterNode>();
        for (Map.Entry<Member, Seen> each : replies.done().entrySet()) {
            if (nodes.isEmpty() && each.getValue().info().flag("Swarm", "ControlAvailable")) {
                try {
                    for (JsonObject node : JsonObject.parseList(each.getKey().get("/nodes"))) {
                        nodes.put(
                                node.text("ID"),
                                new ClusterNode(
                                        node.textMap("Spec", "Labels"),
                                        node.text("Spec", "Availability")));
                    }
                } catch (IOException _) {
                    // the next manager may know a leader
                }
            }
        }
        return nodes;
    }
}

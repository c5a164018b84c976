package belt.http.dto;

import belt.model.Availability;
import belt.model.ContainerFeatures;
import belt.model.EngineDescription;
import belt.model.ManagerPeer;
import belt.model.Membership;
import belt.model.MinimumVersion;
import belt.model.Node;
import belt.model.NodeCondition;
import belt.model.NodeDescription;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.placement.HostFacts;
import belt.spec.json.JsonWriter;
import belt.spec.json.NodeSpecJson;
import belt.spec.json.TaskSpecJson;
import belt.spec.json.Words;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes a `Node` and reads a `NodeSpec`.
public final class NodeJson {
    /// What the leader knows about a node in addition to its record.
    ///
    /// @param leader whether it is the leader
    /// @param reachable whether the leader heard from it recently
    /// @param drainedFrom the availability that an unfinished drain may restore; null if there is none
    public record Standing(boolean leader, boolean reachable, @Nullable Availability drainedFrom) {}

    /// Members that most nodes have in common, and that a list for `belt` leaves out where they are those of the node before. It marks
    /// omitted features with an empty list.
    public enum Part {
        SPEC(Node::spec),
        PLATFORM(node -> node.description().platform()),
        RESOURCES(node -> node.description().resources()),
        ENGINE(node -> node.description().engine()),
        TLS(node -> node.description().tls()),
        FEATURES(node -> features(node.description()));

        @SuppressWarnings("ImmutableEnumChecker") // accessors
        private final Function<Node, Object> value;

        Part(Function<Node, Object> value) {
            this.value = value;
        }

        public boolean isSame(Node one, Node other) {
            return value.apply(one).equals(value.apply(other));
        }
    }

    private NodeJson() {}

    /// Writes a node as a JSON value.
    public static void write(JsonWriter out, Node node, Standing standing) {
        write(out, node, standing, _ -> false);
    }

    /// The same without some parts.
    public static void write(
            JsonWriter out, Node node, Standing standing, Predicate<Part> omitted) {
        out.object(o -> {
            MetaJson.members(o, node.id().value(), node.meta());
            if (!omitted.test(Part.SPEC)) {
                o.object("Spec", s -> NodeSpecJson.members(s, node.spec()));
            }
            o.object(
                    "Description",
                    d -> {
                        description(d, node.description(), omitted);
                        writeConditions(d, node.conditions(), node.description().hostname());
                        if (!omitted.test(Part.TLS)) {
                            tls(d, node.description());
                        }
                    });
            o.object(
                    "Status",
                    s -> {
                        NodeStatus status = status(node);
                        s.text("State", Words.of(status.state()));
                        s.textIfAny("Message", status.message());
                        s.textIfAny("Addr", status.address());
                    });
            if (node.membership() == Membership.PENDING) {
                o.text("Membership", Words.of(node.membership())); // not part of Docker's API
            }
            Availability former = standing.drainedFrom();
            if (former != null) {
                o.text("BeltDrainedFrom", Words.of(former));
            }
            manager(o, node.manager(), standing);
        });
    }

    /// A node's status for Docker's clients: with a dead engine it is down. In belt its `exec` tasks keep running.
    public static NodeStatus status(Node node) {
        NodeStatus status = node.status();
        String problem = node.description().engine().problem();
        return status.state() == NodeState.READY && !problem.isEmpty()
                ? new NodeStatus(NodeState.DOWN, problem, status.address())
                : status;
    }

    private static void description(
            JsonWriter o, NodeDescription description, Predicate<Part> omitted) {
        o.textIfAny("Hostname", description.hostname());
        if (!omitted.test(Part.PLATFORM)) {
            o.object(
                    "Platform",
                    p -> {
                        p.textIfAny("Architecture", description.platform().architecture());
                        p.textIfAny("OS", description.platform().os());
                    });
        }
        if (!omitted.test(Part.RESOURCES)) {
            o.object("Resources", r -> TaskSpecJson.resources(r, description.resources()));
        }
        if (!omitted.test(Part.ENGINE)) {
            o.object("Engine", e -> engine(e, description.engine()));
        }
        // these are not part of Docker's API
        o.textIfAny("BeltSSHHostKey", description.sshHostKey());
        o.textIfAny("BeltSite", description.site());
        o.textIfAny("BeltPublicAddr", description.publicAddress());
        o.number("BeltMTU", description.mtu());
        List<String> features = features(description);
        if (omitted.test(Part.FEATURES)) {
            o.array("BeltFeatures", List.<String>of(), (_, _) -> {});
        } else {
            o.textsIfAny("BeltFeatures", features);
        }
        featureFlags(o, features);
    }

    private static List<String> features(NodeDescription description) {
        return description.tunnelKey().isEmpty()
                ? description.features()
                : Stream.concat(description.features().stream(), Stream.of(HostFacts.WIREGUARD))
                        .toList();
    }

    /// The form in which belt 0.4.0 reads the features.
    private static void featureFlags(JsonWriter o, List<String> features) {
        o.flagIfTrue("BeltTicketSpecs", features.contains(MinimumVersion.FEATURE));
        o.flagIfTrue("BeltImages", features.contains(NodeDescription.IMAGES));
        o.flagIfTrue("BeltVolumes", features.contains("volumes"));
        o.flagIfTrue("BeltDNS", features.contains("dns"));
        o.flagIfTrue("BeltRoutes", features.contains("https"));
        o.textsIfAny(
                "BeltContainerFeatures",
                features.stream().filter(ContainerFeatures::isFeature).toList());
        o.textsIfAny(
                "BeltPlacementFeatures",
                Stream.of(
                                "files",
                                NodeDescription.NETWORKS,
                                NodeDescription.ENCRYPTION,
                                HostFacts.WIREGUARD)
                        .filter(features::contains)
                        .toList());
    }

    /// None for a node that the API shows as down, because its last report is stale.
    public static List<NodeCondition> conditions(Node node) {
        return status(node).state() == NodeState.DOWN ? List.of() : node.conditions();
    }

    public static void writeConditions(JsonWriter o, List<NodeCondition> conditions, String node) {
        o.arrayIfAny(
                "BeltConditions", conditions, (w, each) -> w.object(c -> condition(c, each, node)));
    }

    private static void condition(JsonWriter o, NodeCondition condition, String node) {
        NodeCondition.Kind kind = condition.kind();
        o.text("Kind", kind.word());
        o.text("Summary", kind.summary());
        o.text("Cause", condition.cause());
        o.time("Since", condition.since());
        o.flag("BarsTasks", kind.barsTasks());
        o.flag("BarsTraffic", kind.barsTraffic());
        o.text("Command", kind.command(node));
    }

    private static void engine(JsonWriter o, EngineDescription engine) {
        o.textIfAny("EngineVersion", engine.version());
        o.textsIfAny("Labels", engine.labels());
        o.arrayIfAny(
                "Plugins",
                engine.plugins(),
                (w, plugin) ->
                        w.object(p -> {
                            p.textIfAny("Type", plugin.type());
                            p.textIfAny("Name", plugin.name());
                        }));
    }

    private static void tls(JsonWriter o, NodeDescription description) {
        o.object(
                "TLSInfo",
                t -> {
                    t.textIfAny("TrustRoot", description.tls().trustRoot());
                    t.textIfAny("CertIssuerSubject", description.tls().issuerSubject());
                    t.textIfAny("CertIssuerPublicKey", description.tls().issuerPublicKey());
                });
    }

    private static void manager(JsonWriter o, @Nullable ManagerPeer manager, Standing standing) {
        if (manager != null) {
            o.object(
                    "ManagerStatus",
                    m -> {
                        m.flagIfTrue("Leader", standing.leader());
                        m.text("Reachability", standing.reachable() ? "reachable" : "unreachable");
                        m.text("Addr", manager.clusterAddress());
                    });
        }
    }
}

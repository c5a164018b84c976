package belt.api;

import belt.api.NetworkMessage.Subscriptions;
import belt.api.TaskMessage.Assignments;
import belt.api.TaskMessage.TaskUpdate;
import belt.api.VolumeMessage.VolumeReport;
import belt.model.Location;
import belt.model.NodeCondition;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.Role;
import belt.model.deploy.AdoptionOrder;
import belt.model.health.NodeWarning;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A node's session with the leader: one stream per node, with mutual TLS.
public sealed interface SessionMessage extends Message {
    /// @param cluster host:port for node streams
    /// @param api host:port of the Docker API; may be empty
    /// @param site the manager's site, in which these two addresses hold
    /// @param publicAddress at which other sites reach it; empty if it has none
    /// @param raft its address in the Raft group, which stays the same when the manager moves; may be empty
    record ManagerAddress(
            NodeId nodeId,
            String cluster,
            String api,
            String site,
            String publicAddress,
            String raft) {
        public ManagerAddress(
                NodeId nodeId, String cluster, String api, String site, String publicAddress) {
            this(nodeId, cluster, api, site, publicAddress, "");
        }

        /// A manager of the default site.
        public ManagerAddress(NodeId nodeId, String cluster, String api) {
            this(nodeId, cluster, api, "", "");
        }

        public Location location() {
            return new Location(site, publicAddress);
        }

        /// Where a node of a site reaches its port for node streams.
        public String clusterFrom(String ownSite) {
            return location().reach(cluster, ownSite);
        }

        /// Where a node of a site reaches its Docker API.
        public String apiFrom(String ownSite) {
            return location().reach(api, ownSite);
        }
    }

    /// What a machine knows about its right to the node's identity.
    enum Origin {
        ORIGINAL,
        /// The node's disk has started on other hardware, so the original machine may still exist.
        MOVED,
        /// The machine has run at the same time as the one that holds the node's session.
        CLONE
    }

    /// ↑ First message of a session: what the node is, and all tasks it knows.
    ///
    /// @param instance random for each run of beltd; empty from outdated nodes
    /// @param number counts the greetings of that run from 1; 0 from outdated nodes
    record Hello(
            int oldest,
            int newest,
            NodeDescription description,
            String address,
            List<TaskUpdate> tasks,
            Subscriptions subscriptions,
            String instance,
            Origin origin,
            long number)
            implements SessionMessage {
        public Hello {
            tasks = List.copyOf(tasks);
        }

        public Hello(
                int oldest,
                int newest,
                NodeDescription description,
                String address,
                List<TaskUpdate> tasks) {
            this(
                    oldest,
                    newest,
                    description,
                    address,
                    tasks,
                    Subscriptions.NONE,
                    "",
                    Origin.ORIGINAL,
                    0);
        }
    }

    /// ↓ The session is established. An {@link Assignments} with `full` follows.
    ///
    /// @param version the protocol version of this session
    /// @param heartbeat the interval at which the node sends {@link Heartbeat}
    /// @param role the desired role of the node
    /// @param acceptsVolumeReports whether the leader answers {@link VolumeReport}
    /// @param trial whether the cluster is a trial restore, whose tasks get no outbound access; sessions end when the trial does
    record Welcome(
            int version,
            String sessionId,
            Duration heartbeat,
            Role role,
            List<ManagerAddress> managers,
            boolean acceptsVolumeReports,
            boolean trial)
            implements SessionMessage {
        public Welcome {
            managers = List.copyOf(managers);
        }
    }

    /// ↓ This manager is not the leader; the first one in the list is, if it is known.
    record Redirect(List<ManagerAddress> managers) implements SessionMessage {
        public Redirect {
            managers = List.copyOf(managers);
        }
    }

    /// ↑ Shows that the node is alive. Any other message counts as a heartbeat too.
    record Heartbeat() implements SessionMessage {}

    /// ↓ Answers a heartbeat.
    record HeartbeatReply(Duration next) implements SessionMessage {}

    /// ↓ The list of managers changed.
    record Managers(List<ManagerAddress> managers) implements SessionMessage {
        public Managers {
            managers = List.copyOf(managers);
        }
    }

    /// ↓ The node was removed: stop, and forget the cluster.
    record Removed(String text) implements SessionMessage {}

    /// ↑ The node is leaving; its node object becomes DOWN at once.
    record Leaving() implements SessionMessage {}

    /// ↑ EC2 takes this machine back. Repeated while the notice stands.
    ///
    /// @param action `terminate`, `stop` or `hibernate`
    /// @param at when; null if the notice does not say
    record SpotNotice(String action, @Nullable Instant at) implements SessionMessage {}

    /// ↓ Asks for an idle stream to each of these managers, on which the next session can begin without a handshake.
    /// ↑ The node returns the message once all of them are open.
    ///
    /// @param within each is opened at a random moment of this time
    record Standby(List<ManagerAddress> managers, Duration within) implements SessionMessage {
        public Standby {
            managers = List.copyOf(managers);
        }
    }

    /// ↑ Replaces the node's warnings. A session starts without any, so a healthy node never sends this.
    record Warnings(List<NodeWarning> warnings) implements SessionMessage {
        public Warnings {
            warnings = List.copyOf(warnings);
        }
    }

    /// ↑ Replaces the conditions in the node's description. It needs no new session, which such a node may be unable to open.
    record Conditions(List<NodeCondition> conditions) implements SessionMessage {
        public Conditions {
            conditions = List.copyOf(conditions);
        }
    }

    /// ↓ Asks the node for the response of its own API to a `GET` request.
    ///
    /// @param target the path and query string
    record Query(long number, String target) implements SessionMessage {}

    /// ↑ The response to a {@link Query}.
    record QueryReply(long number, int status, String body) implements SessionMessage {}

    /// ↓ A part of the adoption of a Compose project. The node answers with a {@link QueryReply} when it has finished.
    record Adopt(long number, String project, AdoptionOrder order) implements SessionMessage {}
}

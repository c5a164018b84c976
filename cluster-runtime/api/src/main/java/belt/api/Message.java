package belt.api;

import belt.core.Bytes;
import belt.core.Secret;
import belt.model.AttachedContainer;
import belt.model.Availability;
import belt.model.ClusterId;
import belt.model.ImageStatus;
import belt.model.ImageSummary;
import belt.model.Location;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.Protocol;
import belt.model.Role;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.TaskStatus;
import belt.model.Usage;
import belt.model.VolumeClaim;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The messages between nodes. Each is one frame: its kind is {@link MessageCodec#kind}, its payload the record. The
/// direction is in each comment: ↑ from a node to the leader, ↓ from the leader to a node.
public sealed interface Message {
    // ---- joining: on a stream without a client certificate ----

    /// ↑ Asks for the cluster's root certificate, to be compared with the token's digest before any other message.
    record RootRequest() implements Message {}

    /// ↓ The root certificate in PEM.
    record RootReply(String rootCertificate) implements Message {}

    /// ↑ Asks to join.
    ///
    /// @param oldest oldest supported protocol version
    /// @param newest newest supported protocol version
    /// @param token the join token; decides the role
    /// @param request certificate request in PEM; only its public key is used
    /// @param hostname the node's name
    /// @param address its advertised address, without a port
    /// @param availability the desired availability
    /// @param former the certificate that it had in this cluster before it left, for the same key; empty if it had none
    /// @param description what the first {@link Hello} is going to report, except for the certificate: the leader then
    ///     stores the node once and not twice; null from older nodes
    record JoinRequest(
            int oldest,
            int newest,
            Secret token,
            String request,
            String hostname,
            String address,
            Availability availability,
            String former,
            @Nullable NodeDescription description)
            implements Message {}

    /// ↓ The node was accepted.
    ///
    /// @param certificate chain in PEM
    /// @param logKey encrypts the log of managers; empty for workers, and if the log is not encrypted
    /// @param challenge answered by a {@link KeyProof}; empty if the manager knows none
    record JoinReply(
            NodeId nodeId,
            ClusterId clusterId,
            Role role,
            String certificate,
            String rootCertificate,
            List<ManagerAddress> managers,
            Secret logKey,
            String challenge)
            implements Message {
        public JoinReply {
            managers = List.copyOf(managers);
        }

        public JoinReply(
                NodeId nodeId,
                ClusterId clusterId,
                Role role,
                String certificate,
                String rootCertificate,
                List<ManagerAddress> managers,
                Secret logKey) {
            this(nodeId, clusterId, role, certificate, rootCertificate, managers, logKey, "");
        }

        public JoinReply withChallenge(String text) {
            return new JoinReply(
                    nodeId, clusterId, role, certificate, rootCertificate, managers, logKey, text);
        }
    }

    /// Either direction: the request was refused.
    ///
    /// @param code a stable word: `bad-token`, `not-leader`, `removed`, `version`, `busy`, `internal`, `refused`
    /// @param text for people, in Swarm's words where it has them
    record Refusal(String code, String text) implements Message {
        /// The code for a renewal that the CA did not sign. Unlike the others it does not end a session.
        public static final String NOT_SIGNED = "not-signed";
    }

    /// @param cluster host:port for node streams
    /// @param api host:port of the Docker API; may be empty
    /// @param site the manager's site, in which these two addresses hold
    /// @param publicAddress at which other sites reach it; empty if it has none
    record ManagerAddress(
            NodeId nodeId, String cluster, String api, String site, String publicAddress) {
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

    // ---- the session: one stream a node, mutual TLS ----

    /// ↑ First message of a session: what the node is, and all tasks it knows.
    record Hello(
            int oldest,
            int newest,
            NodeDescription description,
            String address,
            List<TaskUpdate> tasks)
            implements Message {
        public Hello {
            tasks = List.copyOf(tasks);
        }
    }

    /// ↓ The session is established. An {@link Assignments} with `full` follows.
    ///
    /// @param version the protocol version of this session
    /// @param heartbeat the interval at which the node sends {@link Heartbeat}
    /// @param role the desired role of the node
    /// @param acceptsVolumeReports whether the leader answers {@link VolumeReport}
    record Welcome(
            int version,
            String sessionId,
            Duration heartbeat,
            Role role,
            List<ManagerAddress> managers,
            boolean acceptsVolumeReports)
            implements Message {
        public Welcome {
            managers = List.copyOf(managers);
        }
    }

    /// ↓ This manager is not the leader; the first one in the list is, if it is known.
    record Redirect(List<ManagerAddress> managers) implements Message {
        public Redirect {
            managers = List.copyOf(managers);
        }
    }

    /// ↑ Shows that the node is alive. Any other message counts as a heartbeat too.
    record Heartbeat() implements Message {}

    /// ↓ Answers a heartbeat.
    record HeartbeatReply(Duration next) implements Message {}

    /// ↓ The assignments of the node. Specs come before the first task that needs them and are kept while one does.
    ///
    /// @param full whether this is the complete set: tasks that are not in it are to be removed
    /// @param specs specs that the node may not have yet
    /// @param tasks tasks to hold, or whose desired state changed
    /// @param removed tasks to shut down and remove
    record Assignments(
            boolean full, List<SpecDelivery> specs, List<AssignedTask> tasks, List<TaskId> removed)
            implements Message {
        public Assignments {
            specs = List.copyOf(specs);
            tasks = List.copyOf(tasks);
            removed = List.copyOf(removed);
        }
    }

    /// @param version spec version
    record SpecDelivery(ServiceId serviceId, long version, ServiceSpec spec) {}

    /// @param desired the desired state
    /// @param attachments its addresses on the cluster's networks, which an earlier {@link NetworkUpdate} has described
    record AssignedTask(
            TaskId id,
            ServiceId serviceId,
            long specVersion,
            long slot,
            TaskState desired,
            List<NetworkAttachment> attachments) {
        public AssignedTask {
            attachments = List.copyOf(attachments);
        }

        /// A task on no network of the cluster.
        public AssignedTask(
                TaskId id, ServiceId serviceId, long specVersion, long slot, TaskState desired) {
            this(id, serviceId, specVersion, slot, desired, List.of());
        }
    }

    /// ↑ Status updates of tasks, collected over several milliseconds.
    record TaskUpdates(List<TaskUpdate> updates) implements Message {
        public TaskUpdates {
            updates = List.copyOf(updates);
        }
    }

    record TaskUpdate(TaskId id, TaskStatus status) {}

    /// ↓ The whole table of ingress ports; replaces the previous one. For nodes that do not support the cluster's
    /// networks: a plain forwarder serves it there.
    record IngressTable(List<IngressPort> ports) implements Message {
        public IngressTable {
            ports = List.copyOf(ports);
        }
    }

    /// @param published port on every node
    record IngressPort(
            int published, Protocol protocol, ServiceId serviceId, List<Backend> backends) {
        public IngressPort {
            backends = List.copyOf(backends);
        }
    }

    /// @param address the task's node
    /// @param port the port on that node that leads to the task
    /// @param site that of the task's node
    record Backend(TaskId taskId, NodeId nodeId, String address, int port, String site) {
        /// On a node of the default site.
        public Backend(TaskId taskId, NodeId nodeId, String address, int port) {
            this(taskId, nodeId, address, port, "");
        }
    }

    /// ↑ A certificate for a new key, or with a new role.
    ///
    /// @param request certificate request in PEM
    record RenewRequest(String request) implements Message {}

    /// ↓ The certificate, with the desired role.
    ///
    /// @param logKey as in {@link JoinReply}
    record RenewReply(String certificate, String rootCertificate, Role role, Secret logKey)
            implements Message {}

    /// ↓ The desired role changed: renew the certificate, then switch to the role.
    record RoleChange(Role role) implements Message {}

    /// ↓ The list of managers changed.
    record Managers(List<ManagerAddress> managers) implements Message {
        public Managers {
            managers = List.copyOf(managers);
        }
    }

    /// ↓ The node was removed: stop, and forget the cluster.
    record Removed(String text) implements Message {}

    /// ↑ The node is leaving; its node object becomes DOWN at once.
    record Leaving() implements Message {}

    /// ↑ The Raft server of a promoted node waits with an empty group: add it as a member.
    record RaftJoin(String raftAddress, String clusterAddress, String apiAddress)
            implements Message {}

    /// ↓ The node is a member now, or an error; `error` is empty on success.
    record RaftJoined(String error) implements Message {}

    /// ↑ A manager that is to be demoted requests its removal from the Raft group.
    record RaftLeave() implements Message {}

    /// ↓ The node is no member any more, or an error; `error` is empty on success.
    record RaftLeft(String error) implements Message {}

    // ---- logs ----

    /// ↓ Send these tasks' logs.
    ///
    /// @param subscription a number of the leader's choice
    /// @param since null = from the beginning
    /// @param tail lines from the end; -1 = all
    record LogSubscribe(
            long subscription,
            List<TaskId> tasks,
            boolean follow,
            boolean stdout,
            boolean stderr,
            boolean timestamps,
            @Nullable Instant since,
            long tail)
            implements Message {
        public LogSubscribe {
            tasks = List.copyOf(tasks);
        }
    }

    /// ↓ Ends the subscription.
    record LogUnsubscribe(long subscription) implements Message {}

    /// ↑ A piece of a task's log.
    ///
    /// @param stream 1 = stdout, 2 = stderr
    record LogChunk(long subscription, TaskId task, int stream, Bytes data) implements Message {}

    /// ↑ End of this node's logs for the subscription; `error` is empty if all was sent.
    record LogEnd(long subscription, String error) implements Message {}

    // ---- joining by a ticket ----

    /// ↓ Answers {@link JoinRequest}: the joining node is registered and waits for an operator's approval. It repeats
    /// the request, with the same key, until it is admitted or refused.
    ///
    /// @param again when to repeat the request
    record JoinWaiting(NodeId nodeId, Duration again) implements Message {}

    // ---- secrets and configs ----

    /// ↑ A task of this node needs a secret or config that its service refers to.
    ///
    /// @param file its id
    record FileRequest(TaskId task, String file) implements Message {}

    /// ↓ The content, or an error; `error` is empty on success.
    ///
    /// @param template expands the content on the node; empty = no templating
    record FileReply(TaskId task, String file, String template, Bytes content, String error)
            implements Message {}

    // ---- networks ----

    /// ↓ What changed on the networks that this node needs: those of its tasks, and the ingress network.
    ///
    /// @param full whether this is the complete set: what is not in it was removed
    /// @param revision to be sent back in {@link NetworksApplied}
    /// @param networks new networks; they come before the first task that needs them
    /// @param removedNetworks ids of networks that the node does not need any more
    /// @param endpoints new or changed endpoints
    /// @param removedEndpoints endpoints that no longer exist
    /// @param services new or changed names and virtual addresses
    /// @param removedServices services that no longer exist
    /// @param ports new or changed published ports
    /// @param removedPorts ports that are no longer published; only the first two components count
    /// @param gateways new nodes, and nodes whose address changed: client connections may arrive through each
    /// @param removedGateways numbers of nodes that no longer exist
    /// @param servingChanges endpoints that the node has, of which nothing else has changed; only to a node that knows
    ///     lookups
    record NetworkUpdate(
            boolean full,
            long revision,
            List<NetworkDelivery> networks,
            List<String> removedNetworks,
            List<Endpoint> endpoints,
            List<EndpointKey> removedEndpoints,
            List<NetworkService> services,
            List<ServiceKey> removedServices,
            List<MeshPort> ports,
            List<MeshPort> removedPorts,
            List<Gateway> gateways,
            List<Long> removedGateways,
            List<ServingChange> servingChanges)
            implements Message {
        public NetworkUpdate {
            networks = List.copyOf(networks);
            removedNetworks = List.copyOf(removedNetworks);
            endpoints = List.copyOf(endpoints);
            removedEndpoints = List.copyOf(removedEndpoints);
            services = List.copyOf(services);
            removedServices = List.copyOf(removedServices);
            ports = List.copyOf(ports);
            removedPorts = List.copyOf(removedPorts);
            gateways = List.copyOf(gateways);
            removedGateways = List.copyOf(removedGateways);
            servingChanges = List.copyOf(servingChanges);
        }

        /// With every changed endpoint in full.
        public NetworkUpdate(
                boolean full,
                long revision,
                List<NetworkDelivery> networks,
                List<String> removedNetworks,
                List<Endpoint> endpoints,
                List<EndpointKey> removedEndpoints,
                List<NetworkService> services,
                List<ServiceKey> removedServices,
                List<MeshPort> ports,
                List<MeshPort> removedPorts,
                List<Gateway> gateways,
                List<Long> removedGateways) {
            this(
                    full,
                    revision,
                    networks,
                    removedNetworks,
                    endpoints,
                    removedEndpoints,
                    services,
                    removedServices,
                    ports,
                    removedPorts,
                    gateways,
                    removedGateways,
                    List.of());
        }

        /// The same update with its {@link #servingChanges} among the {@link #endpoints}; withdrawals are left out.
        ///
        /// @param known what the node has before it
        public NetworkUpdate inFull(Function<EndpointKey, Optional<Endpoint>> known) {
            if (servingChanges.isEmpty()) {
                return this;
            }
            var all = new ArrayList<>(endpoints);
            for (ServingChange change : servingChanges) {
                if (change.to() != ServingChange.To.WITHDRAWN) {
                    boolean serving = change.to() == ServingChange.To.SERVING;
                    change.keys()
                            .forEach(key ->
                                    known.apply(key)
                                            .ifPresent(each -> all.add(each.withServing(serving))));
                }
            }
            return new NetworkUpdate(
                    full,
                    revision,
                    networks,
                    removedNetworks,
                    all,
                    removedEndpoints,
                    services,
                    removedServices,
                    ports,
                    removedPorts,
                    gateways,
                    removedGateways);
        }

        public static NetworkUpdate nothing(long revision) {
            return new NetworkUpdate(
                    false, revision, List.of(), List.of(), List.of(), List.of(), List.of(),
                    List.of(), List.of(), List.of(), List.of(), List.of());
        }

        /// With more changes of endpoints and gateways.
        public NetworkUpdate plus(
                List<Endpoint> moreEndpoints,
                List<EndpointKey> goneEndpoints,
                List<Gateway> moreGateways,
                List<Long> goneGateways) {
            return new NetworkUpdate(
                    full,
                    revision,
                    networks,
                    removedNetworks,
                    both(endpoints, moreEndpoints),
                    both(removedEndpoints, goneEndpoints),
                    services,
                    removedServices,
                    ports,
                    removedPorts,
                    both(gateways, moreGateways),
                    both(removedGateways, goneGateways),
                    servingChanges);
        }

        private static <T> List<T> both(List<T> first, List<T> second) {
            var all = new ArrayList<>(first);
            all.addAll(second);
            return all;
        }

        public NetworkUpdate withNetworks(List<NetworkDelivery> other) {
            return new NetworkUpdate(
                    full,
                    revision,
                    other,
                    removedNetworks,
                    endpoints,
                    removedEndpoints,
                    services,
                    removedServices,
                    ports,
                    removedPorts,
                    gateways,
                    removedGateways,
                    servingChanges);
        }

        public NetworkUpdate withPorts(List<MeshPort> other) {
            return new NetworkUpdate(
                    full,
                    revision,
                    networks,
                    removedNetworks,
                    endpoints,
                    removedEndpoints,
                    services,
                    removedServices,
                    other,
                    removedPorts,
                    gateways,
                    removedGateways,
                    servingChanges);
        }
    }

    /// Endpoints that begin or cease to take new connections.
    record ServingChange(String network, To to, List<String> ids) {
        public enum To {
            SERVING,
            RESTING,
            /// They still exist, but the node hears no more of them.
            WITHDRAWN
        }

        public ServingChange {
            ids = List.copyOf(ids);
        }

        public List<EndpointKey> keys() {
            return ids.stream().map(id -> new EndpointKey(network, id)).toList();
        }
    }

    /// @param port the UDP port of the cluster's VXLAN traffic
    /// @param mtu the size of the largest packet that passes between any two nodes; 0 from older leaders
    /// @param severalSites whether the cluster has more than one site
    /// @param partial whether nodes are told of only some tasks of its large services, and ask for others
    record NetworkDelivery(
            Network network, int port, int mtu, boolean severalSites, boolean partial) {
        public NetworkDelivery(Network network, int port, int mtu, boolean severalSites) {
            this(network, port, mtu, severalSites, false);
        }

        /// In a cluster of one site whose links are not known.
        public NetworkDelivery(Network network, int port) {
            this(network, port, 0, false);
        }
    }

    /// How a node is reached from other sites.
    ///
    /// @param key its public WireGuard key; empty = no traffic between it and other sites
    record SitePeer(Location location, String key) {}

    record EndpointKey(String network, String id) {}

    /// A task or container with addresses on a network.
    ///
    /// @param key its network and its task's or attachment's id
    /// @param node the number of its node
    /// @param host the address of its node
    /// @param addresses without prefix lengths
    /// @param service null for a standalone container
    /// @param names names that resolve to this endpoint alone
    /// @param serving whether new connections may go there
    /// @param tunnelKey the public WireGuard key of its node if the network is encrypted; empty = no traffic to it
    /// @param peer its node for other sites; null while the cluster has one site
    record Endpoint(
            EndpointKey key,
            long node,
            String host,
            List<String> addresses,
            @Nullable ServiceId service,
            List<String> names,
            boolean serving,
            String tunnelKey,
            @Nullable SitePeer peer) {
        public Endpoint {
            addresses = List.copyOf(addresses);
            names = List.copyOf(names);
        }

        /// An endpoint on a network that is not encrypted.
        public Endpoint(
                EndpointKey key,
                long node,
                String host,
                List<String> addresses,
                @Nullable ServiceId service,
                List<String> names,
                boolean serving) {
            this(key, node, host, addresses, service, names, serving, "", null);
        }

        /// The same, but without new connections.
        public Endpoint resting() {
            return withServing(false);
        }

        public Endpoint withServing(boolean other) {
            return other == serving
                    ? this
                    : new Endpoint(
                            key, node, host, addresses, service, names, other, tunnelKey, peer);
        }

        public Endpoint withTunnelKey(String other) {
            return new Endpoint(key, node, host, addresses, service, names, serving, other, peer);
        }

        public Endpoint withPeer(@Nullable SitePeer other) {
            return new Endpoint(
                    key, node, host, addresses, service, names, serving, tunnelKey, other);
        }
    }

    record ServiceKey(String network, ServiceId service) {}

    /// A service's names on a network.
    ///
    /// @param names its own and its aliases
    /// @param virtualAddresses what they resolve to, without prefix lengths; empty = the endpoints themselves
    record NetworkService(ServiceKey key, List<String> names, List<String> virtualAddresses) {
        public NetworkService {
            names = List.copyOf(names);
            virtualAddresses = List.copyOf(virtualAddresses);
        }
    }

    /// A port that is published on every node.
    ///
    /// @param target the port at the service's endpoints on the ingress network
    /// @param hidesClient whether tasks see the node's address in place of the client's
    /// @param others tasks that are not on the ingress network: processes on the network of their node, and tasks of
    ///     older nodes
    record MeshPort(
            int published,
            Protocol protocol,
            ServiceId service,
            int target,
            boolean hidesClient,
            List<Backend> others) {
        public MeshPort {
            others = List.copyOf(others);
        }

        /// Without the {@link #others} of other sites.
        public MeshPort within(String site) {
            List<Backend> near = others.stream().filter(each -> each.site().equals(site)).toList();
            return new MeshPort(published, protocol, service, target, hidesClient, near);
        }
    }

    /// @param node its number
    /// @param peer the node for other sites; null while the cluster has one site
    record Gateway(long node, String host, @Nullable SitePeer peer) {
        /// In a cluster of one site.
        public Gateway(long node, String host) {
            this(node, host, null);
        }
    }

    /// ↑ The node has applied all network updates up to this revision.
    record NetworksApplied(long revision) implements Message {}

    // ---- a node's own containers on attachable networks ----

    /// ↑ Looks up an attachable network.
    ///
    /// @param number of the request; repeated in the {@link AttachReply}
    /// @param network its name or id
    record FindNetwork(long number, String network) implements Message {}

    /// ↑ Requests the attachment of a container to an attachable network.
    ///
    /// @param container its network by id; with the requested addresses, or none
    record AttachRequest(long number, AttachedContainer container) implements Message {}

    /// ↓ The requested network, or the container with its addresses, or neither.
    ///
    /// @param refusal `not-found`, `refused` or `invalid`; empty on success
    /// @param text the reason, for people
    record AttachReply(
            long number,
            @Nullable Network network,
            @Nullable AttachedContainer container,
            String refusal,
            String text)
            implements Message {}

    /// ↑ Containers that no longer exist, or were detached from networks.
    ///
    /// @param attachments their ids
    record DetachRequest(List<String> attachments) implements Message {
        public DetachRequest {
            attachments = List.copyOf(attachments);
        }
    }

    // ---- replacing the cluster's CA ----

    /// ↓ The cluster has another CA: request a certificate from it.
    record RenewCertificate() implements Message {}

    /// ↓ Every node has a certificate of the new CA: trust no other root any more.
    ///
    /// @param rootCertificate the new root in PEM
    record TrustRoot(String rootCertificate) implements Message {}

    // ---- the first session ----

    /// ↑ The node holds the key of the certificate in the {@link JoinReply}. What follows on this stream is its session, as
    /// if it had connected with that certificate.
    ///
    /// @param signature of the challenge
    record KeyProof(Bytes signature) implements Message {}

    // ---- operators ----

    /// ↓ The operators' certificates that this node's Docker API refuses; replaces the previous list.
    ///
    /// @param serials their serial numbers, in hexadecimal digits
    record RevokedOperators(List<String> serials) implements Message {
        public RevokedOperators {
            serials = List.copyOf(serials);
        }
    }

    // ---- the cluster's own images ----

    /// ↑ The images of a node; replaces its previous report.
    ///
    /// @param host where other nodes of its site reach it
    /// @param port at which it passes images on; 0 if it does not
    /// @param fetching digests of the images that it is fetching
    record ImageReport(String host, int port, List<ImageSummary> held, List<String> fetching)
            implements Message, ImageMessage.ToLeader {
        public ImageReport {
            held = List.copyOf(held);
            fetching = List.copyOf(fetching);
        }
    }

    /// ↑ Who sends an image to this node?
    ///
    /// @param failed nodes that were tried in vain
    /// @param managersOnly whether the node has given up reaching workers
    record FindImage(long number, String digest, List<NodeId> failed, boolean managersOnly)
            implements Message, ImageMessage.ToLeader {
        public FindImage {
            failed = List.copyOf(failed);
        }
    }

    /// ↓ The answer to {@link FindImage}.
    ///
    /// @param node null if there is none
    /// @param later without a node: whether there will be one soon
    record ImageSource(long number, @Nullable NodeId node, String host, int port, boolean later)
            implements Message, ImageMessage.Reply {}

    /// ↑ Which images does the cluster have?
    ///
    /// @param name with host and tag; empty for all, which only managers are told
    record ListImages(long number, String name) implements Message, ImageMessage.ToLeader {}

    /// ↓ The answer to {@link ListImages}.
    ///
    /// @param complete false while a new leader waits for the nodes' reports
    record ImageList(long number, List<ImageStatus> images, boolean complete)
            implements Message, ImageMessage.Reply {
        public ImageList {
            images = List.copyOf(images);
        }
    }

    /// ↑ Which images must stay?
    record ListUsedImages(long number) implements Message, ImageMessage.ToLeader {}

    /// ↓ The answer to {@link ListUsedImages}.
    ///
    /// @param references as specs have them, also those of registries
    record UsedImages(long number, List<String> references) implements Message, ImageMessage.Reply {
        public UsedImages {
            references = List.copyOf(references);
        }
    }

    /// ↓ Fetch this image, and keep it under these names.
    record KeepImage(ImageSummary image) implements Message {}

    /// To a node with an image: send a part of a layer or configuration, as it is stored.
    record ReadBlob(String digest, long offset) implements Message, ImageMessage.ToHolder {}

    /// The answer to {@link ReadBlob}. Answers may overtake each other.
    ///
    /// @param sizeBytes of the whole; negative if the node does not have it
    record BlobPart(long offset, long sizeBytes, Bytes content) implements Message {}

    /// To a node with an image: what it sent has another digest.
    record BlobDamaged(String digest) implements Message, ImageMessage.ToHolder {}

    // ---- what tasks use ----

    /// ↓ Measure the running tasks of these services, and answer when that is done.
    ///
    /// @param window how long to measure
    /// @param minAge tasks that have run for less are left out
    /// @param byTask whether to report each task, and not the sum for each service
    record MeasureUsage(
            long number, List<ServiceId> services, Duration window, Duration minAge, boolean byTask)
            implements Message {
        public MeasureUsage {
            services = List.copyOf(services);
        }
    }

    /// ↑ The answer to {@link MeasureUsage}.
    record UsageReport(long number, List<Usage> usages) implements Message {
        public UsageReport {
            usages = List.copyOf(usages);
        }
    }

    // ---- spot instances ----

    /// ↑ EC2 takes this machine back. Repeated while the notice stands.
    ///
    /// @param action `terminate`, `stop` or `hibernate`
    /// @param at when; null if the notice does not say
    record SpotNotice(String action, @Nullable Instant at) implements Message {}

    // ---- large clusters ----

    /// ↓ Asks for an idle stream to each of these managers, on which the next session can begin without a handshake.
    ///
    /// @param within each is opened at a random moment of this time
    record Standby(List<ManagerAddress> managers, Duration within) implements Message {
        public Standby {
            managers = List.copyOf(managers);
        }
    }

    /// ↑ Asks for the endpoints that have these addresses on a partial network. They arrive in a {@link NetworkUpdate}.
    record FindAddresses(String network, List<String> addresses) implements Message {
        public FindAddresses {
            addresses = List.copyOf(addresses);
        }
    }

    /// ↑ Which tasks of a partial network's large services have this name?
    record FindName(long number, String network, String name) implements Message {}

    /// ↓ The answer to {@link FindName}.
    record FoundName(long number, List<String> addresses) implements Message {
        public FoundName {
            addresses = List.copyOf(addresses);
        }
    }

    // ---- volumes ----

    /// ↑ The volumes on the node's disk.
    record VolumeReport(long number, NodeVolumes volumes) implements Message {}

    /// ↓ Answers a {@link VolumeReport}.
    ///
    /// @param stored false if the report is to be repeated later, because a manager is too old for it or a claim changed meanwhile
    /// @param claims those that name this node or one of its volumes
    /// @param conflicts by volume: why no task may start until the operator has chosen a copy
    record VolumeClaims(
            long number, boolean stored, List<VolumeClaim> claims, Map<String, String> conflicts)
            implements Message {
        public VolumeClaims {
            claims = List.copyOf(claims);
            conflicts = Map.copyOf(conflicts);
        }
    }

    /// ↓ A claim that concerns this node has changed: send a {@link VolumeReport}.
    record ClaimsChanged() implements Message {}

    /// ↓ Asks what is on the node's disk now. A node that cannot tell does not answer.
    record ListVolumes(long number) implements Message {}

    /// ↑ Answers {@link ListVolumes}.
    record VolumeList(long number, NodeVolumes volumes) implements Message {}

    // ---- backups ----

    /// ↑ Asks for the plan of a backup task.
    ///
    /// @param event to be stored; null for none
    /// @param lockOwners host names from repository locks
    record BackupCall(
            long number, TaskId task, @Nullable BackupEvent event, List<String> lockOwners)
            implements Message {}

    /// ↓ The answer to {@link BackupCall}.
    ///
    /// @param plan null if there is an error
    /// @param running whether each lock owner is running, where that is known
    record BackupReply(
            long number, @Nullable BackupPlan plan, Map<String, Boolean> running, String error)
            implements Message {}
}

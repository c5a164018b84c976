package belt.client;

import belt.client.balance.BalanceSummary;
import belt.client.image.ClusterImageSummary;
import belt.client.link.Patience;
import belt.client.link.Route;
import belt.client.link.Upload;
import belt.client.mirror.LeaseAnswer;
import belt.client.mirror.MirrorParts;
import belt.client.usage.ScalingSummary;
import belt.client.usage.UsageSummary;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.Secret;
import belt.model.ClaimChange;
import belt.model.NodeVolumes;
import belt.model.image.ClusterImage;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The API of one node, for the operator: Docker's, and `/belt/v1`. Reads and changes of the cluster work on any
/// manager; followers forward them to the leader. Thread-safe.
///
/// Every call throws {@link BeltException}: `Unreachable` if the node does not respond or there is no leader,
/// `NotFound`, `Conflict` if the object changed since its version was read, `InvalidInput` for what the API refuses,
/// `MissingCredentials` if the certificate is not accepted. The API's own message is kept.
public final class ClusterClient implements AutoCloseable {
    /// The port of the API on every node.
    public static final int PORT = 2376;

    private static final byte[] NOTHING = new byte[0];
    private static final int MAX_ATTEMPTS = 30;
    private static final int SAMPLE = 200;
    private static final Secret NO_LOGIN = Secret.of("");

    private final Wire wire;

    private ClusterClient(Wire wire) {
        this.wire = wire;
    }

    /// A client of a node. Nothing is sent yet.
    ///
    /// @param address the node's address, without a port
    /// @param timeout for connecting, and for each answer
    public static ClusterClient of(Credentials credentials, String address, Duration timeout) {
        return of(credentials, address, PORT, timeout);
    }

    /// Like {@link #of(Credentials, String, Duration)}, with another port.
    public static ClusterClient of(
            Credentials credentials, String address, int port, Duration timeout) {
        return of(credentials, address, port, Route.DIRECT, Patience.of(timeout, timeout), "");
    }

    /// Like the above, for one command.
    ///
    /// @param route may lead elsewhere than to the address
    /// @param command is kept in the cluster's history with what it changes; empty for none
    public static ClusterClient of(
            Credentials credentials,
            String address,
            int port,
            Route route,
            Patience patience,
            String command) {
        return new ClusterClient(new Wire(credentials, address, port, route, patience, command));
    }

    /// This client with its connections, for a manager that may be demoted at any moment.
    ///
    /// @param manager finds the one that gets the requests about the cluster then
    public ClusterClient orElse(Supplier<ClusterClient> manager) {
        return new ClusterClient(new Wire(wire, () -> manager.get().wire));
    }

    /// `10.77.1.1:2376`.
    public String place() {
        return wire.place();
    }

    // the node itself

    /// A node's membership.
    ///
    /// @param membership `inactive`, `pending`, `error`, `locked`, `active/worker`, `active/manager`
    /// @param leaderless whether it is a manager without a known leader
    /// @param version its beltd's; empty if that is too old to report it
    public record Standing(String membership, boolean leaderless, String version) {
        public boolean manager() {
            return membership.equals("active/manager");
        }
    }

    /// The node's membership, without any further information.
    public Standing ping() {
        return standing(wire.ask("GET", "/_ping", NOTHING));
    }

    /// The same for those who ask several nodes, and do not depend on this one.
    public Standing ping(Patience patience) {
        return standing(wire.ask("GET", "/_ping", NOTHING, "", patience));
    }

    private static Standing standing(Wire.Reply reply) {
        return new Standing(
                reply.header("swarm"),
                reply.header("belt-leader").equals("none"),
                reply.header("belt-version"));
    }

    public JsonObject info() {
        return object(get("/info"));
    }

    /// Whether the node's engine has an image.
    ///
    /// @param reference for example `hello:latest`
    public boolean hasImage(String reference) {
        try {
            get("/images/" + word(reference) + "/json");
            return true;
        } catch (BeltException.NotFound _) {
            return false;
        }
    }

    public JsonObject version() {
        return object(get("/version"));
    }

    public NodeInfo node() {
        return NodeInfo.of(object(get("/belt/v1/node")));
    }

    /// The node's own logs. Close the stream to stop.
    ///
    /// @param unit `beltd` or `engine`
    /// @param tail the last lines; negative for all
    public InputStream unitLog(String unit, long tail, boolean follow) {
        var query = new LinkedHashMap<String, String>();
        query.put("unit", unit);
        query.put("tail", tail < 0 ? "all" : Long.toString(tail));
        query.put("follow", follow ? "1" : "0");
        return wire.stream("/belt/v1/logs" + query(query));
    }

    // membership

    /// Initialises a cluster on this node.
    ///
    /// @param advertise the address by which other nodes reach it; empty = as configured on the node
    /// @param pool the ranges that networks get their subnets from; empty = the node's default
    /// @param maskLength the prefix length of a new network
    /// @return the node's id
    public String initCluster(String advertise, List<String> pool, int maskLength) {
        var body =
                JsonObject.empty()
                        .put("0.0.0.0:2377", "ListenAddr")
                        .put(advertise, "AdvertiseAddr")
                        .put(pool, "DefaultAddrPool")
                        .put((long) maskLength, "SubnetSize")
                        .put(JsonObject.empty(), "Spec");
        try {
            return String.valueOf(JsonObject.parseAny(post("/swarm/init", body)));
        } catch (IOException e) {
            throw notUnderstood(e);
        }
    }

    /// The cluster's whole state, with its CA's key and all secrets.
    public byte[] backup() {
        return get("/belt/v1/backup");
    }

    /// Continues a cluster on this node, as its only manager.
    ///
    /// @param backup what {@link #backup()} returned
    /// @param trial whether to suspend its jobs and its autoscaler
    /// @return the node's id
    public String restore(byte[] backup, boolean trial) {
        try {
            return String.valueOf(
                    JsonObject.parseAny(
                            (trial
                                            ? sinceLater(() ->
                                                    wire.ask("POST", "/belt/v1/trial", backup))
                                            : wire.ask("POST", "/belt/v1/restore", backup))
                                    .body()));
        } catch (IOException e) {
            throw notUnderstood(e);
        }
    }

    /// Empty unless the cluster is a trial restore.
    public Optional<TrialRestore> findTrial() {
        try {
            JsonObject trial = object(get("/belt/v1/trial"));
            return trial.flag("Active")
                    ? Optional.of(new TrialRestore(trial.texts("Suspended")))
                    : Optional.empty();
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
    }

    /// Resumes what a trial restore has suspended.
    public void endTrial() {
        wire.ask("DELETE", "/belt/v1/trial", NOTHING);
    }

    /// What the node knows about the cluster's networks in its kernel.
    public NetworkFacts networkFacts() {
        return NetworkFacts.of(object(get("/belt/v1/diagnosis")));
    }

    /// Lets the node probe the paths from other nodes; returns when the probe's window is over.
    public PathReport probePaths(PathProbe probe) {
        return PathReport.of(object(get("/belt/v1/diagnosis/probe" + probe.query())));
    }

    /// Has the node send packets along the ways of users and tasks. Takes the window's time.
    ///
    /// @param peer the address of a node whose published ports it tries; empty for none
    /// @param neighbours addresses of which it asks who has them
    public WayReport probeWays(Duration window, String peer, List<String> neighbours) {
        var query =
                new StringBuilder(
                        "?seconds="
                                + window.toSeconds()
                                + (peer.isEmpty() ? "" : "&peer=" + word(peer)));
        neighbours.forEach(each -> query.append("&neighbour=").append(word(each)));
        return WayReport.of(object(get("/belt/v1/diagnosis/ways" + query)));
    }

    /// What the node's packet filter says about the probes that it drops within a time.
    ///
    /// @param port the UDP port of the networks' packets
    public String watchDrops(Duration time, int port) {
        return object(get("/belt/v1/diagnosis/drops?seconds=" + time.toSeconds() + "&port=" + port))
                .text("Output");
    }

    /// How the node forwards connections to a service.
    ///
    /// @param service its id
    /// @param port the published one at which the node tries its tasks, `5353/udp`; empty for the first one of TCP
    public ServiceForwarding serviceForwarding(String service, String port) {
        String query = port.isEmpty() ? "" : "?port=" + word(port);
        return ServiceForwarding.of(
                object(get("/belt/v1/diagnosis/services/" + word(service) + query)));
    }

    /// Restores what others changed in the node's kernel.
    ///
    /// @return the number of repairs
    public long repairNetworks() {
        return object(wire.ask("POST", "/belt/v1/diagnosis/repair", NOTHING).body())
                .number("Repairs");
    }

    /// Joins this node to a cluster.
    ///
    /// @param managers their addresses with the cluster port
    public void join(List<String> managers, Secret token, String advertise) {
        post(
                "/swarm/join",
                JsonObject.empty()
                        .put("0.0.0.0:2377", "ListenAddr")
                        .put(advertise, "AdvertiseAddr")
                        .put(managers, "RemoteAddrs")
                        .put(token.reveal(), "JoinToken"));
    }

    /// Tells a node that has lost its managers where they answer now. One that has a session ignores it.
    ///
    /// @param managers their addresses with the cluster port, as this node reaches them
    public void suggestManagers(List<String> managers) {
        post("/belt/v1/managers", JsonObject.empty().put(managers, "Addresses"));
    }

    public void leave(boolean force) {
        wire.ask("POST", "/swarm/leave" + (force ? "?force=1" : ""), NOTHING);
    }

    /// The cluster's document, without its join tokens.
    public JsonObject cluster() {
        return object(get("/swarm")).remove("JoinTokens");
    }

    public SwarmTokens tokens() {
        JsonObject cluster = object(get("/swarm"));
        return new SwarmTokens(
                Secret.of(cluster.text("JoinTokens", "Worker")),
                Secret.of(cluster.text("JoinTokens", "Manager")));
    }

    /// Begins to replace the cluster's CA; if that is in progress, it begins anew.
    ///
    /// @param given members of `CAConfig` that name the next CA; without any the cluster makes one
    public void rotateCa(Map<String, Object> given) {
        String[] count = {"CAConfig", "ForceRotate"};
        changeCluster(spec -> {
            given.forEach((name, value) -> spec.put(value, "CAConfig", name));
            return spec.put(spec.number(count) + 1, count);
        });
    }

    /// Changes the cluster's settings like {@link #changeNode} changes a node.
    public void changeCluster(UnaryOperator<JsonObject> change) {
        retried(() -> {
            JsonObject seen = cluster();
            return post(
                    "/swarm/update?version=" + seen.number("Version", "Index"),
                    change.apply(seen.object("Spec")));
        });
    }

    /// Sets a label of the cluster.
    ///
    /// @param value empty to remove the label
    public void setClusterLabel(String name, String value) {
        changeCluster(spec ->
                value.isEmpty() ? spec.remove("Labels", name) : spec.put(value, "Labels", name));
    }

    // tickets

    /// Creates a join ticket, or changes its machines and expiry.
    ///
    /// @param id the digest of its text: {@code JoinToken.id()}
    /// @param role `worker` or `manager`
    /// @param batch identifies the group of machines
    /// @param names the machines that may join, once each
    /// @param valid how long it is valid from now on
    public void putTicket(
            String id, String role, String batch, List<String> names, Duration valid) {
        wire.ask(
                "PUT",
                "/belt/v1/tickets/" + id,
                JsonObject.empty()
                        .put(role, "Role")
                        .put(batch, "Batch")
                        .put(names, "Names")
                        .put(valid.toSeconds(), "Seconds")
                        .bytes());
    }

    /// Revokes a ticket; has no effect if there is none.
    public void removeTicket(String id) {
        wire.ask("DELETE", "/belt/v1/tickets/" + id, NOTHING);
    }

    /// Nodes that joined with a manager's ticket and wait to be accepted.
    public List<WaitingNode> waiting() {
        return list("/belt/v1/waiting").stream().map(WaitingNode::of).toList();
    }

    /// Accepts a waiting node.
    public void accept(String node) {
        wire.ask("POST", "/belt/v1/nodes/" + node + "/accept", NOTHING);
    }

    // operators

    /// The operators' certificates that the cluster knows of.
    public List<OperatorSummary> operators() {
        return list("/belt/v1/operators").stream().map(OperatorSummary::of).toList();
    }

    /// Tells the cluster of an operator's certificate; has no effect if it is known.
    public void addOperator(OperatorSummary operator) {
        wire.ask(
                "PUT",
                "/belt/v1/operators/" + word(operator.serial()),
                JsonObject.empty()
                        .put(operator.name(), "Name")
                        .put(operator.role(), "Role")
                        .put(operator.made().toString(), "Made")
                        .put(operator.expires().toString(), "Expires")
                        .bytes());
    }

    /// Revokes an operator's certificate.
    ///
    /// @param serial its serial number
    public void revokeOperator(String serial) {
        wire.ask("DELETE", "/belt/v1/operators/" + word(serial), NOTHING);
    }

    /// The mirror of the operators' folder.
    ///
    /// @param classes of `open`, `admin` and `keys`; the first alone needs no more than the role `read`
    /// @param since the version up to which the caller has the parts' content
    /// @throws BeltException.NotFound if the leader is too old to keep one
    public MirrorParts mirror(List<String> classes, long since) {
        String path =
                classes.equals(List.of("open"))
                        ? "/open?"
                        : "?class=" + String.join("&class=", classes) + "&";
        JsonObject answer = object(get("/belt/v1/mirror" + path + "since=" + since));
        var versions = new TreeMap<String, Long>();
        var contents = new TreeMap<String, Bytes>();
        for (JsonObject part : answer.objects("Parts")) {
            versions.put(part.text("Name"), part.number("Version"));
            if (part.has("Data")) {
                contents.put(
                        part.text("Name"), Bytes.of(Base64.getDecoder().decode(part.text("Data"))));
            }
        }
        return new MirrorParts(answer.texts("Managers"), versions, contents);
    }

    /// Asks for the lease on the cluster's machines.
    ///
    /// @param holder a random text, by which it is renewed
    /// @param former a holder that is known to have ended; empty for none
    public LeaseAnswer leaseMirror(
            String holder, String former, String who, String command, Duration time) {
        JsonObject answer =
                object(
                        post(
                                "/belt/v1/mirror/lease",
                                JsonObject.empty()
                                        .put(holder, "Holder")
                                        .put(former, "Former")
                                        .put(who, "Who")
                                        .put(command, "Command")
                                        .put(time.toSeconds(), "Seconds")));
        if (!answer.has("Granted")) {
            throw notUnderstood(new IOException("nothing about the lease"));
        }
        return new LeaseAnswer(answer.flag("Granted"), answer.text("Who"), answer.text("Command"));
    }

    /// Renews that lease and replaces parts of the mirror; one without content is removed.
    ///
    /// @param time zero gives the lease back
    /// @return the version of what was written
    /// @throws BeltException.Conflict if somebody else has taken the lease
    public long writeMirror(String holder, Duration time, Map<String, Bytes> parts) {
        var data = new TreeMap<String, String>();
        parts.forEach((name, content) ->
                data.put(name, Base64.getEncoder().encodeToString(content.toArray())));
        return object(
                        post(
                                "/belt/v1/mirror",
                                JsonObject.empty()
                                        .put(holder, "Holder")
                                        .put(time.toSeconds(), "Seconds")
                                        .put(data, "Parts")))
                .number("Version");
    }

    /// The cluster's root certificate in PEM, byte for byte the text whose digest join tokens contain.
    public String rootPem() {
        return cluster().text("TLSInfo", "TrustRoot");
    }

    // nodes

    public List<NodeSummary> nodes() {
        return nodes(Map.of());
    }

    /// Nodes by the API's filters; `id` and `name` take beginnings.
    public List<NodeSummary> nodes(Map<String, List<String>> filters) {
        return NodeSummary.ofCompact(list("/nodes?compact=2" + filters(filters).replace('?', '&')));
    }

    /// @param name id, host name, or id prefix
    public NodeSummary requireNode(String name) {
        return NodeSummary.of(object(get("/nodes/" + word(name))));
    }

    private void updateNode(NodeSummary seen, JsonObject spec) {
        post("/nodes/" + word(seen.id()) + "/update?version=" + seen.version(), spec);
    }

    /// Changes a node: reads its spec, changes it and writes it back, and retries on a version conflict.
    ///
    /// @param name id, host name, or id prefix
    /// @return the node before the change
    public NodeSummary changeNode(String name, UnaryOperator<JsonObject> change) {
        return retried(() -> {
            NodeSummary seen = requireNode(name);
            updateNode(seen, change.apply(seen.spec()));
            return seen;
        });
    }

    public void removeNode(String name, boolean force) {
        wire.ask("DELETE", "/nodes/" + word(name) + (force ? "?force=1" : ""), NOTHING);
    }

    // services

    /// All services, with their task counts.
    public List<ServiceSummary> services() {
        return list("/services?status=true").stream().map(ServiceSummary::of).toList();
    }

    /// @param name id, name, or id prefix
    public ServiceSummary requireService(String name) {
        return ServiceSummary.of(object(get("/services/" + word(name))));
    }

    /// Like {@link #requireService}; empty if there is none.
    public Optional<ServiceSummary> findService(String name) {
        try {
            return Optional.of(requireService(name));
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
    }

    /// Which nodes may run another task of a service, the best first.
    public List<NodeVerdict> placement(ServiceSummary service) {
        return list("/belt/v1/services/" + service.id() + "/placement").stream()
                .map(NodeVerdict::of)
                .toList();
    }

    /// A service's document with every default filled in.
    public JsonObject serviceDocument(String name) {
        return object(get("/services/" + word(name) + "?insertDefaults=true"));
    }

    /// @param spec in the API's form
    /// @return the new service's id
    public String createService(JsonObject spec) {
        return createService(spec, NO_LOGIN);
    }

    /// @param login the nodes' credentials for the image's registry, as in the API's `X-Registry-Auth`; empty for none
    public String createService(JsonObject spec, Secret login) {
        return object(
                        wire.ask("POST", "/services/create", spec.bytes(), registryAuth(login))
                                .body())
                .text("ID");
    }

    /// Changes a service like {@link #changeNode} changes a node.
    ///
    /// @param name id, name, or id prefix
    /// @return the service before the change
    public ServiceSummary changeService(String name, UnaryOperator<JsonObject> change) {
        return changeService(name, change, NO_LOGIN);
    }

    /// @param login as in {@link #createService(JsonObject, Secret)}; if empty, the service keeps its credentials
    public ServiceSummary changeService(
            String name, UnaryOperator<JsonObject> change, Secret login) {
        return retried(() -> {
            ServiceSummary seen = requireService(name);
            byte[] spec = change.apply(seen.spec()).bytes();
            wire.ask("POST", servicePath(seen), spec, registryAuth(login));
            return seen;
        });
    }

    private static String registryAuth(Secret login) {
        return login.reveal().isEmpty() ? "" : "X-Registry-Auth: " + login.reveal() + "\r\n";
    }

    /// Reverts a service to its spec before the last update.
    public void rollbackService(ServiceSummary seen) {
        post(servicePath(seen) + "&rollback=previous", seen.spec());
    }

    private static String servicePath(ServiceSummary seen) {
        return "/services/"
                + word(seen.id())
                + "/update?registryAuthFrom=spec&version="
                + seen.version();
    }

    public void removeService(String name) {
        wire.ask("DELETE", "/services/" + word(name), NOTHING);
    }

    // what services use

    /// The registry's data of an image: its digest and platforms.
    ///
    /// @param login as in {@link #createService(JsonObject, Secret)}
    public JsonObject distribution(String image, Secret login) {
        String path = "/distribution/" + word(image).replace("%2F", "/") + "/json";
        return object(wire.ask("GET", path, NOTHING, registryAuth(login)).body());
    }

    /// The images that the cluster keeps itself.
    public List<ClusterImageSummary> images() {
        return sinceLater(() -> list("/belt/v1/images")).stream()
                .map(image ->
                        new ClusterImageSummary(
                                image.text("Digest"),
                                image.texts("Names"),
                                image.text("Architecture"),
                                image.number("Size"),
                                image.number("Copies"),
                                image.texts("Services")))
                .toList();
    }

    /// Builds an image on this node, which keeps it.
    ///
    /// @param options the parameters of the engine's `POST /build`
    /// @param output gets what the build prints, in pieces, and an empty text each second
    /// @return its digest
    /// @throws BeltException.OperationFailed with the engine's message if the build fails
    public String buildImage(Map<String, String> options, Upload context, Consumer<String> output) {
        return imageWork("build" + query(options), context, "", output);
    }

    /// Has this node keep the image of an archive of `docker save`. As {@link #buildImage} otherwise.
    public String loadImage(Upload archive, Consumer<String> output) {
        return imageWork("load", archive, "", output);
    }

    /// Has this node pull an image and keep it. As {@link #buildImage} otherwise.
    public String pullImage(String image, Secret login, Consumer<String> output) {
        return imageWork("pull?image=" + word(image), Upload.NOTHING, registryAuth(login), output);
    }

    /// Gives an image that some node keeps its name; this manager keeps it too.
    ///
    /// @param image pinned
    public void tagImage(ClusterImage image, Consumer<String> output) {
        imageWork(
                "tag?image=" + word(image.name() + "@" + image.digest()),
                Upload.NOTHING,
                "",
                output);
    }

    /// Removes a name of an image on this manager only.
    public void untagImage(String name) {
        sinceLater(() -> wire.ask("DELETE", "/belt/v1/images/tag?image=" + word(name), NOTHING));
    }

    private String imageWork(String request, Upload body, String headers, Consumer<String> output) {
        var last = new AtomicReference<>(JsonObject.empty());
        wire.upload(
                "/belt/v1/images/" + request,
                body,
                headers,
                line -> {
                    JsonObject step = object(line.getBytes(StandardCharsets.UTF_8));
                    last.set(step);
                    output.accept(step.text("Output"));
                });
        JsonObject end = Objects.requireNonNull(last.get());
        if (!ClusterImage.isDigest(end.text("Digest"))) {
            throw new BeltException.OperationFailed(
                    ClientProblem.FAILED,
                    end.has("Error") ? end.text("Error") : place() + " named no image");
        }
        return end.text("Digest");
    }

    /// The cluster's networks, and those of the node that responds.
    public List<NetworkSummary> networks() {
        return list("/networks").stream().map(NetworkSummary::of).toList();
    }

    /// @param body in the API's form
    /// @return the new network's id
    public String createNetwork(JsonObject body) {
        return object(post("/networks/create", body)).text("Id");
    }

    public void removeNetwork(String id) {
        wire.ask("DELETE", "/networks/" + word(id), NOTHING);
    }

    /// All secrets, or all configs.
    public List<SharedFile> files(SharedFile.Kind kind) {
        return list(kind.path()).stream().map(file -> SharedFile.of(kind, file)).toList();
    }

    /// @param spec in the API's form
    /// @return the new secret's or config's id
    public String createFile(SharedFile.Kind kind, JsonObject spec) {
        return object(post(kind.path() + "/create", spec)).text("ID");
    }

    /// Sets a file's labels. The API refuses a changed content.
    ///
    /// @param spec in the API's form, with the same content
    public void updateFile(SharedFile seen, JsonObject spec) {
        post(
                seen.kind().path() + "/" + word(seen.id()) + "/update?version=" + seen.version(),
                spec);
    }

    /// Whether a secret or config has this content. Changes nothing: a secret is sent as an update of a version that never exists, and the
    /// cluster compares the content before the version.
    ///
    /// @param data in Base64
    public boolean hasContent(SharedFile file, String data) {
        if (file.kind() == SharedFile.Kind.CONFIG) {
            return file.data().equals(data);
        }
        try {
            post(
                    file.kind().path() + "/" + word(file.id()) + "/update?version=0",
                    JsonObject.empty()
                            .put(file.name(), "Name")
                            .put(file.labels(), "Labels")
                            .put(data, "Data"));
            return true;
        } catch (BeltException.Conflict | BeltException.MissingCredentials _) {
            return true; // who may only read cannot learn more
        } catch (BeltException.InvalidInput _) {
            return false;
        }
    }

    public void removeFile(SharedFile.Kind kind, String id) {
        wire.ask("DELETE", kind.path() + "/" + word(id), NOTHING);
    }

    // volumes

    /// None if the leader is too old for them.
    public List<ClaimSummary> claims() {
        try {
            return list("/belt/v1/claims").stream().map(ClaimSummary::of).toList();
        } catch (BeltException.NotFound _) {
            return List.of();
        }
    }

    /// @return the claim as it is now
    /// @throws BeltException.Conflict if it was changed since it was read
    public ClaimSummary putClaim(ClaimSummary seen, NodeSummary node, boolean moving) {
        JsonObject body = JsonObject.empty().put(node.id(), "NodeID").put(moving, "Moving");
        long version =
                object(wire.ask("PUT", claimPath(seen), body.bytes()).body()).number("Version");
        return new ClaimSummary(
                seen.volume(),
                version,
                node.id(),
                node.hostname(),
                moving,
                seen.identity(),
                seen.adopting());
    }

    /// Changes claims in one transaction.
    ///
    /// @return the new version of all of them
    /// @throws BeltException.Conflict if one was changed since it was read
    public long putClaims(List<ClaimChange> changes) {
        JsonObject body =
                JsonObject.empty()
                        .put(changes.stream().map(VolumeDocuments::of).toList(), "Claims");
        return object(wire.ask("POST", "/belt/v1/claims", body.bytes()).body()).number("Version");
    }

    /// What each node last reported, by node id. Nothing is known about a node that is missing here.
    public Map<String, NodeVolumes> reportedVolumes() {
        return volumesByNode("/belt/v1/node-volumes");
    }

    /// What these nodes have now, by node id. The leader asks them, and omits those that do not answer.
    public Map<String, NodeVolumes> surveyVolumes(List<String> nodeIds) {
        return volumesByNode("/belt/v1/node-volumes/live?node=" + String.join("&node=", nodeIds));
    }

    private Map<String, NodeVolumes> volumesByNode(String path) {
        try {
            return list(path).stream()
                    .collect(
                            Collectors.toMap(
                                    each -> each.text("NodeID"), VolumeDocuments::volumes));
        } catch (BeltException.NotFound _) {
            return Map.of();
        }
    }

    /// The results of volume backups; empty under an older leader.
    public List<BackupSummary> volumeBackups() {
        try {
            return list("/belt/v1/volume-backups").stream().map(BackupSummary::of).toList();
        } catch (BeltException.NotFound _) {
            return List.of();
        }
    }

    /// What each service uses, measured now.
    ///
    /// @throws BeltException.NotFound if the leader is of a version that cannot tell
    public List<UsageSummary> usage() {
        return usages("/belt/v1/usage");
    }

    /// The same for each running task of a service.
    public List<UsageSummary> usage(ServiceSummary service) {
        return usages("/belt/v1/services/" + word(service.id()) + "/usage");
    }

    private List<UsageSummary> usages(String path) {
        return list(path).stream()
                .map(each ->
                        new UsageSummary(
                                each.text("Name"),
                                each.text("Node"),
                                each.number("Running"),
                                each.number("Measured"),
                                each.number("NanoCPUs"),
                                each.number("MemoryBytes"),
                                each.number("Min"),
                                each.number("Max")))
                .toList();
    }

    /// @throws BeltException.NotFound if the leader is of a version that does not scale
    public ScalingSummary scaling(ServiceSummary service) {
        JsonObject scaling = object(get("/belt/v1/services/" + word(service.id()) + "/scaling"));
        JsonObject last = scaling.object("Last");
        return new ScalingSummary(
                scaling.text("State"),
                scaling.has("Last")
                        ? new ScalingSummary.Step(
                                Instant.parse(last.text("At")),
                                last.number("From"),
                                last.number("To"),
                                last.text("Reason"))
                        : null);
    }

    /// @param services ids; all if empty
    /// @throws BeltException.NotFound if the leader is of a version that cannot tell
    public BalanceSummary balance(List<String> services) {
        JsonObject balance =
                object(get("/belt/v1/balance?services=" + word(String.join(",", services))));
        return new BalanceSummary(
                balance.objects("Moves").stream()
                        .map(each ->
                                new BalanceSummary.Move(
                                        each.text("TaskID"),
                                        each.text("Service"),
                                        each.number("Slot"),
                                        each.text("From"),
                                        each.text("To"),
                                        each.text("NodeID")))
                        .toList(),
                new TreeMap<>(balance.textMap("Fixed")));
    }

    /// Has some tasks replaced by the rules of their service's updates.
    ///
    /// @param targets by the id of a task, that of its new node
    public void moveTasks(String service, Map<String, String> targets) {
        wire.ask(
                "POST",
                "/belt/v1/services/" + word(service) + "/move",
                JsonObject.empty().put(targets, "Targets").bytes());
    }

    public void removeClaim(ClaimSummary seen) {
        wire.ask("DELETE", claimPath(seen), NOTHING);
    }

    private static String claimPath(ClaimSummary claim) {
        return "/belt/v1/claims/" + word(claim.volume()) + "?version=" + claim.version();
    }

    /// The volumes on this node's own disk.
    public DiskClient disk() {
        return new DiskClient(wire, this::object);
    }

    /// A volume of this node's engine.
    public Optional<JsonObject> findVolume(String name) {
        try {
            return Optional.of(object(get("/volumes/" + word(name))));
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
    }

    /// Creates a volume at this node's engine, unless it has it.
    public JsonObject createVolume(String name, Map<String, String> labels) {
        return object(
                post(
                        "/volumes/create",
                        JsonObject.empty().put(name, "Name").put(labels, "Labels")));
    }

    /// The containers of this node that mount a volume, also those that have ended.
    public List<JsonObject> containersWith(String volume) {
        return list("/containers/json" + filters(Map.of("volume", List.of(volume))) + "&all=1");
    }

    /// Removes a volume of this node's engine, and the ended containers that keep it in use.
    ///
    /// @throws BeltException.Conflict if one of them runs
    public void removeVolume(String name) {
        containersWith(name)
                .forEach(each ->
                        wire.ask("DELETE", "/containers/" + word(each.text("Id")), NOTHING));
        wire.ask("DELETE", "/volumes/" + word(name), NOTHING);
    }

    // tasks

    /// Tasks by the API's filters: `service`, `node`, `desired-state`, `name`, `id`, `_up-to-date`.
    public List<TaskSummary> tasks(Map<String, List<String>> filters) {
        return list("/tasks" + filters(filters)).stream().map(TaskSummary::of).toList();
    }

    /// Those of some slots. An older manager returns all.
    public List<TaskSummary> tasks(
            Map<String, List<String>> filters, long firstSlot, long lastSlot) {
        return list("/tasks" + filters(filters) + "&slots=" + firstSlot + "-" + lastSlot).stream()
                .map(TaskSummary::of)
                .toList();
    }

    /// A service's tasks; of a large replicated one the newest in each state.
    public TaskSummary.Sample tasks(ServiceSummary service, Map<String, List<String>> filters) {
        var own = new HashMap<>(filters);
        own.put("service", List.of(service.id()));
        Wire.Reply reply =
                wire.ask(
                        "GET",
                        "/tasks" + filters(own) + (service.isLarge() ? "&sample=" + SAMPLE : ""),
                        NOTHING);
        return TaskSummary.Sample.of(
                list(reply.body()).stream().map(TaskSummary::of).toList(),
                reply.header("belt-omitted-tasks"));
    }

    /// @param name id, or id prefix
    public TaskSummary requireTask(String name) {
        return TaskSummary.of(object(get("/tasks/" + word(name))));
    }

    /// The output of a service's tasks.
    ///
    /// @param tail the last lines of each task; negative for all
    public LogStream serviceLogs(String id, long tail, boolean follow) {
        return logs("/services/" + word(id) + "/logs", tail, follow);
    }

    /// The output of a task.
    ///
    /// @param tail the last lines; negative for all
    public LogStream taskLogs(String id, long tail, boolean follow) {
        return logs("/tasks/" + word(id) + "/logs", tail, follow);
    }

    private LogStream logs(String path, long tail, boolean follow) {
        var query = new LinkedHashMap<String, String>();
        query.put("details", "1");
        query.put("stdout", "1");
        query.put("stderr", "1");
        query.put("follow", follow ? "1" : "0");
        query.put("tail", tail < 0 ? "all" : Long.toString(tail));
        return new LogStream(wire.stream(path + query(query)), place());
    }

    /// The cluster's events from now on.
    ///
    /// @param filters as in the API: `type`, `event`, …
    public EventStream events(Map<String, List<String>> filters, EventStream.Span span) {
        String query = (filters(filters) + span.query()).replaceFirst("^&", "?");
        return new EventStream(wire.open("/events" + query), place());
    }

    /// The latest changes that somebody asked for, the oldest first.
    public List<HistoryEntry> history() {
        return sinceLater(() -> list("/belt/v1/history")).stream().map(HistoryEntry::of).toList();
    }

    /// What a dashboard shows of the cluster.
    public ClusterOverview overview() {
        return ClusterOverview.of(sinceLater(() -> object(get("/belt/v1/overview"))));
    }

    /// A node's report as it is, for people.
    ///
    /// @param path such as `/metrics`
    public String report(String path) {
        return new String(get(path), StandardCharsets.UTF_8);
    }

    /// Reads what managers of earlier versions do not tell.
    private <T> T sinceLater(Supplier<T> read) {
        try {
            return read.get();
        } catch (BeltException.NotFound e) {
            throw new BeltException.OperationFailed(
                            ClientProblem.NOT_UNDERSTOOD,
                            place() + " does not know this request: its beltd is older than belt",
                            e)
                    .withRemedy("belt version --nodes");
        }
    }

    // how

    /// Each version conflict means that another change succeeded, so limiting the attempts is sufficient.
    private static <T> T retried(Supplier<T> change) {
        for (int left = MAX_ATTEMPTS - 1; ; left--) {
            try {
                return change.get();
            } catch (BeltException.Conflict e) {
                if (left == 0 || !ApiFailure.isOutOfSequence(e)) {
                    throw e;
                }
            }
        }
    }

    private byte[] get(String path) {
        return wire.ask("GET", path, NOTHING).body();
    }

    private byte[] post(String path, JsonObject body) {
        return wire.ask("POST", path, body.bytes()).body();
    }

    private JsonObject object(byte[] text) {
        try {
            return JsonObject.parse(text);
        } catch (IOException e) {
            throw notUnderstood(e);
        }
    }

    private List<JsonObject> list(String path) {
        return list(get(path));
    }

    private List<JsonObject> list(byte[] text) {
        try {
            return JsonObject.parseList(text);
        } catch (IOException e) {
            throw notUnderstood(e);
        }
    }

    private BeltException notUnderstood(IOException e) {
        return new BeltException.OperationFailed(
                ClientProblem.NOT_UNDERSTOOD,
                place() + " answered what belt does not understand: " + e.getMessage(),
                e);
    }

    private static String word(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String filters(Map<String, List<String>> filters) {
        if (filters.isEmpty()) {
            return "";
        }
        var json = JsonObject.empty();
        filters.forEach((name, values) -> json.put(values, name));
        return query(Map.of("filters", json.toString()));
    }

    private static String query(Map<String, String> values) {
        return "?"
                + values.entrySet().stream()
                        .map(each -> each.getKey() + "=" + word(each.getValue()))
                        .collect(Collectors.joining("&"));
    }

    @Override
    public void close() {
        wire.close();
    }
}

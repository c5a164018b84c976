package belt.client;

import belt.client.link.Link;
import belt.client.link.Patience;
import belt.client.link.Route;
import belt.core.BeltException;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;

/// The API of one node, for the operator: Docker's, and `/belt/v1`. Reads and changes of the cluster work on any
/// manager; followers forward them to the leader. Thread-safe.
///
/// Every call throws {@link BeltException}: `Unreachable` if the node does not respond or there is no leader,
/// `NotFound`, `Conflict` if the object changed since its version was read, `InvalidInput` for what the API refuses,
/// `MissingCredentials` if the certificate is not accepted. The API's own message is kept.
public final class ClusterClient implements AutoCloseable {
    /// The port of the API on every node.
    public static final int PORT = 2376;

    /// How many independent requests a command sends at once, so that they share one round trip.
    public static final int MAX_CONCURRENT_REQUESTS = 64;

    private final ApiRequests api;

    private ClusterClient(ApiRequests api) {
        this.api = api;
    }

    /// A read-only client of a node. Nothing is sent yet.
    ///
    /// @param address the node's address, without a port
    /// @param timeout for connecting, and for each answer
    public static ClusterClient of(
            Credentials credentials, String address, int port, Duration timeout) {
        return of(
                credentials,
                address,
                port,
                Route.DIRECT,
                Patience.of(timeout, timeout),
                ChangePolicy.READ_ONLY);
    }

    /// A client for one command.
    ///
    /// @param route may lead elsewhere than to the address
    /// @param policy applies to every subject client
    public static ClusterClient of(
            Credentials credentials,
            String address,
            int port,
            Route route,
            Patience patience,
            ChangePolicy policy) {
        return new ClusterClient(
                new ApiRequests(
                        new Wire(credentials, address, port, route, patience, policy.command()),
                        policy));
    }

    /// This client with its connections, for a manager that may be demoted at any moment.
    ///
    /// @param manager finds the one that gets the requests about the cluster then; if that one refuses too, its own fallback is used
    public ClusterClient orElse(Supplier<ClusterClient> manager) {
        return new ClusterClient(api.orElse(() -> manager.get().api));
    }

    /// This client with its connections, as one of the clients of a command.
    public ClusterClient sharing(Snapshot snapshot) {
        return new ClusterClient(api.sharing(snapshot));
    }

    /// Ends the command's {@link Snapshot}, for a caller that waits for a change.
    public void endSnapshot() {
        api.endSnapshot();
    }

    /// Whether the command's {@link Snapshot} has the response, so that it is cheaper than a narrower request.
    public boolean hasRead(Read read) {
        return api.hasRead(read);
    }

    /// The same connections. The leader refuses a change of a service that has other risks than these.
    public ClusterClient accepting(Set<String> risks) {
        return new ClusterClient(api.accepting(risks));
    }

    /// Whether the node has served a request within the last second, and has not been unavailable since.
    public boolean hasJustResponded() {
        return api.hasJustResponded();
    }

    /// The command's `--timeout`.
    public Duration timeout() {
        return api.timeout();
    }

    /// `10.77.1.1:2376`.
    public String place() {
        return api.place();
    }

    /// A node's membership.
    ///
    /// @param membership `inactive`, `pending`, `error`, `locked`, `active/worker`, `active/manager`
    /// @param leaderless whether it is a manager without a known leader
    /// @param version its beltd's
    public record Standing(String membership, boolean leaderless, String version) {
        public boolean manager() {
            return membership.equals("active/manager");
        }

        public boolean worker() {
            return membership.equals("active/worker");
        }

        public boolean inactive() {
            return membership.equals("inactive");
        }

        public boolean locked() {
            return membership.equals("locked");
        }
    }

    /// The node's membership, without any further information.
    public Standing ping() {
        return standing(api.ping(ClusterClient::decides));
    }

    /// The same for those who ask several nodes, and do not depend on this one.
    public Standing ping(Patience patience) {
        return standing(api.ping(patience, ClusterClient::decides));
    }

    private static boolean decides(Wire.Reply ping) {
        Standing standing = standing(ping);
        return standing.manager() && !standing.leaderless();
    }

    private static Standing standing(Wire.Reply reply) {
        return new Standing(
                reply.header("swarm"),
                reply.header("belt-leader").equals("none"),
                reply.header("belt-version"));
    }

    /// A connection through this manager to the API of another node, for a {@link Route}.
    ///
    /// @param host the address that the node's certificate must contain
    public Link relayTo(String nodeId, String host) throws IOException {
        return api.relay(nodeId, host);
    }

    public <T> T ask(NodeQuery<T> query) {
        return query.decode(api, api.get(query.target()));
    }

    public <T> T ask(NodeQuery<T> query, Patience patience) {
        return query.decode(api, api.get(query.target(), patience).body());
    }

    public SessionClient sessions() {
        return new SessionClient(api);
    }

    public ProcessClient processes() {
        return new ProcessClient(api);
    }

    public ContainerFiles containerFiles(String container) {
        return new ContainerFiles(api, container);
    }

    public BindClient binds() {
        return new BindClient(api);
    }

    public SystemClient system() {
        return new SystemClient(api);
    }

    public ClusterSettingsClient cluster() {
        return new ClusterSettingsClient(api);
    }

    public MembershipClient membership() {
        return new MembershipClient(api);
    }

    public OperatorClient operators() {
        return new OperatorClient(api);
    }

    public MirrorClient mirror() {
        return new MirrorClient(api);
    }

    public ResourceClient resources() {
        return new ResourceClient(api);
    }

    public HealthClient health() {
        return new HealthClient(api);
    }

    public DrainClient drains() {
        return new DrainClient(api);
    }

    public ProjectPreviewClient projectPreviews() {
        return new ProjectPreviewClient(api);
    }

    public UpgradeClient upgrades() {
        return new UpgradeClient(api);
    }

    public NodeClient nodes() {
        return new NodeClient(api);
    }

    public ServiceClient services() {
        return new ServiceClient(api);
    }

    public DeploymentClient deployments() {
        return new DeploymentClient(api);
    }

    public TaskClient tasks() {
        return new TaskClient(api);
    }

    public LogClient logs() {
        return new LogClient(api);
    }

    public NetworkClient networks() {
        return new NetworkClient(api);
    }

    public FileClient files() {
        return new FileClient(api);
    }

    public ImageClient images() {
        return new ImageClient(api);
    }

    public VolumeClient volumes() {
        return new VolumeClient(api);
    }

    public DiagnosticsClient diagnostics() {
        return new DiagnosticsClient(api);
    }

    public DocumentClient documents() {
        return new DocumentClient(api);
    }

    public AdoptionClient adoption(String project) {
        return new AdoptionClient(api, project);
    }

    public DiskClient disk() {
        return new DiskClient(api);
    }

    @Override
    public void close() {
        api.close();
    }
}

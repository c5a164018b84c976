package belt.operations.applications.monitor;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Sha256;
import belt.model.ServiceSpec;
import belt.operations.access.operator.MonitorCertificate;
import belt.operations.access.operator.OperatorRegistry;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.ProjectConverter;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.plan.FileStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.SecretWords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The stack `monitor`: Grafana with Prometheus or with InfluxDB and Telegraf, from compose files that ship with belt.
/// Its random passwords are kept in the cluster's folder.
public final class MonitorStack {
    /// The stack's name.
    public static final String NAME = "monitor";

    /// Where the password of Grafana's user `admin` is kept, below the cluster's folder.
    public static final String PASSWORD = "monitor/password";

    /// What keeps the measurements.
    public enum Database {
        PROMETHEUS("examples/monitor/compose.yaml"),
        INFLUXDB("examples/monitor-influxdb/compose.yaml");

        private final String compose;

        Database(String compose) {
            this.compose = compose;
        }
    }

    private static final String WRITE = ":8086/write?db=telegraf&u=belt_writer&p=";
    private static final String WRITER = "monitor/influxdb-writer";
    private static final String READER = "monitor/influxdb-reader";

    /// Identifies the latest rotation of the passwords; absent before the first one.
    private static final String ROTATION = "monitor/rotation";

    private static final String ROTATED_COMPOSE = "examples/monitor/rotated.yaml";
    private static final String PASSWORD_SECRET = "monitor_password_[0-9a-f]{12}";
    private static final String ON_NODE = "node.hostname == ";
    private static final int MANAGERS = 3;
    private static final int PASSWORD_BYTES = 12;

    private final ClusterState cluster;
    private final Environment environment;
    private final Supplier<ClusterKeys> clusterKeys;
    private final ClusterClient manager;

    /// @param manager the API to ask
    public MonitorStack(
            ClusterState cluster,
            Environment environment,
            Supplier<ClusterKeys> clusterKeys,
            ClusterClient manager) {
        this.cluster = cluster;
        this.environment = environment;
        this.clusterKeys = clusterKeys;
        this.manager = manager;
    }

    /// What the compose file says for this cluster. Makes the password and the certificate if they are missing.
    ///
    /// @param node the name of the node to run on
    /// @param port of Grafana on that node
    public StackSpec spec(Database database, String node, int port) {
        if (database == Database.INFLUXDB) {
            manager.nodes().require(node);
        }
        Path compose = environment.home().resolve(database.compose);
        var values =
                new LinkedHashMap<String, String>(
                        database == Database.PROMETHEUS ? forPrometheus() : forInfluxDb());
        values.put("BELT_MONITOR_PASSWORD", kept(PASSWORD, password()));
        values.put("BELT_MONITOR_NODE", node);
        values.put("BELT_MONITOR_PORT", Integer.toString(port));
        var files = new ArrayList<>(List.of(compose));
        cluster.read(ROTATION)
                .ifPresent(id -> {
                    values.put("BELT_MONITOR_ROTATION", Sha256.ofText(id));
                    files.add(environment.home().resolve(ROTATED_COMPOSE));
                });
        values.put("BELT_MONITOR_DIGEST", digest(files, values));
        Environment filled = environment;
        for (Map.Entry<String, String> each : values.entrySet()) {
            filled = filled.with(each.getKey(), each.getValue());
        }
        return ProjectConverter.convert(
                NAME,
                ComposeReader.read(
                        files.stream().map(Path::toString).toList(), filled.directory(), filled),
                filled);
    }

    /// The steps to that spec. What an earlier one had is removed at the end.
    public StackPlan plan(StackSpec wanted) {
        LiveStack live = LiveStack.of(manager);
        StackPlan plan = StackPlan.of(wanted, live, Leftovers.PRUNE);
        var steps = new ArrayList<>(plan.steps());
        live.of(NAME).files().stream()
                .filter(file -> wanted.findFile(file.spec().kind(), file.name()).isEmpty())
                .map(FileStep.RemoveFile::new)
                .forEach(steps::add);
        return new StackPlan(NAME, steps);
    }

    public MonitorCertificate certificate() {
        return new MonitorCertificate(
                new OperatorRegistry(cluster, clusterKeys.get(), environment.clock(), manager));
    }

    /// The arguments of `belt monitor up`.
    public record Location(Database database, String node, int port) {}

    /// Where the stack is deployed; empty unless it has Prometheus.
    public Optional<Location> findPrometheus() {
        return findLocation().filter(found -> found.database() == Database.PROMETHEUS);
    }

    /// Whether `belt monitor up` has deployed the stack. Users can have their own stack with the same name.
    public boolean isDeployed() {
        return findGrafana().isPresent();
    }

    private Optional<ServiceSpec> findGrafana() {
        return manager.services()
                .find(NAME + "_grafana")
                .map(ServiceSummary::spec)
                .filter(spec ->
                        spec.container().secrets().stream()
                                .anyMatch(secret -> secret.name().matches(PASSWORD_SECRET)));
    }

    /// Empty if the stack is not deployed, or has lost its database, placement or port.
    public Optional<Location> findLocation() {
        return Stream.of(Database.values())
                .filter(each ->
                        manager.services()
                                .find(NAME + "_" + each.name().toLowerCase(Locale.ROOT))
                                .isPresent())
                .findFirst()
                .flatMap(this::findLocation);
    }

    private Optional<Location> findLocation(Database database) {
        return findGrafana()
                .flatMap(grafana ->
                        grafana.task().placement().constraints().stream()
                                .filter(each -> each.startsWith(ON_NODE))
                                .flatMap(each ->
                                        Optional.ofNullable(grafana.endpoint()).stream()
                                                .flatMap(endpoint -> endpoint.ports().stream())
                                                .map(port ->
                                                        new Location(
                                                                database,
                                                                each.substring(ON_NODE.length()),
                                                                port.published())))
                                .findFirst());
    }

    /// The steps that deploy the current passwords, a usable certificate and the current CA.
    public StackPlan redeployment(Location location) {
        return plan(spec(location.database(), location.node(), location.port()));
    }

    /// Generates new passwords for the next deployment. The caller holds the cluster's lock.
    public void replacePasswords() {
        for (String file : List.of(PASSWORD, READER, WRITER, ROTATION)) {
            cluster.writePrivate(file, password().getBytes(StandardCharsets.UTF_8));
        }
    }

    /// Gives the leader the current password, if it sends its metrics to this stack.
    public void updatePushPassword() {
        var address = new PushAddress(manager);
        if (address.shown().equals(SecretWords.redacted(pushUrl()))) {
            address.set(manager, pushUrl());
        }
    }

    private String pushUrl() {
        return "http://127.0.0.1" + WRITE + kept(WRITER, password());
    }

    /// The steps that remove everything but the volumes.
    ///
    /// @throws BeltException.NotFound if nothing is there
    public StackPlan removal() {
        LiveStack own = LiveStack.of(manager).of(NAME);
        if (own.isEmpty()) {
            throw missing();
        }
        return StackPlan.removal(NAME, own);
    }

    /// The stack's services.
    ///
    /// @throws BeltException.NotFound if there are none
    public List<ServiceSummary> services() {
        List<ServiceSummary> own = LiveStack.of(manager).of(NAME).services();
        if (own.isEmpty()) {
            throw missing();
        }
        return own;
    }

    private BeltException missing() {
        return new BeltException.NotFound(StackProblem.NOTHING, "the cluster has no monitor")
                .withRemedy("belt monitor up " + cluster.activeHost().orElse("NODE"));
    }

    /// The address for the leader's metrics once the stack has this database: the mesh on the leader's own node.
    ///
    /// @return empty if the present one stays; an empty text for none
    public Optional<String> pushWith(Database database) {
        if (database == Database.PROMETHEUS) {
            return pushWithout();
        }
        return Optional.of(pushUrl()).filter(url -> !new PushAddress(manager).isLike(url));
    }

    /// The same without the stack. An address that the operator has set stays.
    public Optional<String> pushWithout() {
        return new PushAddress(manager).shown().contains(WRITE)
                ? Optional.of("")
                : Optional.empty();
    }

    private Map<String, String> forInfluxDb() {
        var values = new LinkedHashMap<String, String>();
        values.put("BELT_MONITOR_WRITER", kept(WRITER, password()));
        values.put("BELT_MONITOR_READER", kept(READER, password()));
        return values;
    }

    private Map<String, String> forPrometheus() {
        ClusterKeys keys = clusterKeys.get();
        var values = new LinkedHashMap<String, String>();
        values.put("BELT_MONITOR_CA", keys.operatorCa().rootPem());
        if (writes()) {
            certificate().ensure();
        }
        values.put("BELT_MONITOR_KEY", kept(MonitorCertificate.KEY, ""));
        values.put("BELT_MONITOR_CERT", kept(MonitorCertificate.CERTIFICATE, ""));
        List<String> managers = managers();
        for (int i = 0; i < MANAGERS; i++) {
            values.put("BELT_MANAGER_" + (i + 1), managers.get(i % managers.size()));
        }
        return values;
    }

    private boolean writes() {
        return cluster.access().writes();
    }

    private static String password() {
        byte[] bytes = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /// A file's content, and from now on this one if there is none yet.
    private String kept(String file, String otherwise) {
        Path path = cluster.folder().resolve(file);
        if (!otherwise.isEmpty() && writes() && !Files.exists(path)) {
            cluster.writePrivate(file, otherwise.getBytes(StandardCharsets.UTF_8));
        }
        return Files.exists(path) ? text(path) : "not-made-yet"; // in a plan
    }

    private List<String> managers() {
        return manager.nodes().list().stream()
                .filter(NodeSummary::manager)
                .map(each -> each.address() + ":" + ClusterClient.PORT)
                .limit(MANAGERS)
                .toList();
    }

    private static String digest(List<Path> files, Map<String, String> values) {
        String compose = files.stream().map(MonitorStack::text).collect(Collectors.joining());
        String dashboard = text(files.getFirst().resolveSibling("dashboard.json"));
        return Sha256.ofText(compose + dashboard + values).substring(0, 12);
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    FileProblem.UNREADABLE, file + " cannot be read: " + e.getMessage(), e);
        }
    }
}

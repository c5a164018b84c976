package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.hosts.ChangeGate;
import belt.cli.hosts.Host;
import belt.cli.hosts.Hosts;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.TaskSummary;
import belt.core.Sha256;
import belt.core.ShellWords;
import belt.daemon.testkit.Await;
import belt.model.Availability;
import belt.model.TypedResource;
import belt.model.state.GroupPolicy;
import belt.model.state.OperationRecord;
import belt.pki.OperatorCa;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// An operator's folder and the cluster that belt has made from it on {@link Hosts}: three managers, two workers, and a provisioned
/// machine that is in no cluster. Which machine has which part changes as tests replace nodes.
final class HostedCluster implements AutoCloseable {
    private static final int MACHINES = 6;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /// What belt notes on a node while it works on it.
    private static final String[] MARKS = {
        "belt.upgrading", "belt.restarting", "belt.replaces", "belt.replaced-by"
    };

    private final Path folder;
    private final Hosts hosts;
    private int releases;

    private HostedCluster(Path folder, Hosts hosts) {
        this.folder = folder;
        this.hosts = hosts;
    }

    static HostedCluster start() throws IOException, GeneralSecurityException {
        return start(
                MACHINES, "swarm join --manager node1 'node[2:3]'", "swarm join node1 'node[4:5]'");
    }

    /// Another cluster: the manager `node1` alone.
    static HostedCluster startAlone() throws IOException, GeneralSecurityException {
        return start(1);
    }

    static HostedCluster start(int machines, String... joins)
            throws IOException, GeneralSecurityException {
        return start(new Hosts(machines), joins);
    }

    static HostedCluster start(Hosts hosts, String... joins) throws IOException {
        int machines = hosts.all().size();
        var cluster = new HostedCluster(Files.createTempDirectory("belt-hosted-"), hosts);
        try {
            cluster.release();
            cluster.belt("cluster new --driver hosted demo");
            cluster.belt("use demo");
            cluster.takeOperatorCa();
            cluster.belt("create 512mb 'node[1:" + machines + "]'");
            cluster.belt("init node1");
            for (String join : joins) {
                cluster.belt(join);
            }
            cluster.hosts.nodes().awaitReady();
            return cluster;
        } catch (RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    /// Hosts for a first `belt up`: no machine exists yet.
    static HostedCluster beforeUp(int machines) throws IOException, GeneralSecurityException {
        var cluster =
                new HostedCluster(Files.createTempDirectory("belt-hosted-"), new Hosts(machines));
        cluster.release();
        cluster.belt("cluster new --driver hosted demo");
        cluster.belt("use demo");
        cluster.takeOperatorCa();
        return cluster;
    }

    private void takeOperatorCa() throws IOException {
        OperatorCa ca = hosts.nodes().operatorCa();
        Path pki = Files.createDirectories(folder.resolve(".belt/demo/pki"));
        Files.writeString(pki.resolve("ca.pem"), ca.rootPem());
        Files.writeString(pki.resolve("ca-key.pem"), ca.keyPem().reveal());
    }

    /// A new command line in the operator's folder, which answers every question with yes.
    BeltRun operator() {
        var run = new BeltRun(folder);
        run.env.putAll(hosts.environment());
        run.env.put("BELT_YES", "true");
        run.env.put("BELT_TIMEOUT", TIMEOUT.toSeconds() + "s");
        return run;
    }

    /// Runs a command that must succeed.
    BeltRun belt(String line) {
        return belt(0, line);
    }

    BeltRun belt(int exit, String line) {
        BeltRun run = operator();
        run.belt(exit, words(line));
        return run;
    }

    static String[] words(String line) {
        return ShellWords.split(line, IllegalArgumentException::new).toArray(String[]::new);
    }

    Path folder() {
        return folder;
    }

    ChangeGate gate() {
        return hosts.gate();
    }

    Hosts hosts() {
        return hosts;
    }

    Host host(String name) {
        return hosts.require(name);
    }

    /// Gives belt the bundle of a newer beltd than any before.
    ///
    /// @return its version
    String release() {
        String version = "1.0." + ++releases;
        release(version);
        return version;
    }

    void release(String version) {
        String name = "beltd-" + version + "-linux-amd64.tar.gz";
        try {
            Path bundles = Files.createDirectories(folder.resolve("bundle"));
            Files.writeString(bundles.resolve(name), version);
            Files.writeString(bundles.resolve(name + ".sha256"), Sha256.ofText(version));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        hosts.all().forEach(Host::keepOldBundle);
    }

    /// Makes the service `web` anew, with a running task on every node.
    void deploy(String options) {
        if (api().services().find("web").isPresent()) {
            api().services().remove("web");
        }
        await("the end of web", () -> hosts.nodes().tasks().running().isEmpty());
        belt("service create -d --name web --replicas 5 " + options + " hello");
        await("five tasks", () -> tasks().size() == 5);
    }

    /// The running tasks of `web`: id → name of the node.
    Map<String, String> tasks() {
        var names = new HashMap<String, String>();
        nodes().forEach(node -> names.put(node.id(), node.hostname()));
        var tasks = new HashMap<String, String>();
        api().tasks().list(Map.of()).stream()
                .filter(TaskSummary::running)
                .filter(task -> names.containsKey(task.nodeId()))
                .forEach(task -> tasks.put(task.id(), names.get(task.nodeId())));
        return tasks;
    }

    /// The versions of beltd that answer on these machines.
    List<String> versions(List<String> names) {
        return names.stream().map(name -> api(name).ping().version()).toList();
    }

    List<NodeSummary> nodes() {
        return api().nodes().list();
    }

    NodeSummary node(String name) {
        return api().nodes().require(name);
    }

    Map<String, String> labels(String node) {
        return node(node).labels();
    }

    List<String> managers() {
        return names(NodeSummary::manager);
    }

    List<String> workers() {
        return names(node -> !node.manager());
    }

    String leader() {
        return names(NodeSummary::leader).getFirst();
    }

    String follower() {
        return names(node -> node.manager() && !node.leader()).getFirst();
    }

    /// The machine that is in no cluster.
    String spare() {
        var names = new ArrayList<>(hosts.all().stream().map(Host::name).toList());
        names.removeAll(names(_ -> true));
        assertThat(names).hasSize(1);
        return names.getFirst();
    }

    private List<String> names(Predicate<NodeSummary> which) {
        return nodes().stream().filter(which).map(NodeSummary::hostname).sorted().toList();
    }

    /// The records of operations that have not ended, by their numbers.
    Map<String, OperationRecord> openOperations() {
        return api().resources().list(OperationRecord.KIND).stream()
                .filter(each ->
                        each.value().state() != OperationRecord.State.DONE
                                && each.value().state() != OperationRecord.State.FAILED)
                .collect(Collectors.toMap(TypedResource::name, TypedResource::value));
    }

    /// Stores the autoscaled group `pool[1:9]`, as `belt up` does.
    void storePool(int min, int max) {
        var pool =
                new GroupPolicy.MachineGroup(
                        "pool[1:9]",
                        min,
                        max,
                        "booting",
                        "1gb",
                        "",
                        "",
                        "",
                        true,
                        Map.of("tier", "web"),
                        Map.of());
        GroupPolicy defaults = GroupPolicy.NONE;
        api().resources()
                .put(
                        GroupPolicy.KIND,
                        GroupPolicy.NAME,
                        new GroupPolicy(
                                List.of(pool),
                                defaults.controller(),
                                defaults.budget(),
                                defaults.replacements(),
                                defaults.down(),
                                defaults.idle()));
    }

    /// Nothing is left of any change: it is the cluster of the beginning, whichever machines it has.
    void assertWhole() {
        assertThat(openOperations()).isEmpty();
        await(
                "the end of all drains",
                () ->
                        api().drains().list().stream()
                                .noneMatch(each -> each.value().state().isOpen()));
        List<NodeSummary> nodes = nodes();
        assertThat(nodes).hasSize(5).filteredOn(NodeSummary::manager).hasSize(3);
        for (NodeSummary node : nodes) {
            assertThat(node.labels()).as(node.hostname()).doesNotContainKeys(MARKS);
            assertThat(node.availability()).as(node.hostname()).isEqualTo(Availability.ACTIVE);
            assertThat(node.roleText())
                    .as(node.hostname())
                    .isEqualTo(node.manager() ? "manager" : "worker");
        }
        assertThat(hosts.all()).allMatch(Host::isOn, "is on");
        hosts.nodes().awaitReady();
    }

    /// A machine's own API, past the gate.
    ClusterClient api(String machine) {
        return hosts.nodes().node(machine).api();
    }

    /// The leader's API, past the gate.
    ClusterClient api() {
        return hosts.nodes().api();
    }

    void await(String what, BooleanSupplier condition) {
        Await.until(what, condition);
    }

    @Override
    public void close() throws IOException {
        hosts.close();
        try (var all = Files.walk(folder)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}

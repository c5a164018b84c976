package belt.operations.diagnosis.bench;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.RandomId;
import belt.core.ShellWords;
import belt.core.StopRequest;
import belt.core.shell.ShellScript;
import belt.model.ServiceSpec;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.Managers;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.invocation.Limits;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Measures a cluster that is in use: with a service of idle processes that is removed afterwards, and with changes
/// that nobody sees.
///
/// @param apis its machines' APIs
/// @param progress shows what is measured
public record ClusterBench(
        ClusterState cluster,
        Apis apis,
        ClusterSsh ssh,
        InstantSource clock,
        Limits limits,
        StopRequest stop,
        Progress progress) {
    private static final int READS = 100;
    private static final int WRITES = 50;
    private static final int TASKS_A_NODE = 10;
    private static final int MAX_TASKS = 200;
    private static final int PEERS = 20;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /// Begins like the records of operations, which the history leaves out, and is none.
    private static final String LABEL = "belt.op.bench";

    /// How long it takes to connect to each address, in microseconds.
    private static final String CONNECT =
            ShellScript.load(ClusterBench.class, "time-connections.sh").text();

    @FunctionalInterface
    private interface Act {
        void run() throws InterruptedException;
    }

    /// Measures everything.
    ///
    /// @param failOver whether the leader's beltd is killed for it
    public BenchResult run(boolean failOver) throws InterruptedException {
        List<NodeSummary> nodes = apis.manager().client().nodes().list();
        List<NodeSummary> managers = nodes.stream().filter(NodeSummary::manager).toList();
        if (failOver) {
            requireMajorityWithoutLeader(nodes);
        }
        var measures = new ArrayList<Measure>();
        measures.add(reads());
        measures.add(writes());
        measures.add(placement(nodes));
        connections(nodes).ifPresent(measures::add);
        if (failOver) {
            measures.add(failOver(managers));
        }

        return new BenchResult(
                cluster.name(),
                clock.instant().toString(),
                apis.manager().standing().version(),
                nodes.size(),
                managers.size(),
                measures);
    }

    private static void requireMajorityWithoutLeader(List<NodeSummary> nodes) {
        Set<String> leader =
                nodes.stream()
                        .filter(NodeSummary::leader)
                        .map(NodeSummary::hostname)
                        .collect(Collectors.toSet());
        Managers.of(MachineNodes.withoutMachines(nodes))
                .lossWithout(leader)
                .ifPresent(loss -> {
                    throw new BeltException.Refused(BenchProblem.TOO_FEW_MANAGERS, loss);
                });
    }

    private Measure reads() throws InterruptedException {
        progress.state("read", "listing nodes " + READS + " times");
        ClusterClient client = apis.manager().client();
        return Measure.of("read", "ms", times(READS, client.nodes()::list));
    }

    private Measure writes() throws InterruptedException {
        progress.state("write", WRITES + " changes, each committed by a majority of managers");
        ClusterClient client = apis.manager().client();
        var number = new int[1];
        try {
            return Measure.of(
                    "write",
                    "ms",
                    times(
                            WRITES,
                            () -> client.cluster().setLabel(LABEL, Integer.toString(++number[0]))));
        } finally {
            client.cluster().setLabel(LABEL, "");
        }
    }

    private List<Double> times(int count, Act act) throws InterruptedException {
        var times = new ArrayList<Double>();
        for (int i = 0; i < count; i++) {
            stop.check();
            long begun = System.nanoTime();
            act.run();
            times.add((System.nanoTime() - begun) / 1e6);
        }
        return times;
    }

    private Measure placement(List<NodeSummary> nodes) throws InterruptedException {
        long count = Math.min(MAX_TASKS, (long) TASKS_A_NODE * nodes.size());
        progress.state("start", count + " idle processes");
        String name = "belt-bench-" + RandomId.next().substring(0, 6);
        var draft = ServiceSpec.ofProcess(name, List.of("sleep", "3600")).withReplicas(count);
        ClusterClient client = apis.manager().client();
        long begun = System.nanoTime();
        client.services().create(draft);
        try {
            boolean started =
                    Deadline.in(limits.timeout())
                            .await(
                                    POLL_INTERVAL,
                                    () -> {
                                        stop.check();
                                        return running(client, name) >= count;
                                    });
            if (!started) {
                throw new BeltException.OperationFailed(
                                BenchProblem.TOO_SLOW,
                                running(client, name) + " of " + count + " processes started")
                        .withRemedy("belt doctor");
            }
            double seconds = (System.nanoTime() - begun) / 1e9;
            return Measure.of("start", "tasks/s", List.of(count / seconds));
        } finally {
            client.services().remove(name);
        }
    }

    private static long running(ClusterClient client, String name) {
        return client.services().list().stream()
                .filter(service -> service.name().equals(name))
                .mapToLong(service -> service.running())
                .sum();
    }

    /// From one node to others of its site; empty where it has no bash, or there are no others.
    private Optional<Measure> connections(List<NodeSummary> nodes) throws InterruptedException {
        MachineNodes mapping = MachineNodes.of(cluster, nodes);
        ClusterSites sites = ClusterSites.of(cluster);
        String site =
                nodes.stream()
                        .filter(NodeSummary::ready)
                        .findFirst()
                        .map(NodeSummary::site)
                        .orElse("");
        List<Machine> machines =
                cluster.inventory().machines().stream()
                        .filter(machine -> !machine.addresses().isEmpty())
                        .filter(machine -> sites.network(machine).site().equals(site))
                        .filter(machine ->
                                mapping.find(machine.name()).filter(NodeSummary::ready).isPresent())
                        .limit(PEERS + 1L)
                        .toList();
        if (machines.size() < 2) {
            return Optional.empty();
        }
        progress.state("connect", "from " + machines.getFirst().name() + " to others");
        String addresses =
                String.join(
                        " ",
                        machines.stream()
                                .skip(1)
                                .map(machine ->
                                        sites.clusterAddress(machine)
                                                        .orElse(machine.addresses().getFirst())
                                                + "/"
                                                + apis.port())
                                .toList());
        String script = "bash -c " + ShellWords.quote(CONNECT) + " connect " + addresses;
        List<Double> times =
                onMachine(machines.getFirst(), RemoteCommand.of(script))
                        .lines()
                        .filter(line -> line.matches("\\d+"))
                        .map(line -> Long.parseLong(line) / 1e3)
                        .toList();
        return times.isEmpty() ? Optional.empty() : Optional.of(Measure.of("connect", "ms", times));
    }

    private String onMachine(Machine machine, RemoteCommand command) throws InterruptedException {
        try (SshSession session =
                ssh.client(List.of(machine)).connect(ClusterSsh.target(machine))) {
            return session.run(command).stdout();
        }
    }

    /// From the end of the leader's beltd to the first change that the others accept.
    private Measure failOver(List<NodeSummary> managers) throws InterruptedException {
        String leader =
                managers.stream().filter(NodeSummary::leader).findFirst().orElseThrow().hostname();
        progress.state("fail-over", "killing beltd on " + leader);
        Machine machine = cluster.inventory().require(leader);
        onMachine(
                machine,
                RemoteCommand.of("read -r p _ </run/belt/beltd.pid && kill -9 \"$p\"").root());
        long begun = System.nanoTime();
        boolean accepted = Deadline.in(limits.timeout()).await(POLL_INTERVAL, this::isAccepted);
        if (!accepted) {
            throw new BeltException.OperationFailed(
                            BenchProblem.TOO_SLOW, "no change was accepted after the failover")
                    .withRemedy("belt doctor");
        }
        return Measure.of("fail-over", "ms", List.of((System.nanoTime() - begun) / 1e6));
    }

    private boolean isAccepted() throws InterruptedException {
        stop.check();
        try {
            ClusterClient client = apis.manager().client();
            client.cluster().setLabel(LABEL, "fail-over");
            client.cluster().setLabel(LABEL, "");
            return true;
        } catch (BeltException _) { // no leader yet
            return false;
        }
    }
}

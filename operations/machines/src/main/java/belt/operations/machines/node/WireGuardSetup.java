package belt.operations.machines.node;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.StopRequest;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import belt.provision.WireGuardPackages;
import belt.provision.facts.FactsReader;
import belt.provision.facts.HostFacts;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.step.BundleCarrier;
import belt.provision.step.Plan;
import belt.provision.step.StepRunner;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/// Installs WireGuard on nodes that were provisioned while their cluster needed no tunnels. Nothing else on them is changed.
public final class WireGuardSetup {

    private final ClusterState cluster;
    private final ClusterSsh ssh;
    private final InstantSource clock;
    private final Reporter out;
    private final StopRequest stop;
    private final int parallel;

    public WireGuardSetup(
            ClusterState cluster,
            ClusterSsh ssh,
            InstantSource clock,
            Reporter out,
            StopRequest stop,
            int parallel) {
        this.cluster = cluster;
        this.ssh = ssh;
        this.clock = clock;
        this.out = out;
        this.stop = stop;
        this.parallel = parallel;
    }

    /// On every node that runs; a stopped one gets it with its start. A node that fails is reported: its traffic
    /// that needs no tunnel continues.
    public void run() throws InterruptedException {
        runExcept(Set.of());
    }

    /// @param booting the machines that install it by themselves
    public void runExcept(Set<String> booting) throws InterruptedException {
        List<Machine> nodes =
                Nodes.all(cluster).stream()
                        .filter(each -> !booting.contains(each.name()))
                        .filter(each ->
                                each.state() == MachineState.ACTIVE && !each.addresses().isEmpty())
                        .toList();
        SshClient client = ssh.client(nodes);
        List<Fanout.Job<List<String>>> jobs =
                nodes.stream()
                        .map(each -> new Fanout.Job<>(each.name(), () -> install(client, each)))
                        .toList();
        for (Outcome<List<String>> outcome : new Fanout(parallel).run(jobs)) {
            switch (outcome) {
                case Outcome.Done<List<String>>(_, var notes) -> notes.forEach(out::warn);
                case Outcome.Failed<List<String>>(var name, var problem) -> warn(name, problem);
            }
        }
    }

    private void warn(String name, BeltException problem) {
        out.warn(
                name
                        + " may lack WireGuard, which it needs for other sites and public addresses: "
                        + problem.getMessage()
                        + "; belt repair "
                        + name
                        + " installs it");
    }

    private List<String> install(SshClient client, Machine machine) throws InterruptedException {
        try (SshSession session = client.connect(ClusterSsh.target(machine))) {
            HostFacts facts =
                    new FactsReader(clock)
                            .read(
                                    session,
                                    new FactsReader.Request(
                                            List.of(), List.of(), List.of(), List.of()));
            var plan =
                    new Plan(
                            machine.name(),
                            WireGuardPackages.step(facts).stream().toList(),
                            List.of());
            return new StepRunner(BundleCarrier.upload()).run(session, plan, _ -> {}, stop);
        }
    }
}

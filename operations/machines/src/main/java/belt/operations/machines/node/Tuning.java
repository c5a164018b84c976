package belt.operations.machines.node;

import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.StopRequest;
import belt.operations.Progress;
import belt.operations.access.ssh.ClusterSsh;
import belt.provider.Machine;
import belt.provision.KernelTuning;
import belt.provision.SysctlProfile;
import belt.provision.facts.FactsReader;
import belt.provision.facts.HostFacts;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.step.BundleCarrier;
import belt.provision.step.Plan;
import belt.provision.step.StepRunner;
import belt.templates.NodeFileRenderer;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;

/// Compares and changes the kernel values of machines, many in parallel. Every change is read back.
public final class Tuning {

    private final ClusterSsh ssh;
    private final InstantSource clock;
    private final StopRequest stop;
    private final int parallel;
    private final SysctlProfile profile;

    /// @param profile the wanted values
    public Tuning(
            ClusterSsh ssh,
            InstantSource clock,
            StopRequest stop,
            int parallel,
            SysctlProfile profile) {
        this.ssh = ssh;
        this.clock = clock;
        this.stop = stop;
        this.parallel = parallel;
        this.profile = profile;
    }

    /// What is done on a machine, over a session.
    @FunctionalInterface
    private interface Work {
        TunedNode run(String node, SshSession session) throws InterruptedException;
    }

    /// Reads the values, and changes nothing.
    ///
    /// @return one outcome a machine
    public List<Outcome<TunedNode>> read(Collection<Machine> machines) throws InterruptedException {
        return onEach(machines, ssh.reader(machines), Progress.NONE, this::look);
    }

    /// Writes the drop-in, and sets what differs.
    ///
    /// @return one outcome a machine, with the values read afterwards
    public List<Outcome<TunedNode>> apply(Collection<Machine> machines, Progress progress)
            throws InterruptedException {
        return onEach(
                machines,
                ssh.client(machines),
                progress,
                (node, session) -> {
                    var renderer = new NodeFileRenderer();
                    carryOut(session, KernelTuning.plan(node, facts(session), profile, renderer));
                    return look(node, session);
                });
    }

    /// Sets the original values, and removes the drop-in.
    ///
    /// @return one outcome a machine: the values read afterwards, and the original ones
    public List<Outcome<TunedNode>> revert(Collection<Machine> machines, Progress progress)
            throws InterruptedException {
        return onEach(
                machines,
                ssh.client(machines),
                progress,
                (node, session) -> {
                    HostFacts before = facts(session);
                    carryOut(session, KernelTuning.revert(node, before));
                    return new TunedNode(
                            node,
                            profile.compare(facts(session)),
                            KernelTuning.original(before),
                            true);
                });
    }

    private List<Outcome<TunedNode>> onEach(
            Collection<Machine> machines, SshClient client, Progress progress, Work work)
            throws InterruptedException {
        var jobs =
                machines.stream()
                        .map(machine ->
                                new Fanout.Job<>(machine.name(), () -> one(client, machine, work)))
                        .toList();
        return new Fanout(parallel)
                .run(
                        jobs,
                        outcome -> {
                            switch (outcome) {
                                case Outcome.Done<TunedNode>(var node, _) ->
                                        progress.done(node, "verified");
                                case Outcome.Failed<TunedNode>(var node, var problem) ->
                                        progress.failed(node, String.valueOf(problem.getMessage()));
                            }
                        });
    }

    private static TunedNode one(SshClient client, Machine machine, Work work)
            throws InterruptedException {
        try (SshSession session = client.connect(ClusterSsh.target(machine))) {
            return work.run(machine.name(), session);
        }
    }

    private TunedNode look(String node, SshSession session) throws InterruptedException {
        HostFacts facts = facts(session);
        return new TunedNode(
                node,
                profile.compare(facts),
                KernelTuning.original(facts),
                !KernelTuning.plan(node, facts, profile, new NodeFileRenderer()).isEmpty());
    }

    private HostFacts facts(SshSession session) throws InterruptedException {
        return new FactsReader(clock).read(session, KernelTuning.request());
    }

    private void carryOut(SshSession session, Plan plan) throws InterruptedException {
        new StepRunner(BundleCarrier.upload()).run(session, plan, _ -> {}, stop);
    }
}

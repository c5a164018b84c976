package belt.operations.membership.member;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.NodeRemover;
import belt.provision.facts.FactsReader;
import belt.provision.facts.HostFacts;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.step.BundleCarrier;
import belt.provision.step.Plan;
import belt.provision.step.StepRunner;
import belt.provision.system.NodePaths;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Removes belt from machines that continue to exist once belt forgets them: those of the provider `generic`. Their
/// packages, images and other containers stay.
///
/// @param clusterContext the cluster
/// @param progress shows how far each machine is
public record NodeCleanup(ClusterContext clusterContext, Progress progress) {
    private static boolean isFor(ClusterState cluster, Machine machine) {
        return Nodes.isExternal(machine)
                && !machine.addresses().isEmpty()
                && Nodes.isNode(cluster, machine);
    }

    /// A machine that cannot be cleaned up is reported, and forgotten anyway: the server may be gone permanently.
    public void run(Collection<Machine> machines) throws InterruptedException {
        List<Machine> servers =
                machines.stream()
                        .filter(machine -> isFor(clusterContext.cluster(), machine))
                        .filter(machine -> !hasOtherName(machine, machines))
                        .toList();
        if (servers.isEmpty()) {
            return;
        }
        SshClient ssh = new AccessWiring(clusterContext).ssh().client(servers);
        List<Fanout.Job<Machine>> jobs =
                servers.stream()
                        .map(machine -> new Fanout.Job<>(machine.name(), () -> clean(machine, ssh)))
                        .toList();
        for (Outcome<Machine> outcome : new Fanout(clusterContext.limits().parallel()).run(jobs)) {
            if (outcome instanceof Outcome.Failed<Machine>(var name, var problem)) {
                clusterContext
                        .out()
                        .warn("beltd was not taken off " + name + ": " + problem.getMessage());
            }
        }
    }

    /// One server may have two names: it stays a node under the other one.
    private boolean hasOtherName(Machine machine, Collection<Machine> going) {
        Optional<Machine> twin =
                clusterContext.cluster().inventory().machines().stream()
                        .filter(other ->
                                going.stream().noneMatch(each -> each.name().equals(other.name())))
                        .filter(other -> Nodes.isNode(clusterContext.cluster(), other))
                        .filter(other ->
                                other.addresses().equals(machine.addresses())
                                        && other.ssh().port() == machine.ssh().port())
                        .findFirst();
        twin.ifPresent(other ->
                clusterContext
                        .out()
                        .warn(
                                "beltd stays on "
                                        + machine.name()
                                        + ", which is also the node "
                                        + other.name()));
        return twin.isPresent();
    }

    private Machine clean(Machine machine, SshClient ssh) throws InterruptedException {
        SshTarget target = ClusterSsh.target(machine);
        try (SshSession session = ssh.connect(target)) {
            HostFacts facts =
                    new FactsReader(clusterContext.environment().clock())
                            .read(session, NodeRemover.request());
            if (isOthers(facts)) {
                clusterContext
                        .out()
                        .warn(machine.name() + " is a node of another belt cluster: left as it is");
                return machine;
            }
            // without beltd an engine may answer at its port, and leave a swarm of its own
            if (facts.beltd().running()) {
                progress.state(machine.name(), "ending its tasks");
                leave(machine);
            }
            progress.state(machine.name(), "taking beltd off");
            Plan plan = NodeRemover.plan(machine.name(), facts, false);
            plan.notes().forEach(note -> clusterContext.out().say(machine.name() + ": " + note));
            new StepRunner(BundleCarrier.upload())
                    .run(session, plan, _ -> {}, clusterContext.interrupts());
            new AccessWiring(clusterContext).keyDelivery().clear(session);
        }
        return machine;
    }

    private boolean isOthers(HostFacts facts) {
        String ours = new WorkspaceWiring(clusterContext).keys().operatorCa().rootPem();
        return facts.content(NodePaths.TLS_CA)
                .filter(pem -> !pem.strip().equals(ours.strip()))
                .isPresent();
    }

    /// Its tasks end with its membership. A beltd that does not answer is stopped like the others.
    private void leave(Machine machine) {
        try {
            Apis apis = new AccessWiring(clusterContext).apis();
            apis.of(machine).membership().leave(true);
        } catch (BeltException e) {
            clusterContext.out().detail(machine.name() + " did not leave: " + e.getMessage());
        }
    }
}

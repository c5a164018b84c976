package belt.operations.up;

import belt.core.BeltException;
import belt.core.NameRanges;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.applications.stack.StackRun;
import belt.operations.machines.firewall.KeptRules;
import belt.operations.machines.firewall.SiteRules;
import belt.operations.machines.machine.Cost;
import belt.operations.machines.machine.MachineOperations;
import belt.operations.machines.machine.OutcomeSummary;
import belt.operations.machines.node.NodeBundles;
import belt.operations.machines.node.NodeProvisioning;
import belt.operations.membership.join.JoinUserData;
import belt.operations.membership.power.Evacuation;
import belt.operations.membership.power.NodeCleanup;
import belt.operations.membership.power.RollingNodeUpdate;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.Nodes;
import belt.provider.Machine;
import belt.provision.problem.ProvisionProblem;
import belt.provision.system.SystemRelease;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Carries a plan out, step by step. Each step may be repeated: running `up` again after an interruption does what is
/// left.
public final class UpRunner {
    private final ClusterContext clusterContext;
    private final ClusterChanges changes;
    private final Progress progress;
    private final boolean hello;
    private final String again;

    /// Machine → what the file says of its system.
    private final Map<String, SystemRelease> systems = new HashMap<>();

    /// @param hello whether a service runs the image `hello`
    /// @param again the command that applies the file once it is corrected
    public UpRunner(
            ClusterContext clusterContext,
            ClusterChanges changes,
            Progress progress,
            boolean hello,
            String again) {
        this.hello = hello;
        this.again = again;
        this.clusterContext = clusterContext;
        this.changes = changes;
        this.progress = progress;
    }

    public void run(List<UpStep> steps) throws InterruptedException {
        var provision = new ArrayList<String>();
        for (UpStep step : steps) {
            switch (step) {
                case UpStep.Provision(var group, var names) -> {
                    if (Nodes.isExternal(
                            group.provider())) { // the file may correct what was refused
                        new MachineOperations(clusterContext, progress)
                                .amend(group.provider(), spec(group, names), names);
                    }
                    provision.addAll(names);
                    group.system()
                            .ifPresent(system -> names.forEach(name -> systems.put(name, system)));
                }
                case UpStep.Repair(var names) -> provision.addAll(names);
                case UpStep.LoadImage(_, var names) -> provision.addAll(names);
                case UpStep.CheckServers(var file, var names) -> {
                    provision(provision);
                    checkServers(file, names, steps);
                }
                default -> {
                    provision(provision); // all groups' machines at once
                    run(step);
                }
            }
        }
        provision(provision);
    }

    private void provision(List<String> names) throws InterruptedException {
        if (!names.isEmpty()) {
            List<Machine> machines = machines(names);
            names.clear();
            progress.expect(machines.size());
            try {
                OutcomeSummary.require(
                        new NodeProvisioning(clusterContext, progress)
                                .withRunningServers()
                                .withHello(hello)
                                .withSystems(systems)
                                .provision(machines),
                        "did not become nodes");
            } catch (BeltException.InvalidInput e) {
                throw e.code() == ProvisionProblem.CLUSTER_ADDRESS ? inFile(e, "") : e;
            }
        }
    }

    /// Servers that this run has set up for a file which is then refused are given back: the corrected file starts anew.
    private void checkServers(ClusterFile file, List<String> names, List<UpStep> steps)
            throws InterruptedException {
        try {
            changes.checkServers(file, machines(names), steps);
        } catch (BeltException.InvalidInput | BeltException.Conflict e) {
            List<String> setUp =
                    steps.stream()
                            .flatMap(step ->
                                    step instanceof UpStep.Provision each
                                            ? each.names().stream()
                                            : Stream.empty())
                            .filter(names::contains)
                            .toList();
            if (setUp.isEmpty()) {
                throw e;
            }
            run(new UpStep.RemoveMachines(setUp));
            throw inFile(e, "beltd was taken off " + NameRanges.of(setUp) + " again; ");
        }
    }

    private BeltException inFile(BeltException refusal, String done) {
        return refusal.withDetail(
                        refusal.detail().map(line -> line + "\n").orElse("")
                                + done
                                + "correct the file first")
                .withRemedy(again);
    }

    private void run(UpStep step) throws InterruptedException {
        clusterContext.interrupts().check();
        switch (step) {
            case UpStep.MakeMachines(var group, var names) -> make(group, names);
            case UpStep.StartMachines(var names) -> {
                OutcomeSummary.require(
                        new MachineOperations(clusterContext, progress).start(machines(names)),
                        "were not started");
                progress.expect(names.size());
                OutcomeSummary.require(
                        new NodeProvisioning(clusterContext, progress).provision(machines(names)),
                        "did not come back");
            }
            case UpStep.UpdateNodes(var names) -> {
                progress.expect(names.size());
                OutcomeSummary.require(
                        new RollingNodeUpdate(clusterContext, progress).run(machines(names)),
                        "were not updated");
            }
            case UpStep.Provision _, UpStep.Repair _, UpStep.LoadImage _, UpStep.CheckServers _ ->
                    throw new IllegalStateException("provisioning is gathered");
            case UpStep.InitCluster(var cluster, var node, var pool) -> {
                changes.init(machine(node), pool);
                clusterContext.cluster().activate(node);
                progress.note("cluster " + cluster + " begins on " + node);
            }
            case UpStep.Join(var names, var manager) -> changes.join(machines(names), manager);
            case UpStep.ChangeRole(var name, var id, var manager) ->
                    changes.setRole(name, id, manager);
            case UpStep.SetLabels(var name, var labels, _) -> changes.setLabels(name, labels);
            case UpStep.OfClaims claims ->
                    new StackRun(clusterContext, Apis.of(clusterContext)).run(claims.plan());
            case UpStep.CreateService(var spec) -> changes.createService(spec);
            case UpStep.UpdateService(var id, var spec, _) -> changes.updateService(id, spec);
            case UpStep.ReleasePorts(var id, _, var ports) -> changes.releasePorts(id, ports);
            case UpStep.RemoveService(var id, _) -> changes.removeService(id);
            case UpStep.RemoveNode(var name, var id, var manager) -> {
                progress.state(name, "leaving the cluster");
                new Evacuation(clusterContext, Apis.of(clusterContext)).remove(id, manager);
            }
            case UpStep.RemoveMachines(var names) -> {
                progress.expect(names.size());
                new NodeCleanup(clusterContext, progress).run(machines(names));
                OutcomeSummary.require(
                        new MachineOperations(clusterContext, progress).delete(machines(names)),
                        "were not removed");
                names.forEach(name -> progress.done(name, "removed"));
            }
            case UpStep.SetPorts(var change) -> new KeptRules(clusterContext).apply(change);
            case UpStep.OpenChosenPorts _ -> {} // FileRules.finish does it, after the stack
            case UpStep.OpenToSites _ -> {} // the join has done it
            case UpStep.SetSiteRules(var change, var managers) -> {
                new KeptRules(clusterContext).apply(change);
                new SiteRules(clusterContext).remember(managers);
            }
            case UpStep.SetGroups(var rules, _) -> {
                if (!rules.groups().isEmpty()) {
                    new JoinUserData(clusterContext, progress).prepare();
                }
                GroupsPart.store(rules, changes.manager());
            }
            case UpStep.RunController(var rules, var managers) ->
                    new ControllerService(clusterContext, rules)
                            .install(machines(managers), changes, progress);
            case UpStep.EndController _ -> ControllerService.remove(changes.manager());
            case UpStep.ForgetCluster _ -> forget();
        }
    }

    private void make(ClusterFile.Machines group, List<String> names) throws InterruptedException {
        OutcomeSummary.require(
                new MachineOperations(clusterContext, progress)
                        .create(group.provider(), spec(group, names)),
                "were not made");
    }

    /// The cost of the steps' new machines. Their providers check every word of their groups; nothing is made.
    public Cost cost(List<UpStep> steps) throws InterruptedException {
        Cost sum = Cost.NONE;
        var notes = new LinkedHashSet<String>();
        for (UpStep step : steps) {
            if (step instanceof UpStep.MakeMachines(var group, var names)) {
                var plan =
                        new MachineOperations(clusterContext, progress)
                                .plan(group.provider(), spec(group, names));
                NodeBundles.of(clusterContext.environment()).requireFit(plan);
                sum = sum.plus(Cost.of(plan));
                notes.addAll(plan.notes());
            }
        }
        notes.forEach(clusterContext.out()::say);
        return sum;
    }

    private static MachineOperations.MachineRequest spec(
            ClusterFile.Machines group, List<String> names) {
        // the lists of addresses of own servers go by the place in the whole group
        return new MachineOperations.MachineRequest(
                Nodes.isExternal(group.provider()) ? group.names() : names,
                group.size(),
                group.region(),
                group.image(),
                group.machineLabels(),
                group.options());
    }

    private void forget() throws InterruptedException {
        new MachineOperations(clusterContext, progress).forgetCluster();
        clusterContext.cluster().remove();
        clusterContext.workspace().removeIfEmpty();
    }

    private Machine machine(String name) {
        return clusterContext.cluster().inventory().require(name);
    }

    private List<Machine> machines(List<String> names) {
        return clusterContext.cluster().inventory().require(names);
    }

    public static Map<String, Machine> byName(Collection<Machine> machines) {
        var byName = new HashMap<String, Machine>();
        machines.forEach(machine -> byName.put(machine.name(), machine));
        return byName;
    }
}

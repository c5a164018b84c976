package belt.operations.membership.upgrade;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.machines.node.NodeProvisioning;
import belt.operations.membership.upgrade.NodeUpgradePlan.Scope;
import belt.operations.membership.upgrade.PackageUpgrades.Newer;
import belt.operations.workspace.plan.Phrase;
import belt.provider.Machine;
import belt.provision.problem.ProvisionProblem;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.step.Plan;
import belt.provision.step.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Asks machines what provisioning would change on them, and which packages are newer.
public record PendingUpdates(NodeProvisioning provisioning, ClusterSsh ssh, int parallel) {
    private static final Phrase UNKNOWN =
            Phrase.of("upgrade.settings", "update beltd and its settings");

    /// By the names of the machines that are not up to date. One that cannot be asked is among them.
    ///
    /// @throws BeltException if the node bundle is damaged
    Map<String, Phrase> of(List<Machine> machines) throws InterruptedException {
        var updates = new HashMap<String, Phrase>();
        for (Outcome<Plan> outcome : provisioning.pending(machines)) {
            switch (outcome) {
                case Outcome.Done<Plan>(var name, var plan) -> {
                    if (!plan.isEmpty()) {
                        updates.put(name, describe(plan));
                    }
                }
                case Outcome.Failed<Plan>(var name, var problem) -> {
                    if (problem.code() == ProvisionProblem.BUNDLE_DAMAGED) {
                        throw problem;
                    }
                    updates.put(name, UNKNOWN);
                }
            }
        }
        return updates;
    }

    private static Phrase describe(Plan plan) {
        for (Step step : plan.steps()) {
            if (step instanceof Step.InstallBundle(var bundle, _, String base)) {
                // The checksum is not printed, but ties a saved plan to this build.
                return base.isEmpty() || base.equals(bundle.version())
                        ? Phrase.of(
                                "upgrade.build",
                                "another build of beltd {0}",
                                bundle.version(),
                                bundle.sha256())
                        : Phrase.of(
                                "upgrade.beltd",
                                "beltd {0} → {1}",
                                base,
                                bundle.version(),
                                bundle.sha256());
            }
        }
        return UNKNOWN;
    }

    /// @throws BeltException if a machine cannot be asked: it could not be upgraded either
    Map<String, Newer> newer(List<Machine> machines, Scope scope) throws InterruptedException {

        SshClient client = ssh.reader(machines);
        List<Fanout.Job<Newer>> jobs =
                machines.stream()
                        .map(machine ->
                                new Fanout.Job<>(
                                        machine.name(), () -> newer(client, machine, scope)))
                        .toList();
        var found = new HashMap<String, Newer>();
        for (Outcome<Newer> outcome : new Fanout(parallel).run(jobs)) {
            switch (outcome) {
                case Outcome.Done<Newer>(var name, var value) -> found.put(name, value);
                case Outcome.Failed<Newer>(_, var problem) -> throw problem;
            }
        }
        return found;
    }

    private static Newer newer(SshClient ssh, Machine machine, Scope scope)
            throws InterruptedException {
        try (SshSession session = ssh.connect(ClusterSsh.target(machine))) {
            return PackageUpgrades.newer(session, scope.refresh(), scope.system());
        }
    }
}

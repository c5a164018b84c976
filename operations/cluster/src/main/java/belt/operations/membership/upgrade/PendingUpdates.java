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
import belt.provision.step.NodeBundle;
import belt.provision.step.Plan;
import belt.provision.step.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Asks machines what provisioning would change on them, and which packages are newer.
public record PendingUpdates(NodeProvisioning provisioning, ClusterSsh ssh, int parallel) {
    static final Phrase UNKNOWN = Phrase.of("upgrade.settings", "update beltd and its settings");

    /// By the names of the machines that are not up to date. One that cannot be asked is among them.
    ///
    /// @param obstacles receives why machines cannot be asked
    /// @throws BeltException if the node bundle is damaged
    Map<String, Phrase> of(List<Machine> machines, Map<String, BeltException> obstacles)
            throws InterruptedException {
        var updates = new HashMap<String, Phrase>();
        for (Outcome<Phrase> outcome : provisioning.pending(machines, PendingUpdates::describe)) {
            switch (outcome) {
                case Outcome.Done<Phrase>(var name, var update) -> {
                    if (!update.isEmpty()) {
                        updates.put(name, update);
                    }
                }
                case Outcome.Failed<Phrase>(var name, var problem) -> {
                    if (problem.code() == ProvisionProblem.BUNDLE_DAMAGED) {
                        throw problem;
                    }
                    updates.put(name, UNKNOWN);
                    obstacles.put(name, problem);
                }
            }
        }
        return updates;
    }

    static Phrase describe(Plan plan) {
        for (Step step : plan.steps()) {
            if (step instanceof Step.InstallBundle(var bundle, _, String base)) {
                return describe(base, bundle);
            }
        }
        // The login account of a first-boot worker joins the socket's group on first use.
        return plan.steps().stream().allMatch(Step.JoinGroup.class::isInstance)
                ? Phrase.NONE
                : UNKNOWN;
    }

    /// The checksum is not printed, but ties a saved plan to this build.
    ///
    /// @param base the installed version; may be empty
    static Phrase describe(String base, NodeBundle bundle) {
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

    /// @param obstacles receives why machines cannot be asked
    Map<String, Newer> newer(
            List<Machine> machines, Scope scope, Map<String, BeltException> obstacles)
            throws InterruptedException {

        SshClient client = ssh.reader(machines).compressing();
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
                case Outcome.Failed<Newer>(var name, var problem) -> obstacles.put(name, problem);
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

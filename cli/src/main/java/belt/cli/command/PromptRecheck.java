package belt.cli.command;

import belt.cli.term.Screen;
import belt.core.BeltException;
import belt.model.Role;
import belt.model.preview.Preview;
import belt.operations.access.api.Managers;
import belt.operations.applications.relocation.Relocation;
import belt.operations.machines.MachinesWiring;
import belt.operations.membership.MembershipWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.state.StateProblem;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Detects changes to a cluster while a prompt about its machines waits for an answer. The prompt
/// holds no lock, so the answer may otherwise cover data or a manager that the operator never saw.
/// Does nothing if the command cannot prompt.
public final class PromptRecheck {
    private record Impact(Set<String> machines, Set<String> managers, Set<String> data) {}

    private final Screen screen;
    private final ClusterContext context;
    private final boolean canPrompt;
    private final Set<String> inventory;
    private @Nullable Impact impact;

    /// Records the inventory. Call this before selecting machines from it.
    public PromptRecheck(Call call, ClusterContext context) {
        this.context = context;
        screen = call.io().screen();
        canPrompt =
                call.io().terminals().interactive() && !call.has(Globals.YES) && !call.planning();
        inventory = canPrompt ? readInventory(context) : Set.of();
    }

    /// Also records the managers, and the data on the given machines. Call this before showing them.
    public void watch(Managers managers, Set<String> machines) throws InterruptedException {
        if (canPrompt && !managers.equals(Managers.NONE)) {
            impact = readImpact(managers, machines);
        }
    }

    /// Call this after the last prompt.
    ///
    /// @throws BeltException.Conflict if anything that was recorded has changed
    public void requireUnchanged() throws InterruptedException {
        if (!canPrompt || !screen.hasPrompted()) {
            return;
        }
        requireEqual("the machines", inventory, readInventory(context));
        Impact before = impact;
        if (before != null) {
            Impact now =
                    readImpact(
                            new MachinesWiring(context).managerSearch().all(), before.machines());
            requireEqual("the managers", before.managers(), now.managers());
            requireEqual("the data on the selected machines", before.data(), now.data());
        }
    }

    private void requireEqual(String subject, Set<String> before, Set<String> now) {
        if (!before.equals(now)) {
            throw new BeltException.Conflict(
                            StateProblem.OUTDATED,
                            "%s of cluster %s changed after this command started"
                                    .formatted(subject, context.cluster().name()))
                    .withDetail("nothing was done");
        }
    }

    private static Set<String> readInventory(ClusterContext context) {
        return context.cluster().inventory().read().machines().stream()
                .map(machine ->
                        String.join(
                                " ",
                                machine.name(),
                                machine.provider(),
                                machine.id(),
                                machine.batch()))
                .collect(Collectors.toSet());
    }

    private Impact readImpact(Managers managers, Set<String> machines) throws InterruptedException {
        // The selected machines are about to stop, so it does not matter whether they respond.
        Set<String> voters =
                managers.nodes().orElse(List.of()).stream()
                        .filter(node -> node.manager() || node.role() == Role.MANAGER)
                        .map(node ->
                                node.id()
                                        + " "
                                        + node.role()
                                        + " "
                                        + (node.votes()
                                                || machines.contains(managers.nameOf(node))))
                        .collect(Collectors.toSet());
        Relocation loss = new MembershipWiring(context).outage(managers, machines).ofDeletion();
        var data = new HashSet<String>();
        loss.data().forEach(each -> data.add(each.node() + " " + each.mount().text()));
        for (Preview.DeletedDisk disk : loss.preview().disks()) {
            disk.movable().forEach(volume -> data.add(disk.node() + " claims " + volume));
            disk.otherData().forEach(each -> data.add(disk.node() + " " + each));
        }
        return new Impact(machines, voters, data);
    }
}

package belt.cli.command.inventory;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.playbooks.inventory.Inventory;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `belt inventory`: what Ansible asks a program that it is given as an inventory.
final class InventoryCommand implements Command {
    private final Opt<Boolean> list = Opt.flag("--list").help("list all machines (the default)");
    private final Opt<String> host =
            Opt.text("--host", "NAME").help("print the variables for one machine");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.AUTOMATE,
                        "inventory",
                        "Print the machines as an Ansible inventory")
                .target(Spec.Target.CLUSTER)
                .options(list, host)
                .example("belt inventory --list", "print groups, addresses and key paths as JSON")
                .example("belt inventory --host web1", "print the variables for one machine")
                .note(
                        "To use this command as a dynamic inventory, create an executable shell script that runs exec belt"
                                + " inventory \"$@\", and pass it to ansible-playbook -i. For the available groups, see belt help playbook.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        List<Machine> machines = call.cluster().inventory().machines();
        Optional<String> one = call.find(host);
        if (one.isPresent()) {
            Machine machine = call.cluster().inventory().require(one.get());
            Inventory inventory = MachineInventory.of(call, List.of(machine), false);
            call.out().document(inventory.hosts().getOrDefault(machine.name(), Map.of()), "json");
        } else {
            call.out().document(data(MachineInventory.of(call, machines, true)), "json");
        }
        return Exit.DONE;
    }

    /// The variables of all hosts stand in `_meta`, so that Ansible need not ask for each.
    private static Map<String, Object> data(Inventory inventory) {
        var data = new LinkedHashMap<String, Object>();
        data.put("_meta", Map.of("hostvars", inventory.hosts()));
        var groups = new ArrayList<>(inventory.groups().keySet());
        groups.add("ungrouped");
        data.put("all", Map.of("children", groups));
        for (String group : groups) {
            data.put(group, Map.of("hosts", inventory.members(group)));
        }
        return data;
    }
}

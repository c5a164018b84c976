package belt.operations.workspace.cluster;

import belt.provider.Machine;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The recorded machines that their providers no longer list. They are removed without a check for data, so a machine
/// with the same ID at another provider, or with the same name, must not count as one of them.
public final class VanishedMachines {
    public static final VanishedMachines NONE = new VanishedMachines(List.of());

    private record Identity(String provider, String id) {
        Identity(Machine machine) {
            this(machine.provider(), machine.id());
        }
    }

    private final Set<Identity> identities;

    VanishedMachines(Collection<Machine> machines) {
        identities = machines.stream().map(Identity::new).collect(Collectors.toSet());
    }

    public boolean contains(Machine machine) {
        return identities.contains(new Identity(machine));
    }
}

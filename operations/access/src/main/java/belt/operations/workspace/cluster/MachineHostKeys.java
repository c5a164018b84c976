package belt.operations.workspace.cluster;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.shell.HostKeyScripts;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.hostkey.KnownHosts;
import belt.provision.ssh.key.SshPublicKey;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Keeps the cluster's `known_hosts` file consistent with its machines.
public final class MachineHostKeys {
    private final ClusterState cluster;

    public MachineHostKeys(ClusterState cluster) {
        this.cluster = cluster;
    }

    /// Pins the keys that the provider knows; they replace whatever was at these addresses before.
    public void pin(Collection<Machine> machines) {
        cluster.access().require("pin host keys");
        var firstBoot = new HashSet<SshTarget>();
        var given = new LinkedHashMap<SshTarget, List<SshPublicKey>>();
        for (Machine machine : machines) {
            List<SshPublicKey> keys =
                    machine.hostKeys().stream()
                            .map(SshPublicKey::parse)
                            .flatMap(Optional::stream)
                            .toList();
            if (!keys.isEmpty() && !machine.addresses().isEmpty()) {
                given.put(target(machine), keys);
                if (machine.hostKeys().stream().allMatch(HostKeyScripts::isFirstBoot)) {
                    firstBoot.add(target(machine));
                }
            }
        }
        knownHosts().replace(given, firstBoot);
    }

    /// Replaces first-boot keys with those that the machines' nodes report. Other pinned keys never change this way.
    ///
    /// @param nodes finds a machine's node by the machine's name
    public void pinReported(
            Collection<Machine> machines, Function<String, Optional<NodeSummary>> nodes) {
        cluster.access().require("pin host keys");
        KnownHosts known = knownHosts();
        if (!known.mayHaveFirstBootKeys()) {
            return;
        }
        var own = new LinkedHashMap<SshTarget, SshPublicKey>();
        for (Machine machine : machines) {
            nodes.apply(machine.name())
                    // A node that is down may belong to a former machine with this name.
                    .filter(NodeSummary::ready)
                    .flatMap(node -> SshPublicKey.parse(node.description().sshHostKey()))
                    .filter(key ->
                            !machine.addresses().isEmpty()
                                    && (known.hasFirstBootKey(target(machine))
                                            || known.hasSupersededKey(target(machine), key)))
                    .ifPresent(key -> own.put(target(machine), key));
        }
        if (!own.isEmpty()) {
            known.succeed(own);
        }
    }

    /// Moves the pinned keys to the present addresses of machines: a cloud assigns another one with the next start.
    ///
    /// @param before as recorded
    /// @param now the same machines, and maybe others
    public void follow(Collection<Machine> before, Collection<Machine> now) {
        cluster.access().require("pin host keys");
        Map<String, Machine> byId =
                before.stream()
                        .filter(machine -> !machine.addresses().isEmpty())
                        .collect(Collectors.toMap(Machine::id, each -> each, (a, _) -> a));
        var moves = new LinkedHashMap<SshTarget, SshTarget>();
        for (Machine machine : now) {
            Machine was = byId.get(machine.id());
            if (was != null
                    && !machine.addresses().isEmpty()
                    && !machine.addresses().getFirst().equals(was.addresses().getFirst())) {
                moves.put(target(was), target(machine));
            }
        }
        if (!moves.isEmpty()) {
            knownHosts().move(moves);
        }
    }

    /// Forgets the keys and certificates of machines that are gone.
    public void forget(Collection<Machine> machines) {
        cluster.access().require("forget host keys");
        machines.forEach(machine -> cluster.forgetServerCertificate(machine.name()));
        knownHosts()
                .forget(
                        machines.stream()
                                .filter(machine -> !machine.addresses().isEmpty())
                                .map(MachineHostKeys::target)
                                .toList());
    }

    private KnownHosts knownHosts() {
        return new KnownHosts(cluster.knownHosts());
    }

    /// @throws BeltException.Unreachable if the machine has no address
    public static SshTarget target(Machine machine) {
        if (machine.addresses().isEmpty()) {
            throw new BeltException.Unreachable(
                            OperateProblem.NOT_READY,
                            "machine " + machine.name() + " has no address")
                    .withRemedy("belt ls");
        }
        return SshTarget.of(
                machine.name(),
                machine.addresses().getFirst(),
                machine.ssh().port(),
                machine.ssh().user());
    }
}

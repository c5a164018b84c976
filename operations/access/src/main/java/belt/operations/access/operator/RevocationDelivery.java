package belt.operations.access.operator;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.RetiredKeys;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.nio.file.Files;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Sends revocations to the machines that have no session with the leader, such as those that have left the swarm or have not joined it.
public record RevocationDelivery(ClusterState cluster, Apis apis, int parallel) {
    private static final String MISSED = "revocations-missed";

    /// Whether a machine that missed the last delivery still has no session.
    boolean isIncomplete(ClusterClient manager) {
        Set<String> missed = read(MISSED);
        return !missed.isEmpty()
                && withoutSession(manager, nodes(manager)).stream()
                        .anyMatch(machine -> missed.contains(machine.name()));
    }

    /// If the list has not grown since the last delivery, only the machines that missed that one are contacted.
    Map<String, BeltException> deliver(ClusterClient manager, Set<String> serials)
            throws InterruptedException {
        Set<String> known = read(RetiredKeys.REVOKED_OPERATORS);
        Set<String> missed = read(MISSED);
        boolean grown = known.addAll(serials);
        if (!grown && missed.isEmpty()) {
            return Map.of();
        }
        MachineNodes nodes = nodes(manager);
        List<Machine> machines =
                withoutSession(manager, nodes).stream()
                        .filter(machine -> grown || missed.contains(machine.name()))
                        .toList();
        write(MISSED, machines.stream().map(Machine::name).toList());
        write(RetiredKeys.REVOKED_OPERATORS, known);

        // A machine that is missed now gets more time in the next attempt.
        Set<Machine> answering =
                apis.answering(machines, machine -> grown && nodes.isDown(machine)).stream()
                        .map(Apis.Reached::machine)
                        .collect(Collectors.toSet());
        var jobs =
                machines.stream()
                        .map(machine ->
                                new Fanout.Job<>(
                                        machine.name(),
                                        () -> {
                                            if (!answering.contains(machine)) {
                                                throw new BeltException.Unreachable(
                                                        ClientProblem.UNREACHABLE,
                                                        "does not respond, and is not connected to the leader");
                                            }
                                            send(machine, List.copyOf(known));
                                            return machine;
                                        }))
                        .toList();
        var failures = new LinkedHashMap<String, BeltException>();
        for (Outcome<Machine> outcome : new Fanout(parallel).run(jobs)) {
            if (outcome instanceof Outcome.Failed<Machine>(var name, var problem)) {
                failures.put(name, problem);
            }
        }
        write(MISSED, failures.keySet());
        return failures;
    }

    private void send(Machine machine, List<String> serials) {
        try {
            apis.of(machine).operators().revokeLocally(serials);
        } catch (BeltException.NotFound e) {
            throw new BeltException.Refused(
                    ClientProblem.NOT_UNDERSTOOD,
                    "runs an older beltd, which accepts revocations only from the leader; run belt repair NODE",
                    e);
        }
    }

    private MachineNodes nodes(ClusterClient manager) {
        return MachineNodes.of(cluster, manager.nodes().list());
    }

    private List<Machine> withoutSession(ClusterClient manager, MachineNodes nodes) {
        Set<String> disconnected = manager.sessions().missing();
        return Nodes.all(cluster).stream()
                .filter(machine ->
                        !Files.exists(cluster.imported(machine.name()).resolve("key.pem")))
                .filter(machine ->
                        nodes.findOfMachine(machine.name())
                                .filter(node -> node.ready() && !disconnected.contains(node.id()))
                                .isEmpty())
                .toList();
    }

    private Set<String> read(String file) {
        return cluster.read(file).orElse("").lines().collect(Collectors.toCollection(TreeSet::new));
    }

    private void write(String file, Collection<String> lines) {
        if (lines.isEmpty()) {
            cluster.delete(file);
        } else {
            cluster.write(file, String.join("\n", lines) + "\n");
        }
    }
}

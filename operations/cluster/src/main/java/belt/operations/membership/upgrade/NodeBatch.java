package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.provider.Machine;
import belt.provision.ssh.SshSession;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The work of the nodes that are upgraded together. Their steps add to it, and {@link NodeUpgrade}
/// runs each phase for all of them at once. Only {@link #reboot} may be called by several threads.
final class NodeBatch {
    @FunctionalInterface
    interface RemoteWork {
        void run(SshSession session) throws InterruptedException;
    }

    /// @param state shown while it runs
    record Command(String state, RemoteWork work) {}

    private final List<NodeSummary> drained = new ArrayList<>();
    private final Set<String> started = new HashSet<>();
    private final Set<String> rebooted = ConcurrentHashMap.newKeySet();
    private final Map<Machine, List<Command>> commands = new LinkedHashMap<>();

    NodeBatch() {}

    void drain(NodeSummary node) {
        drained.add(node);
    }

    void start(Machine machine) {
        started.add(machine.name());
    }

    void reboot(Machine machine) {
        rebooted.add(machine.name());
    }

    void overSsh(Machine machine, String state, RemoteWork work) {
        commands.computeIfAbsent(machine, _ -> new ArrayList<>()).add(new Command(state, work));
    }

    List<NodeSummary> drained() {
        return drained;
    }

    boolean starts(Machine machine) {
        return started.contains(machine.name());
    }

    boolean reboots(Machine machine) {
        return rebooted.contains(machine.name());
    }

    Map<Machine, List<Command>> commands() {
        return commands;
    }
}

package belt.operations.machines.node;

import belt.core.shell.ShellScript;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.facts.FactsReader;
import belt.provision.facts.HostFacts;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/// Docker Machine's engine listens on port 2376, which beltd needs. Before an imported machine becomes a node, its
/// engine is moved to its socket: the addresses and the TLS flags are removed from the unit's drop-in, everything else
/// in it stays, and a copy of the original file is kept beside it.
public final class EngineMove {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String FILE = "/etc/systemd/system/docker.service.d/10-machine.conf";
    private static final String CHECK_SCRIPT = "grep -qs -e '-H[ =]*tcp://' " + FILE;

    /// Changes the file named by `$1`.
    public static final String EDIT =
            ShellScript.load(EngineMove.class, "remove-engine-addresses.sh").text();

    private static final String RESTART = "systemctl daemon-reload && systemctl restart docker";

    private final ClusterState cluster;
    private final ClusterSsh ssh;
    private final InstantSource clock;
    private final Prompt prompt;

    public EngineMove(ClusterState cluster, ClusterSsh ssh, InstantSource clock, Prompt prompt) {
        this.cluster = cluster;
        this.ssh = ssh;
        this.clock = clock;
        this.prompt = prompt;
    }

    /// Moves the engines of imported machines that occupy the port, once the operator agrees: it restarts them.
    ///
    /// @return the names of machines whose engine was moved
    public List<String> run(List<Machine> machines) throws InterruptedException {
        var moved = new ArrayList<String>();
        for (Machine machine : machines) {
            boolean imported = machine.labels().containsKey(MachineLabels.IMPORTED);
            if (imported && !Nodes.isNode(cluster, machine)) {
                if (move(machine)) {
                    moved.add(machine.name());
                }
            }
        }
        return List.copyOf(moved);
    }

    private boolean move(Machine machine) throws InterruptedException {
        var client = ssh.client(List.of(machine));
        try (SshSession session = client.connect(ClusterSsh.target(machine))) {
            if (!session.run(RemoteCommand.of(CHECK_SCRIPT).root()).ok()) {
                return false;
            }
            var onlyBasics = new FactsReader.Request(List.of(), List.of(), List.of(), List.of());
            HostFacts facts = new FactsReader(clock).read(session, onlyBasics);
            if (facts.engine().traits().contains(HostFacts.EngineTrait.IN_SWARM)) {
                return false; // provisioning refuses it, and a restart would end its tasks
            }
            prompt.confirm(
                    "The engine of "
                            + machine.name()
                            + " listens on port 2376, which beltd needs. Restart the engine so that it listens only on its socket?");
            session.require(
                    "remove the addresses from " + FILE,
                    RemoteCommand.of(List.of("sh", "-c", EDIT, "sh", FILE)).root());
            session.require(
                    "restart the engine", RemoteCommand.of(RESTART).root().allowing(TIMEOUT));
            return true;
        }
    }
}

package belt.provision;

import belt.core.shell.ShellScript;
import belt.provision.facts.FactsReader;
import belt.provision.facts.HostFacts;
import belt.provision.step.Plan;
import belt.provision.step.Step;
import belt.provision.step.Step.Action;
import belt.provision.system.NodePaths;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Turns a node back into the machine that it was. Packages stay, and the engine continues with its data and its other
/// containers.
public final class NodeRemover {
    /// belt's files in the folders of others.
    private static final List<String> DROP_INS =
            List.of(
                    NodePaths.UNIT,
                    NodePaths.OPENRC_SCRIPT,
                    NodePaths.SYSCTL,
                    NodePaths.MODULES,
                    NodePaths.SCOPE_ORDER,
                    NodePaths.NEEDRESTART,
                    NodePaths.ENGINE_UNIT_PROXY);

    private NodeRemover() {}

    /// The facts that a plan needs.
    public static FactsReader.Request request() {
        return new FactsReader.Request(
                Stream.concat(
                                DROP_INS.stream(),
                                Stream.of(
                                        NodePaths.CONFIG_DIR, NodePaths.SUPERVISE, NodePaths.FOUND))
                        .toList(),
                List.of(
                        NodePaths.TLS_CA,
                        NodePaths.CONFIG,
                        NodePaths.ENGINE_CONFIG,
                        NodePaths.FOUND_ENGINE_CONFIG),
                List.of(),
                List.of());
    }

    /// @param node the machine's name
    /// @param facts the machine's facts
    /// @param keepState whether `/var/lib/belt` stays: the node's identity and the cluster's state
    public static Plan plan(String node, HostFacts facts, boolean keepState) {
        var steps = new ArrayList<Step>();
        boolean supervised = facts.files().containsKey(NodePaths.SUPERVISE);
        boolean unit = facts.files().containsKey(NodePaths.UNIT);
        if (unit) {
            steps.add(new Step.Service("beltd", Action.STOP, true));
        } else if (supervised) {
            steps.add(new Step.Supervise("beltd", Action.STOP));
        }
        if ((unit || supervised) && facts.engine().installed()) {
            steps.add(
                    new Step.Exec(
                            "give " + NodePaths.DOCKER_SOCKET + " back to the engine",
                            handBack(),
                            Duration.ofSeconds(30)));
        }
        if ((unit || supervised) && !keepState) {
            steps.add(ScriptStep.of("remove the cluster's remaining tasks", "remove-tasks.sh"));
            steps.add(ScriptStep.of("remove the cluster's networks", "remove-networks.sh"));
        }
        if (supervised && !unit) {
            steps.add(
                    new Step.Exec(
                            "stop managing the engine", RELEASE_ENGINE, Duration.ofSeconds(30)));
        }
        if (facts.files().containsKey(NodePaths.OPENRC_SCRIPT)) {
            steps.add(
                    new Step.Exec(
                            "disable the daemons at boot",
                            "rc-update -q del belt-node default || :",
                            Duration.ofSeconds(30)));
        }
        if (facts.files().containsKey(NodePaths.SYSCTL)) {
            steps.add(
                    new Step.Exec(
                            "set the kernel values from before",
                            ShellScript.load(NodeRemover.class, "restore-sysctl.sh")
                                    .with("recorded", NodePaths.SYSCTL_BEFORE)
                                    .text(),
                            Duration.ofSeconds(30)));
        }
        List<String> dropIns = DROP_INS.stream().filter(facts.files()::containsKey).toList();
        if (!dropIns.isEmpty()) {
            steps.add(new Step.Remove(dropIns));
        }
        var notes = new ArrayList<String>();
        var paths = new ArrayList<String>();
        if (facts.files().containsKey(NodePaths.CONFIG_DIR)) {
            steps.addAll(FoundState.restore(node, facts, notes));
            paths.add(NodePaths.CONFIG_DIR);
        }
        if (!facts.beltd().bundles().isEmpty() || !facts.beltd().current().isEmpty()) {
            paths.add(NodePaths.BUNDLES);
        }
        if (!steps.isEmpty() || !paths.isEmpty()) {
            paths.addAll(List.of(NodePaths.RUN_DIR, NodePaths.LOG_DIR));
            if (!keepState) {
                paths.add(NodePaths.STATE_DIR);
            }
            steps.add(new Step.Remove(paths));
        }
        return new Plan(node, steps, notes);
    }

    /// The engine keeps running with its containers; only its supervision ends.
    private static final String RELEASE_ENGINE =
            "read -r p _ <" + NodePaths.RUN_DIR + "/dockerd.keeper && kill -KILL \"$p\" || :";

    /// The same steps that the holder of beltd's socket does by itself some time after beltd has ended.
    private static String handBack() {
        return ShellScript.load(NodeRemover.class, "hand-back-socket.sh")
                .with("socket", NodePaths.DOCKER_SOCKET)
                .with("shared", NodePaths.SHARED_SOCKET)
                .with("engine", NodePaths.ENGINE_SOCKET)
                .with("holder", NodePaths.SOCKET_HOLDER)
                .text();
    }
}

package belt.cli.command.swarm;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.List;
import java.util.Map;

/// `belt env`: shell lines after which the docker CLI of this shell talks to a node of the cluster.
final class Env implements Command {
    private final DockerShell shell = new DockerShell();

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        "env",
                        "Print shell commands that connect the Docker CLI to the cluster")
                .target(Spec.Target.MACHINES)
                .arguments("[NODE]")
                .options(shell.opts())
                .example("eval \"$(belt env)\"", "send docker commands to the cluster")
                .example("eval \"$(belt env -u)\"", "unset the variables")
                .example("belt env --shell fish node2 | source", "connect to node2 from fish")
                .note("belt detects your shell from SHELL unless you specify --shell.")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        if (call.out().structured() && !shell.isOff(call)) {
            Map<String, String> variables = variables(call);
            call.out()
                    .answer(
                            Result.of(
                                            "environment",
                                            variables.getOrDefault("DOCKER_MACHINE_NAME", ""))
                                    .with("variables", variables));
        } else {
            shell.print(call, "env", () -> variables(call));
        }
        return Exit.DONE;
    }

    private static Map<String, String> variables(Call call) throws InterruptedException {
        ClusterState cluster = call.cluster();
        Apis apis = new AccessWiring(call.invocation(), cluster).apis();
        apis.credentials(); // created or renewed if due
        Machine machine =
                call.arguments().isEmpty()
                        ? apis.forEngine()
                        : call.selection().of(List.of(call.argument(0))).getFirst();
        if (Nodes.lacksCertificate(cluster, machine) && apis.refuses(machine)) {
            call.out()
                    .warn(
                            machine.name()
                                    + " has no certificate for its API yet: belt repair "
                                    + machine.name());
        }
        Map<String, String> variables = DockerCli.variables(call, cluster, machine);
        variables.put("DOCKER_MACHINE_NAME", machine.name());
        return variables;
    }
}

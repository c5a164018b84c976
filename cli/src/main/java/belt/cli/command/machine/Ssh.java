package belt.cli.command.machine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.FailedNodes;
import belt.cli.command.Globals;
import belt.cli.command.Spec;
import belt.cli.command.remote.MachineExec;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.core.ShellWords;
import belt.operations.access.AccessWiring;
import belt.operations.access.ssh.CommandOutput;
import belt.operations.access.ssh.Login;
import belt.operations.access.ssh.OutputGroups;
import belt.operations.access.ssh.SshFanout;
import belt.provider.Machine;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshClient;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// `belt ssh`: a terminal on one machine, or a command on any number of them.
final class Ssh implements Command {
    private static final Duration TIMEOUT = Duration.ofDays(7);

    /// The exit code of ssh itself.
    private static final int NOT_REACHED = 255;

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.MACHINES,
                        "ssh",
                        "Log in to a machine, or run a command on machines")
                .target(Spec.Target.MACHINES)
                .arguments("SELECTOR [COMMAND…]")
                .reach(Spec.Reach.SECOND_WORD)
                .unplannable("the effects of a remote command cannot be predicted")
                .options(Globals.CANARY, Globals.MAX_FAIL)
                .example("belt ssh node2", "open a shell")
                .example("belt ssh root@node2 uname -a", "run a command as root")
                .example(
                        "belt ssh 'node[1:4]' -- uptime",
                        "run on several machines, prefixing each line with the name")
                .example("tar -c src | belt ssh node2 -- tar -x", "pipe input to a remote command")
                .note(
                        "To log in as a different user, prefix the selector with USER@. Put belt's options before the remote command.")
                .note(
                        "belt exits with the command's exit code, or the highest exit code if you select several"
                                + " machines. Use @last-failed to select the machines where the command failed. With a"
                                + " single machine, belt forwards standard input and streams the output.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Login login = Login.parse(call.argument(0));
        List<Machine> machines = call.selection().of(List.of(login.machines()));
        List<String> command = MachineExec.command(call.arguments());
        SshClient client = new AccessWiring(call.invocation()).ssh().client(machines);
        if (command.isEmpty()) {
            if (machines.size() > 1) {
                throw new BeltException.InvalidInput(
                        belt.cli.problem.CliProblem.BAD_ARGUMENTS,
                        "an interactive session requires a single machine, but '"
                                + call.argument(0)
                                + "' selects "
                                + machines.size());
            }
            return Terminal.open(call, client, login.target(machines.getFirst()));
        }
        String line = command.size() == 1 ? command.getFirst() : ShellWords.join(command);
        if (machines.size() == 1) {
            return new MachineExec(call, call.cluster(), login)
                    .one(machines.getFirst(), line, false);
        }
        return many(call, client, login, machines, line);
    }

    private static int many(
            Call call, SshClient client, Login login, List<Machine> machines, String line)
            throws InterruptedException {
        RemoteCommand command = RemoteCommand.of(line).within(TIMEOUT);
        int limit = OutputGroups.limit(machines.size());
        List<Outcome<CommandOutput>> outcomes =
                new SshFanout(
                                call.invocation().limits(),
                                call.invocation().interrupts(),
                                client,
                                0,
                                login::target)
                        .run(
                                machines,
                                (_, session) -> CommandOutput.of(session, command, limit, _ -> {}),
                                output -> output.exitCode() != 0,
                                _ -> {})
                        .outcomes();
        print(call, outcomes);
        var codes = new LinkedHashMap<String, Integer>();
        outcomes.forEach(each -> codes.put(each.node(), code(each)));
        return FailedNodes.report(call, call.cluster(), codes, machines.size());
    }

    private static void print(Call call, List<Outcome<CommandOutput>> outcomes) {
        for (Outcome<CommandOutput> outcome : outcomes) {
            switch (outcome) {
                case Outcome.Done<CommandOutput>(var node, var result) -> {
                    print(call.io().out(), node, result.stdout().text());
                    print(call.io().err(), node, result.stderr().text());
                }
                case Outcome.Failed<CommandOutput>(var node, var problem) ->
                        call.io().err().println(node + ": " + problem.getMessage());
            }
        }
    }

    private static int code(Outcome<CommandOutput> outcome) {
        return switch (outcome) {
            case Outcome.Done<CommandOutput>(_, var result) -> result.exitCode();
            case Outcome.Failed<CommandOutput> _ -> NOT_REACHED;
        };
    }

    private static void print(java.io.PrintStream out, String node, String text) {
        if (!text.isEmpty()) {
            out.println(
                    text.lines().map(each -> node + ": " + each).collect(Collectors.joining("\n")));
        }
    }
}

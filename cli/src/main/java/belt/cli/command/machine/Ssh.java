package belt.cli.command.machine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.FailedNodes;
import belt.cli.command.Globals;
import belt.cli.command.Spec;
import belt.cli.command.remote.MachineExec;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.ShellWords;
import belt.operations.access.api.NodeSelection;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.access.ssh.CommandOutput;
import belt.operations.access.ssh.Login;
import belt.operations.access.ssh.OutputGroups;
import belt.operations.machines.machine.Rollout;
import belt.provider.Machine;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.connect.SshTarget;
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
                .arguments("SELECTOR [COMMAND…]")
                .reach(Spec.Reach.SECOND_WORD)
                .unplannable("what a command does there is known to its machine alone")
                .options(Globals.CANARY, Globals.MAX_FAIL)
                .example("belt ssh node2", "a terminal")
                .example("belt ssh root@node2 uname -a", "one command, as root")
                .example(
                        "belt ssh 'node[1:4]' -- uptime",
                        "on several, each line with its node's name")
                .example(
                        "tar -c src | belt ssh node2 -- tar -x",
                        "what comes in goes to the command")
                .note(
                        "Before a selector, USER@ names another account than the one that belt uses on"
                                + " the machine. belt's options stand before the command.")
                .note(
                        "The exit code is the command's own; with several machines the worst one, and those that"
                                + " failed are named and are @last-failed from then on. On one machine the command"
                                + " reads what belt reads, and its output is passed on as it comes.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Login login = Login.parse(call.argument(0));
        List<Machine> machines = NodeSelection.of(call.invocation(), List.of(login.machines()));
        List<String> command = MachineExec.command(call.arguments());
        SshClient client = new ClusterSsh(call.invocation(), call.cluster()).client(machines);
        if (command.isEmpty()) {
            if (machines.size() > 1) {
                throw new BeltException.InvalidInput(
                        belt.cli.problem.CliProblem.BAD_ARGUMENTS,
                        "a terminal goes to one machine, '"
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
        List<Outcome<CommandOutput>> outcomes =
                Rollout.everywhere(call.invocation())
                        .run(
                                List.of(machines),
                                some ->
                                        on(
                                                call,
                                                client,
                                                login,
                                                some,
                                                line,
                                                OutputGroups.limit(machines.size())),
                                each -> code(each) != 0);
        var codes = new LinkedHashMap<String, Integer>();
        outcomes.forEach(each -> codes.put(each.node(), code(each)));
        return FailedNodes.report(call, call.cluster(), codes, machines.size());
    }

    private static List<Outcome<CommandOutput>> on(
            Call call,
            SshClient client,
            Login login,
            List<Machine> machines,
            String line,
            int limit)
            throws InterruptedException {
        List<Fanout.Job<CommandOutput>> jobs =
                machines.stream()
                        .map(machine ->
                                new Fanout.Job<>(
                                        machine.name(),
                                        () -> result(client, login.target(machine), line, limit)))
                        .toList();
        List<Outcome<CommandOutput>> outcomes = new Fanout(call.get(Globals.PARALLEL)).run(jobs);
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
        return outcomes;
    }

    private static CommandOutput result(SshClient client, SshTarget target, String line, int limit)
            throws InterruptedException {
        try (SshSession session = client.connect(target)) {
            return CommandOutput.of(
                    session, RemoteCommand.of(line).within(TIMEOUT), limit, _ -> {});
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

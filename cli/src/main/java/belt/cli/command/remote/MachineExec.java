package belt.cli.command.remote;

import belt.cli.command.Call;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.core.NameRanges;
import belt.core.Words;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.ssh.CommandOutput;
import belt.operations.access.ssh.FailureGroup;
import belt.operations.access.ssh.Login;
import belt.operations.access.ssh.OutputGroups;
import belt.operations.access.ssh.SshFanout;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;

/// Runs a command on machines over SSH, as `belt exec SELECTOR` does.
public final class MachineExec {
    public static final Opt<Integer> RETRIES =
            Opt.number("--retries", "N")
                    .orElse(0)
                    .help(
                            "number of times to retry a failed login (default 0); commands are never retried");
    public static final Opt<Boolean> EACH =
            Opt.flag("--each").help("stream the output, prefixing each line with the machine name");

    private static final Duration MAX_DURATION = Duration.ofDays(7);

    private final Call call;
    private final ClusterState cluster;
    private final Login login;

    /// @param login as whom
    public MachineExec(Call call, ClusterState cluster, Login login) {
        this.call = call;
        this.cluster = cluster;
        this.login = login;
    }

    /// On one machine: the command reads what belt reads, and its output is passed on as it comes.
    ///
    /// @return the command's own exit code
    public int one(Machine machine, String script, boolean asRoot) throws InterruptedException {
        if (call.out().structured()) {
            return many(List.of(machine), script, asRoot);
        }
        var io = call.io();
        Duration longest = call.given(Globals.TIMEOUT) ? call.get(Globals.TIMEOUT) : MAX_DURATION;
        RemoteCommand command = command(script, asRoot, longest);
        try (var _ = call.interrupts().remoteCommand();
                SshSession session = client(List.of(machine)).connect(login.target(machine));
                InputStream in = io.forRemoteProgram()) {
            return session.run(command.reading(in).writing(io.out(), io.err())).exitCode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            io.out().flush();
        }
    }

    /// On many machines, without input. Equal outputs are printed once.
    ///
    /// @return the highest exit code; 255 for a machine on which the command did not run to its end
    public int many(List<Machine> machines, String script, boolean asRoot)
            throws InterruptedException {
        if (call.has(EACH) && call.out().structured()) {
            throw new BeltException.InvalidInput(
                    CliProblem.BAD_ARGUMENTS,
                    "--each streams plain text and cannot be combined with -o");
        }
        var fanout =
                new SshFanout(
                        call.invocation().limits(),
                        call.invocation().interrupts(),
                        client(machines),
                        call.get(RETRIES),
                        login::target);
        RemoteCommand command = command(script, asRoot, call.get(Globals.TIMEOUT));
        var ends = new CommandEnds(machines);
        try (var scope = call.interrupts().during("belt exec @last-failed -- COMMAND")) {
            scope.interruptible(true);
            List<String> untouched =
                    call.has(EACH)
                            ? each(machines, fanout, command, ends)
                            : grouped(machines, fanout, command, ends);
            if (!untouched.isEmpty() && !call.out().structured()) {
                call.out()
                        .say(
                                Words.count(untouched.size(), "machine")
                                        + " skipped: "
                                        + NameRanges.of(untouched));
            }
            cluster.lastFailed(ends.failed());
            return ends.worst();
        } catch (InterruptedException e) {
            cluster.lastFailed(ends.unfinished());
            throw e;
        }
    }

    /// What stands behind the first argument, `--` left out.
    public static List<String> command(List<String> arguments) {
        List<String> command = arguments.subList(1, arguments.size());
        return command.size() > 1 && command.getFirst().equals("--")
                ? command.subList(1, command.size())
                : command;
    }

    private SshClient client(List<Machine> machines) {
        return new AccessWiring(call.invocation(), cluster).ssh().client(machines);
    }

    private static RemoteCommand command(String script, boolean asRoot, Duration longest) {
        RemoteCommand command = RemoteCommand.of(script).within(longest);
        return asRoot ? command.root() : command;
    }

    /// @return the machines that were left untouched
    private List<String> grouped(
            List<Machine> machines, SshFanout fanout, RemoteCommand command, CommandEnds ends)
            throws InterruptedException {
        var groups = new OutputGroups();
        int limit = OutputGroups.limit(machines.size());
        SshFanout.Result<CommandOutput.Key> result;
        try (Progress progress = progress()) {
            result =
                    fanout.run(
                            machines,
                            (machine, session) ->
                                    groups.add(
                                            machine.name(),
                                            CommandOutput.of(
                                                    session,
                                                    command,
                                                    limit,
                                                    part -> groups.add(machine.name(), part))),
                            key -> key.exitCode() != 0,
                            outcome -> {
                                ends.add(outcome, CommandOutput.Key::exitCode);
                                progress.state(
                                        Words.count(machines.size(), "machine"), ends.describe());
                            });
        } catch (InterruptedException e) {
            if (!call.out().structured()) {
                new GroupedOutput(call).print(groups.list()); // of those that ended before
            }
            throw e;
        }
        List<FailureGroup> failures = FailureGroup.of(result.outcomes());
        var output = new GroupedOutput(call);
        if (call.out().structured()) {
            output.data(groups.list(), failures, result.untouched());
        } else {
            output.print(groups.list());
            FailureCards.print(call, failures, machines.size());
        }
        return result.untouched();
    }

    /// Only a person needs to see that it continues.
    private Progress progress() {
        return call.io().terminals().err() ? call.progress("exec") : Progress.NONE;
    }

    /// @return the machines that were left untouched
    private List<String> each(
            List<Machine> machines, SshFanout fanout, RemoteCommand command, CommandEnds ends)
            throws InterruptedException {
        SshFanout.Result<Integer> result =
                fanout.run(
                        machines,
                        (machine, session) -> streamed(machine, session, command),
                        code -> code != 0,
                        outcome -> ends.add(outcome, code -> code));
        call.io().out().flush();
        ends.byCode()
                .forEach((code, names) ->
                        call.out().say("exit code " + code + " on " + NameRanges.of(names)));
        FailureCards.print(call, FailureGroup.of(result.outcomes()), machines.size());
        return result.untouched();
    }

    private int streamed(Machine machine, SshSession session, RemoteCommand command)
            throws InterruptedException {
        var io = call.io();
        try (var out = new PrefixedLines(machine.name(), io.out(), io.terminals().out());
                var err = new PrefixedLines(machine.name(), io.err(), io.terminals().err())) {
            return session.run(command.writing(out, err)).exitCode();
        }
    }
}

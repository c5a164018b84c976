package belt.cli;

import belt.cli.command.Call;
import belt.cli.command.Catalog;
import belt.cli.command.Command;
import belt.cli.command.EnvironmentSelection;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.LockoutWatch;
import belt.cli.command.PlanInputs;
import belt.cli.command.ProjectSelection;
import belt.cli.command.Spec;
import belt.cli.command.Tree;
import belt.cli.command.UnusedOptions;
import belt.cli.command.Values;
import belt.cli.command.account.AccountCommands;
import belt.cli.command.alert.AlertCommands;
import belt.cli.command.basic.BasicCommands;
import belt.cli.command.bench.BenchCommands;
import belt.cli.command.cert.CertificateCommands;
import belt.cli.command.cluster.ClusterCommands;
import belt.cli.command.compat.dockermachine.DockerMachineCommands;
import belt.cli.command.compat.gateway.GatewayCommands;
import belt.cli.command.compat.migrate.ImportCommands;
import belt.cli.command.compose.ComposeCommands;
import belt.cli.command.dashboard.DashboardCommands;
import belt.cli.command.history.HistoryCommands;
import belt.cli.command.image.ImageCommands;
import belt.cli.command.inventory.InventoryCommands;
import belt.cli.command.machine.MachineCommands;
import belt.cli.command.monitor.MonitorCommands;
import belt.cli.command.net.NetCommands;
import belt.cli.command.node.NodeCommands;
import belt.cli.command.object.ObjectCommands;
import belt.cli.command.op.OpCommands;
import belt.cli.command.operator.OperatorCommands;
import belt.cli.command.plan.PlanCommands;
import belt.cli.command.plan.PlannedCommand;
import belt.cli.command.play.PlayCommands;
import belt.cli.command.power.PowerCommands;
import belt.cli.command.provider.ProviderCommands;
import belt.cli.command.resource.ResourceCommands;
import belt.cli.command.service.ServiceCommands;
import belt.cli.command.shell.ShellCommands;
import belt.cli.command.stack.StackCommands;
import belt.cli.command.support.SupportCommands;
import belt.cli.command.swarm.SwarmCommands;
import belt.cli.command.tune.TuneCommands;
import belt.cli.command.up.UpCommands;
import belt.cli.command.upgrade.UpgradeCommands;
import belt.cli.command.volume.VolumeCommands;
import belt.cli.help.CommandHelp;
import belt.cli.help.Overview;
import belt.cli.log.LogFile;
import belt.cli.log.Logs;
import belt.cli.output.FailureReport;
import belt.cli.output.Style;
import belt.cli.parse.ArgumentSyntax;
import belt.cli.parse.CommandLineParser;
import belt.cli.parse.NodesOption;
import belt.cli.problem.CliProblem;
import belt.cli.term.ColorMode;
import belt.cli.term.Interrupts;
import belt.cli.term.Io;
import belt.cli.term.TerminalPrompt;
import belt.core.BeltException;
import belt.operations.access.AccessWiring;
import belt.operations.machines.firewall.FirewallProblem;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.History;
import belt.operations.workspace.state.PipelineCredential;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.slf4j.LoggerFactory;

/// The `belt` command, callable in-process. {@link Main} only adapts it to the operating system.
public final class Belt {
    static {
        Logs.writeTo(LogFile.standard());
    }

    private final Io io;
    private final Tree tree;
    private final Interrupts interrupts;
    private Style style = Style.PLAIN;
    private boolean recorded;
    private Optional<LockoutWatch> watch = Optional.empty();
    private Runnable endEcho = () -> {};
    private ToIntFunction<BeltException> exits = Exit::of;

    private Belt(Io io, Tree tree) {
        this.io = io;
        this.tree = tree;
        this.interrupts = new Interrupts(io);
    }

    /// Runs one command line.
    ///
    /// @param args the words behind `belt`
    /// @param io the outside world
    /// @return the exit code
    public static int run(String[] args, Io io) {
        return run(List.of(args), io, tree());
    }

    /// As {@link #run(String[], Io)} with other commands, for tests.
    static int run(List<String> words, Io io, Tree tree) {
        var belt = new Belt(io, tree);
        Instant begun = io.clock().instant();
        int exit = belt.delivered(belt.guarded(words));
        belt.endEcho.run();
        if (exit != Exit.DONE && belt.interrupts.exitCode() == 0) {
            belt.watch.flatMap(each -> each.offerFix(words)).ifPresent(fix -> run(fix, io, tree));
        }
        io.err().flush();
        if (belt.recorded) {
            var history =
                    new History(io.xdg("XDG_STATE_HOME", ".local/state").resolve("history.jsonl"));
            history.add(
                    begun,
                    Duration.between(begun, io.clock().instant()),
                    io.directory(),
                    words,
                    exit);
        }
        return exit;
    }

    /// A command whose results are lost has failed, whatever it did.
    private int delivered(int exit) {
        String why = io.lostResults().orElse("");
        if (why.isEmpty()) {
            return exit;
        }
        io.err().println("belt: cannot write output: " + why);
        return exit == Exit.DONE || exit == Exit.CHANGES ? Exit.FAILED : exit;
    }

    private int guarded(List<String> words) {
        try {
            style = Style.guess(words, ColorMode.AUTO.applies(io, io.terminals().err()));
            return dispatch(words);
        } catch (BeltException e) {
            boolean cutShort =
                    e.code() == RequestProblem.CONFIRM && interrupts.exitCode() != 0
                            || Thread.currentThread().isInterrupted();
            return cutShort ? interrupted() : report(e);
        } catch (InterruptedException e) {
            // what ended the work may be a lost lease, which says so when it is closed
            return e.getSuppressed().length > 0
                            && e.getSuppressed()[0] instanceof BeltException.Conflict why
                    ? report(why)
                    : interrupted();
        } catch (RuntimeException
                | StackOverflowError e) { // outermost frame: any exception here is a bug in belt
            return report(new BeltException.Bug("internal error: " + e, e));
        }
    }

    /// Every command. A new package of commands adds its catalog here.
    static Tree tree() {
        List<Catalog> catalogs =
                List.of(
                        new ShellCommands((words, io) -> run(words, io, tree())),
                        new ClusterCommands(),
                        new SwarmCommands(),
                        new MachineCommands(),
                        new PowerCommands(),
                        new AccountCommands(),
                        new ProviderCommands((words, io) -> run(words, io, tree())),
                        new UpCommands(),
                        new PlanCommands((words, io) -> run(words, io, tree()), Belt::findCommand),
                        new PlayCommands(),
                        new InventoryCommands(),
                        new NodeCommands(),
                        new NetCommands(),
                        new MonitorCommands(),
                        new DashboardCommands(),
                        new HistoryCommands(),
                        new ObjectCommands(),
                        new BenchCommands(),
                        new OpCommands((words, io) -> run(words, io, tree())),
                        new SupportCommands(),
                        new UpgradeCommands(),
                        new CertificateCommands(),
                        new OperatorCommands(),
                        new AlertCommands(),
                        new TuneCommands(),
                        new ServiceCommands(),
                        new GatewayCommands(),
                        new ComposeCommands(),
                        new StackCommands(),
                        new ResourceCommands(),
                        new VolumeCommands(),
                        new ImageCommands(),
                        new DockerMachineCommands(),
                        new ImportCommands(),
                        new BasicCommands());
        return new Tree(catalogs);
    }

    private static Optional<PlannedCommand> findCommand(List<String> words) {
        Dispatch found = Dispatch.of(words, tree());
        return Optional.ofNullable(found.command())
                .map(Command::spec)
                .map(spec ->
                        new PlannedCommand(
                                spec,
                                new CommandLineParser(spec, Map.of())
                                        .parse(found.before(), found.behind())));
    }

    private int dispatch(List<String> words) throws InterruptedException {
        Dispatch found = Dispatch.of(words, tree);
        if (found.command() == null) {
            io.out().print(new Overview(tree, io).text(found.group()));
            return Exit.DONE;
        }
        Command command = found.command();
        Spec spec = command.spec();
        exits = spec::exitOf;
        Values values = new CommandLineParser(spec, io.env()).parse(found.before(), found.behind());
        style = Call.style(values, io);
        if (values.find(Globals.HELP).orElse(false)) {
            io.out().print(CommandHelp.text(spec));
            return Exit.DONE;
        }
        values = NodesOption.apply(spec, values);
        var call = Call.of(spec, values, io, tree, interrupts);
        if (spec.reach() != Spec.Reach.PASS_THROUGH) {
            ArgumentSyntax.check(spec, values.arguments());
        }
        if (call.has(Globals.EXPLAIN)) {
            Explanation.of(call).forEach(call.out()::line);
            return Exit.DONE;
        }
        requirePlan(call);
        rejectSavedDryRun(call);
        refuseLatePlan(call, found.behind());
        recorded = spec.recorded() && !call.planning(); // a plan changes nothing
        if (call.get(Globals.VERBOSE) > 1) {
            endEcho = Logs.echoTo(io.err());
        }
        Call selected = EnvironmentSelection.apply(call);
        UnusedOptions.check(selected);
        if (spec.group() != Spec.Group.BELT
                && io.environment().variable(PipelineCredential.VARIABLE).isEmpty()) {
            io.environment()
                    .clusterStore()
                    .settle(io.directory(), call.access(), io.clock(), call.out()::warn);
        }
        int exit;
        try (call) {
            exit = execute(command, ProjectSelection.apply(selected));
        } finally {
            call.out().endResults();
        }
        PlanInputs.planned(call.out());
        boolean pending = call.out().endPlan() && call.planning();
        if (interrupts.exitCode() != 0) {
            return interrupted();
        }
        if (exit == Exit.DONE) {
            call.out().requireFinished();
        }
        return exit == Exit.DONE && pending && call.has(Globals.EXIT_CODE) ? Exit.CHANGES : exit;
    }

    private int execute(Command command, Call call) throws InterruptedException {
        Spec spec = call.spec();
        LockoutWatch lockout = LockoutWatch.of(call);
        watch = Optional.of(lockout);
        if (spec.group() != Spec.Group.BELT && spec.group() != Spec.Group.START) {
            if (!spec.name().startsWith("firewall ")) {
                lockout.start();
            }
            refresh(call);
        }
        try {
            return call.find(Globals.WATCH).isPresent() && spec.options().contains(Globals.WATCH)
                    ? new Watching(command, call).run()
                    : command.run(call);
        } catch (BeltException.Unreachable e) {
            if (e.code() != FirewallProblem.LOCKED_OUT) {
                lockout.await()
                        .ifPresent(
                                found -> e.withDetail(found.message()).withRemedy(found.remedy()));
            }
            throw e;
        }
    }

    /// Lets the command see what other operators did to the machines of the cluster in use.
    private static void refresh(Call call) throws InterruptedException {
        Optional<ClusterState> cluster = call.workspace().findCurrent(call.find(Globals.CONTEXT));
        if (cluster.filter(ClusterState::isShared).isPresent()) {
            new AccessWiring(call.invocation(), cluster.get()).folderRefresh().run();
        }
    }

    /// Refuses with belt's own exit code, even for a command that replaces another program.
    private void requirePlan(Call call) {
        String why = call.spec().noPlan();
        if (call.planning() && !why.isEmpty()) {
            exits = Exit::of;
            throw new BeltException.InvalidInput(
                            CliProblem.NO_PLAN,
                            "belt " + call.spec().name() + " does not support --plan: " + why)
                    .withDetail("nothing was changed");
        }
    }

    /// Otherwise `belt apply` would print the steps and succeed without executing them.
    private static void rejectSavedDryRun(Call call) {
        if (PlanInputs.isForSavedPlan()
                && call.given(Globals.DRY_RUN)
                && call.has(Globals.DRY_RUN)) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS,
                            "the command of a saved plan cannot include --dry-run")
                    .withDetail("nothing was changed; save the plan without --dry-run")
                    .withRemedy("belt plan --help");
        }
    }

    /// After the first argument of such a command the words belong to another program, which would receive `--plan`. An
    /// operator who writes it there wants no change.
    private static void refuseLatePlan(Call call, List<String> behind) {
        // Many programs have a --dry-run of their own, and scripts rely on passing it to them.
        boolean preview = call.planning() || call.spec().name().equals("plan");
        if (!preview && isLate(Globals.DRY_RUN.longName(), call, behind)) {
            call.io()
                    .err()
                    .println(
                            "warning: --dry-run follows '"
                                    + call.argument(0)
                                    + "', so it is passed to the command; this is not a dry run of belt");
        }
        if (isLate(Globals.PLAN.longName(), call, behind)) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS,
                            "--plan follows '"
                                    + call.argument(0)
                                    + "', so it would be passed to the command")
                    .withDetail(
                            "put belt's options first, or use -- to pass the remaining arguments to the command")
                    .withRemedy("belt " + call.spec().name() + " --help");
        }
    }

    private static boolean isLate(String option, Call call, List<String> behind) {
        int at = call.arguments().indexOf(option);
        int end = behind.indexOf("--");
        boolean theirs = end >= 0 && end < behind.indexOf(option);
        boolean ours = at == 1 || end >= 0 || call.spec().noPlan().isEmpty();
        boolean inner =
                Set.of(Spec.Reach.FIRST_WORD, Spec.Reach.SECOND_WORD).contains(call.spec().reach());
        return inner && at > 0 && !theirs && ours;
    }

    private int interrupted() {
        int code = interrupts.exitCode() == 0 ? Exit.INTERRUPTED : interrupts.exitCode();
        String goOn = interrupts.continuation();
        io.err()
                .println(
                        "belt: interrupted"
                                + (goOn == null
                                        ? ""
                                        : "; "
                                                + interrupts.meaning()
                                                + ": "
                                                + style.recommended(goOn)));
        return code;
    }

    private int report(BeltException problem) {
        int exit = exits.applyAsInt(problem);
        if (problem instanceof BeltException.Bug) {
            LoggerFactory.getLogger(Belt.class).error("a bug", problem);
            problem.withDetail("for details, see " + LogFile.standard().path());
        }
        if (TerminalPrompt.isDeclined(problem) && !style.format().equals("json")) {
            // no failure to explain; the exit code still keeps a command behind && from running
            io.err().println(problem.getMessage());
            return exit;
        }
        new FailureReport(io.err(), style).print(problem, exit);
        return exit;
    }
}

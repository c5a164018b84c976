package belt.cli.command.compat.dockermachine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.remote.CommandEnds;
import belt.cli.command.remote.FailureCards;
import belt.cli.command.remote.MachineExec;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.NameRanges;
import belt.core.Outcome;
import belt.core.ShellWords;
import belt.core.Words;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.access.ssh.FailureGroup;
import belt.operations.access.ssh.SshFanout;
import belt.operations.access.transfer.CopyPath;
import belt.operations.access.transfer.End;
import belt.operations.access.transfer.LocalEnd;
import belt.operations.access.transfer.RemoteEnd;
import belt.operations.workspace.cluster.MachineProblem;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// `belt scp` and `belt machine scp`. Copies between machines go through this host, as with Docker Machine. Machines
/// need `cat` and `tar`, but neither scp nor sftp.
final class Scp implements Command {
    /// rsync's exit code for an error in its protocol.
    private static final int BROKEN_STREAM = 12;

    private final boolean verb;
    private final Opt<Boolean> recursive =
            Opt.flag("-r, --recursive").help("copy directories recursively");
    private final Opt<Boolean> delta =
            Opt.flag("-d, --delta")
                    .help("transfer only differences (requires rsync on both sides)");
    private final Opt<Boolean> quiet = Opt.flag("-q, --quiet").help("do not show progress");

    private final Opt<String> user =
            Opt.text("-u, --user", "USER").help("specify root to access remote files with sudo");

    /// @param verb whether it is `machine scp`, with Docker Machine's exit codes
    Scp(boolean verb) {
        this.verb = verb;
    }

    @Override
    public Spec spec() {
        String belt = verb ? "belt machine scp " : "belt scp ";
        String summary = "Copy files between this host and machines, or between machines";
        Spec spec =
                (verb
                                ? Verb.spec("scp", summary)
                                : Spec.of(Spec.Group.MACHINES, "scp", summary)
                                        .target(Spec.Target.MACHINES))
                        .arguments(verb ? "SOURCE TARGET" : "SOURCE… TARGET")
                        .options(recursive, delta, quiet)
                        .unplannable("the remote files are not examined until they are copied")
                        .example(belt + "app.conf node1:/etc/app.conf", "copy a file to a machine")
                        .example(
                                belt + "-r node1:/var/log/app node2:/tmp",
                                "copy a directory between machines")
                        .example(
                                belt + "-r -d src node1:",
                                "transfer only the changes since the last copy")
                        .note(
                                "SOURCE and TARGET are local paths or [USER@]MACHINE:PATH. Relative remote paths start in"
                                        + " the user's home directory.");
        return verb
                ? spec
                : spec.options(user, MachineExec.RETRIES, Globals.CANARY, Globals.MAX_FAIL)
                        .example(
                                belt + "-u root app.conf @all:/etc/app.conf",
                                "copy to every machine, using sudo")
                        .example(
                                belt + "a.sh b.sh node1:/srv",
                                "copy several files into an existing directory")
                        .example(
                                belt + "'node[1:9]:/var/log/app.log' logs",
                                "copy from several machines to logs/node1/app.log, …")
                        .note(
                                "belt processes 16 machines concurrently unless you specify -p. Use @last-failed to select"
                                        + " the machines where the copy failed.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        if (asRoot(call) && (call.has(delta) || !call.get(user).equals("root"))) {
            throw wrong(
                    "-u supports only root and cannot be combined with -d; to log in as another user, use USER@MACHINE:PATH");
        }
        var fleet = new Fleet(call);
        CopyPath.Machines machines =
                verb ? name -> List.of(fleet.require(name)) : words -> chosen(call, words);
        var sources = new ArrayList<Source>();
        for (String word : call.arguments().subList(0, call.arguments().size() - 1)) {
            CopyPath.parse(machines, word).forEach(path -> sources.add(new Source(word, path)));
        }
        List<CopyPath> targets = CopyPath.parse(machines, call.arguments().getLast());
        requireMachine(call, fleet, sources, targets.getFirst());
        boolean collecting = sources.size() >= call.arguments().size();
        if (collecting) {
            requireCollectable(call, sources, targets.getFirst());
        }
        // of several machines the others continue, and the one that is off is told with the
        // failures
        Stream.concat(sources.stream().map(Source::path), targets.stream())
                .filter(_ -> !collecting && targets.size() == 1)
                .map(CopyPath::machine)
                .forEach(machine -> {
                    if (machine != null) {
                        Ssh.requireRunning(call, machine, "SCP command");
                    }
                });
        if (call.has(delta)) {
            int worst = Exit.DONE;
            for (CopyPath to : targets) {
                worst = Math.max(worst, rsync(call, sources, to));
            }
            return worst;
        }
        if (collecting) {
            List<CopyPath> paths = sources.stream().map(Source::path).toList();
            return many(call, fleet, paths, new IntoFolders(call, targets.getFirst().path()));
        }
        for (Source source : sources) {
            if (source.path().machine() == null) { // before anything is copied
                requireCopyable(
                        call,
                        source.written(),
                        new LocalEnd(call.io().path(source.path().path())).look());
            }
        }
        if (targets.size() == 1) {
            try (End target = open(call, fleet, targets.getFirst())) {
                copy(call, fleet, sources, target);
            }
            return Exit.DONE;
        }
        return many(call, fleet, targets, (_, end) -> copy(call, fleet, sources, end));
    }

    private boolean asRoot(Call call) {
        return call.given(user);
    }

    /// What is copied.
    ///
    /// @param written the argument that names it
    private record Source(String written, CopyPath path) {}

    private void requireCollectable(Call call, List<Source> sources, CopyPath target) {
        if (call.arguments().size() > 2) {
            throw wrong(
                    "the sources are on several machines: copy one path at a time to a local directory");
        }
        if (call.has(delta) || target.machine() != null) {
            throw wrong(
                    call.argument(0)
                            + " matches "
                            + sources.size()
                            + " machines: the target must be a local directory, and -d is not supported");
        }
    }

    /// `belt scp app.conf node1` would make a file of that name here.
    private static void requireMachine(
            Call call, Fleet fleet, List<Source> sources, CopyPath target) {
        boolean local =
                target.machine() == null
                        && sources.stream().allMatch(source -> source.path().machine() == null);
        String name = target.path();
        if (local
                && fleet.all().stream().anyMatch(machine -> machine.name().equals(name))
                && !Files.exists(call.io().path(name))) {
            var words = new ArrayList<>(call.arguments());
            words.set(words.size() - 1, name + ":");
            throw new BeltException.InvalidInput(
                            MachineProblem.COPY,
                            name + " is a machine; remote paths must start with " + name + ":")
                    .withRemedy("belt scp " + ShellWords.join(words));
        }
    }

    /// One of many copies.
    @FunctionalInterface
    private interface Copy {
        /// @param there the open end on the machine
        void run(CopyPath path, End there) throws InterruptedException;
    }

    /// Copies from many machines into a folder for each.
    private final class IntoFolders implements Copy {
        private final Call call;
        private final Path folder;

        IntoFolders(Call call, String path) {
            this.call = call;
            this.folder = call.io().path(path);
            if (Files.exists(folder) && !Files.isDirectory(folder)) {
                throw wrong(
                        folder
                                + " is not a directory: copying from several machines requires a target directory");
            }
        }

        @Override
        public void run(CopyPath path, End there) throws InterruptedException {
            Path own = folder.resolve(Objects.requireNonNull(path.machine()).name());
            call.io().environment().expectFile(own);
            End.Found found = there.look();
            requireCopyable(call, call.argument(0), found);
            try {
                Files.createDirectories(own);
            } catch (IOException e) {
                throw new BeltException.OperationFailed(
                        MachineProblem.COPY,
                        "cannot create directory " + own + ": " + FileFailure.reason(e),
                        e);
            }
            try (End here = new LocalEnd(own, call.io().environment()::expectFile)) {
                there.copyTo(here, found, path.name());
            }
        }
    }

    /// @param paths on different machines
    private int many(Call call, Fleet fleet, List<CopyPath> paths, Copy copy)
            throws InterruptedException {
        var byMachine = new LinkedHashMap<Machine, CopyPath>();
        paths.forEach(path -> byMachine.put(Objects.requireNonNull(path.machine()), path));
        List<Machine> machines = List.copyOf(byMachine.keySet());
        ClusterState cluster = fleet.clusterContext().cluster();
        var fanout =
                new SshFanout(
                        call.invocation().limits(),
                        call.invocation().interrupts(),
                        new AccessWiring(call.invocation(), cluster).ssh().client(machines),
                        verb ? 0 : call.get(MachineExec.RETRIES),
                        machine -> CopyPath.target(machine, paths.getFirst().user()));
        var ends = new CommandEnds(machines);
        SshFanout.Result<Boolean> result;
        try (Progress progress =
                        call.io().terminals().err() ? call.progress("scp") : Progress.NONE;
                var scope =
                        call.interrupts()
                                .during(
                                        again(
                                                call,
                                                paths.getFirst(),
                                                copy instanceof IntoFolders))) {
            scope.interruptible(true);
            result =
                    fanout.run(
                            machines,
                            (machine, session) -> {
                                CopyPath path = Objects.requireNonNull(byMachine.get(machine));
                                try (End there = new RemoteEnd(session, path, asRoot(call))) {
                                    copy.run(path, there);
                                }
                                return true;
                            },
                            done -> !done,
                            outcome -> {
                                ends.add(outcome, _ -> Exit.DONE);
                                progress.state(
                                        Words.count(machines.size(), "machine"), ends.describe());
                            });
        } catch (InterruptedException e) {
            cluster.lastFailed(ends.unfinished());
            throw e;
        }
        cluster.lastFailed(ends.failed());
        FailureCards.print(call, FailureGroup.of(result.outcomes()), machines.size());
        if (!result.untouched().isEmpty()) {
            call.out()
                    .say(
                            Words.count(result.untouched().size(), "machine")
                                    + " skipped: "
                                    + NameRanges.of(result.untouched()));
        }
        return exit(result.outcomes(), machines.size());
    }

    /// The same copy for the machines that are left.
    private String again(Call call, CopyPath path, boolean collecting) {
        var words = new ArrayList<>(call.arguments());
        String user = path.user().isEmpty() ? "" : path.user() + "@";
        words.set(collecting ? 0 : words.size() - 1, user + "@last-failed:" + path.path());
        return "belt scp "
                + (call.has(recursive) ? "-r " : "")
                + (asRoot(call) ? "-u root " : "")
                + ShellWords.join(words);
    }

    /// The failure's own code if it is the same everywhere.
    private static int exit(List<Outcome<Boolean>> outcomes, int machines) {
        var codes = new HashSet<Integer>();
        int failed = 0;
        for (Outcome<Boolean> outcome : outcomes) {
            if (outcome instanceof Outcome.Failed<Boolean>(_, var problem)) {
                failed++;
                codes.add(Exit.of(problem));
            }
        }
        if (failed == 0) {
            return Exit.DONE;
        }
        return failed == machines && codes.size() == 1
                ? codes.iterator().next()
                : Exit.PARTLY_FAILED;
    }

    /// A plain name is a machine on record; other words are selectors.
    private static List<Machine> chosen(Call call, String words) throws InterruptedException {
        return words.matches("[\\w.-]+")
                ? List.of(call.cluster().inventory().require(words))
                : call.selection().of(List.of(words));
    }

    private void copy(Call call, Fleet fleet, List<Source> sources, End target)
            throws InterruptedException {
        if (sources.size() > 1 && target.look().kind() != End.Kind.FOLDER) {
            throw wrong(
                    call.arguments().getLast()
                            + " is not a directory: copying several sources requires a target directory");
        }
        for (Source each : sources) {
            try (End source = open(call, fleet, each.path())) {
                End.Found found = source.look();
                requireCopyable(call, each.written(), found);
                source.copyTo(target, found, each.path().name());
            }
        }
    }

    private void requireCopyable(Call call, String written, End.Found found) {
        if (found.kind() == End.Kind.NOTHING) {
            throw wrong(written + ": no such file or directory");
        }
        if (found.kind() == End.Kind.FOLDER && !call.has(recursive)) {
            throw wrong(written + " is a directory: add -r");
        }
    }

    private End open(Call call, Fleet fleet, CopyPath copyPath) throws InterruptedException {
        Machine machine = copyPath.machine();
        if (machine == null) {
            return new LocalEnd(
                    call.io().path(copyPath.path()), call.io().environment()::expectFile);
        }
        var client =
                new AccessWiring(call.invocation(), fleet.clusterContext().cluster())
                        .ssh()
                        .client(List.of(machine));
        return new RemoteEnd(
                client.connect(CopyPath.target(machine, copyPath.user())), copyPath, asRoot(call));
    }

    /// rsync runs belt itself in place of ssh.
    private int rsync(Call call, List<Source> sources, CopyPath to) throws InterruptedException {
        for (Source source : sources) {
            CopyPath from = source.path();
            if (!from.user().isEmpty() || !to.user().isEmpty()) {
                throw wrong("-d always uses the machine's default user: omit USER@");
            }
            if (from.machine() != null && to.machine() != null) {
                throw wrong("-d cannot be used to copy between machines");
            }
            if (from.machine() == null
                    && !call.has(recursive)
                    && Files.isDirectory(call.io().path(from.path()))) {
                throw wrong(call.io().path(from.path()) + " is a directory: add -r");
            }
        }
        var words = new ArrayList<String>(List.of(call.has(recursive) ? "-a" : "-lptgoD"));
        if (!call.has(quiet)) {
            words.add("--progress");
        }
        String context = call.find(Globals.CONTEXT).map(name -> " --context " + name).orElse("");
        // rsync splits it at blanks, and takes a doubled quote within quotes for one (rsync(1),
        // --rsh)
        String launcher = call.io().home().resolve("belt").toString().replace("'", "''");
        words.add("--rsh='" + launcher + "'" + context + " machine ssh");
        sources.forEach(source -> words.add(source.path().word()));
        words.add(to.word());
        int code = HostProgram.require(call, "rsync", "it is required for -d").run(words);
        Machine from = sources.getFirst().path().machine();
        Machine machine = from == null ? to.machine() : from;
        if (code == BROKEN_STREAM && machine != null) {
            requireRsync(call, machine);
        }
        return code == 0 ? Exit.DONE : Exit.FAILED;
    }

    /// Without rsync on the machine the stream breaks, and rsync on this host cannot tell why.
    private static void requireRsync(Call call, Machine machine) throws InterruptedException {
        var client =
                new AccessWiring(call.invocation(), new Fleet(call).clusterContext().cluster())
                        .ssh()
                        .client(List.of(machine));
        try (SshSession session = client.connect(ClusterSsh.target(machine))) {
            if (!session.run(RemoteCommand.of("command -v rsync")).ok()) {
                throw new BeltException.Refused(
                                MachineProblem.NO_PROGRAM,
                                "rsync is not installed on "
                                        + machine.name()
                                        + "; -d requires it on both sides")
                        .withRemedy(
                                "belt machine ssh "
                                        + machine.name()
                                        + " sudo apt-get install -y rsync");
            }
        }
    }

    private static BeltException wrong(String message) {
        return new BeltException.InvalidInput(MachineProblem.COPY, message);
    }
}

package belt.provision.step;

import belt.core.BeltException;
import belt.core.StopRequest;
import belt.provision.problem.ProvisionProblem;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.Patience;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.Upload;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.system.NodePaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Executes a plan over a session, step by step. An interrupted run is resumed by reading the facts and planning again:
/// every step may be repeated. One object serves any number of machines concurrently.
public final class StepRunner {
    private static final Duration DEFAULT_TIMEOUT = Patience.MIN_TIMEOUT;

    /// A package manager that is killed leaves a broken system.
    private static final Duration PACKAGES = Duration.ofMinutes(30);

    private static final int TAIL = 5;
    private static final String READ_ONLY = "read-only ";

    private final BundleCarrier carrier;
    private final Optional<BundleUpdates> updates;

    /// Sends node bundles as a whole.
    public StepRunner(BundleCarrier carrier) {
        this(carrier, Optional.empty());
    }

    /// Sends of a node bundle only what a machine lacks.
    public StepRunner(BundleCarrier carrier, BundleUpdates updates) {
        this(carrier, Optional.of(updates));
    }

    private StepRunner(BundleCarrier carrier, Optional<BundleUpdates> updates) {
        this.carrier = carrier;
        this.updates = updates;
    }

    /// @param onEvent receives every step's events, also on the session's reading thread: it must not block
    /// @param stop checked before each step
    /// @return notes for the operator, for example kernel values that the machine cannot set
    /// @throws BeltException.OperationFailed naming node and step, with its last lines as the detail
    /// @throws BeltException.Unreachable if the connection broke
    public List<String> run(
            SshSession session, Plan plan, Consumer<StepEvent> onEvent, StopRequest stop)
            throws InterruptedException {
        var notes = new ArrayList<String>();
        for (int i = 0; i < plan.steps().size(); i++) {
            stop.check();
            var reporter = new Reporter(plan, i, onEvent);
            reporter.say(StepEvent.State.STARTED, null);
            try {
                notes.addAll(runOne(session, plan.steps().get(i), reporter, stop));
            } catch (BeltException e) {
                BeltException explained = explained(session, plan.steps().get(i), e);
                reporter.say(StepEvent.State.FAILED, explained.getMessage());
                throw explained;
            }
            reporter.say(StepEvent.State.DONE, null);
        }
        return List.copyOf(notes);
    }

    /// Many programs report a full or read-only file system as no more than a failure.
    private static BeltException explained(SshSession session, Step step, BeltException problem)
            throws InterruptedException {
        if (!(problem instanceof BeltException.OperationFailed)
                || problem.code() == SshProblem.COMMAND_TIMEOUT) {
            return problem;
        }
        List<String> lines =
                session.run(RemoteCommand.of(StepScripts.WRITABLE).root())
                        .stdout()
                        .lines()
                        .toList();
        return lines.isEmpty()
                ? problem
                : unwritable(session.target().node(), step, lines, problem);
    }

    /// @param lines what {@link StepScripts#WRITABLE} has printed
    static BeltException unwritable(
            String node, Step step, List<String> lines, BeltException problem) {
        List<String> folders = lines.stream().filter(line -> line.startsWith("/")).toList();
        List<String> readOnly =
                lines.stream()
                        .filter(line -> line.startsWith(READ_ONLY))
                        .map(line -> line.substring(READ_ONLY.length()).split(" ", 2))
                        .map(words -> words[words.length - 1] + " (" + words[0] + ")")
                        .distinct()
                        .toList();
        String what =
                readOnly.isEmpty()
                        ? ""
                        : "the file system at " + String.join(", ", readOnly) + " is read-only\n";
        return new BeltException.OperationFailed(
                        ProvisionProblem.CANNOT_WRITE,
                        node + ": cannot " + step.summary() + ": " + String.join(", ", folders),
                        problem)
                .withDetail(what + "once it is writable, run the same command again to resume")
                .withRemedy("belt ssh " + node + (readOnly.isEmpty() ? " df -h" : " dmesg"));
    }

    private List<String> runOne(SshSession session, Step step, Reporter reporter, StopRequest stop)
            throws InterruptedException {
        switch (step) {
            case Step.Hostname s ->
                    script(session, s, StepScripts.hostname(s), DEFAULT_TIMEOUT, reporter);
            case Step.InstallPackages s ->
                    script(session, s, StepScripts.install(s), PACKAGES, reporter);
            case Step.InstallBuildx s -> {
                return buildx(session, s, reporter);
            }
            case Step.InstallDnsmasq s -> {
                return dnsmasq(session, s, reporter);
            }
            case Step.InstallNetworkTools s -> {
                return installNetworkTools(session, s, reporter);
            }
            case Step.RemovePackages s ->
                    script(session, s, StepScripts.remove(s), PACKAGES, reporter);
            case Step.Directory s ->
                    script(session, s, StepScripts.directory(s), DEFAULT_TIMEOUT, reporter);
            case Step.WriteFile s -> write(session, s.path(), s.content(), s.mode());
            case Step.WriteSecret s -> write(session, s.path(), s.content().reveal(), s.mode());
            case Step.SendFile s -> send(session, s, reporter);
            case Step.InstallBundle s -> installBundle(session, s, reporter);
            case Step.Link s -> script(session, s, StepScripts.link(s), DEFAULT_TIMEOUT, reporter);
            case Step.Sysctl s -> {
                return sysctl(session, s);
            }
            case Step.Service s ->
                    script(session, s, StepScripts.service(s), DEFAULT_TIMEOUT, reporter);
            case Step.Supervise s ->
                    script(session, s, StepScripts.supervise(s), DEFAULT_TIMEOUT, reporter);
            case Step.JoinGroup s ->
                    script(session, s, StepScripts.joinGroup(s), DEFAULT_TIMEOUT, reporter);
            case Step.Exec s -> script(session, s, s.script(), s.limit(), reporter);
            case Step.WaitFor s -> new ConditionWaiter(session, stop).await(s, reporter::progress);
            case Step.LoadImage s -> loadImage(session, s);
            case Step.Remove s ->
                    script(session, s, StepScripts.remove(s.paths()), DEFAULT_TIMEOUT, reporter);
        }
        return List.of();
    }

    private static List<String> installNetworkTools(
            SshSession session, Step.InstallNetworkTools step, Reporter reporter)
            throws InterruptedException {
        var install = new Step.InstallPackages(step.manager(), step.packages(), false);
        try {
            script(session, step, StepScripts.install(install), PACKAGES, reporter);
            return List.of();
        } catch (BeltException.OperationFailed e) {
            return List.of(
                    session.target().node()
                            + " cannot use the cluster's networks until it has the packages "
                            + String.join(", ", step.packages())
                            + ", which could not be installed");
        }
    }

    private static List<String> dnsmasq(
            SshSession session, Step.InstallDnsmasq step, Reporter reporter)
            throws InterruptedException {
        var install = new Step.InstallPackages(step.manager(), List.of(step.packageName()), false);
        try {
            script(session, step, StepScripts.install(install), PACKAGES, reporter);
            return List.of();
        } catch (BeltException.OperationFailed _) {
            return List.of(step.failure());
        }
    }

    private static List<String> buildx(
            SshSession session, Step.InstallBuildx step, Reporter reporter)
            throws InterruptedException {
        var install = new Step.InstallPackages(step.manager(), List.of(step.packageName()), false);
        try {
            script(session, step, StepScripts.install(install), PACKAGES, reporter);
            return List.of();
        } catch (BeltException.OperationFailed _) {
            return List.of(
                    session.target().node()
                            + " cannot build with BuildKit, because the package "
                            + step.packageName()
                            + " could not be installed");
        }
    }

    private static void script(
            SshSession session, Step step, String script, Duration limit, Reporter reporter)
            throws InterruptedException {
        var tail = new LineTail(TAIL, reporter::progress);
        ExecResult result =
                session.run(
                        RemoteCommand.of(script)
                                .root()
                                .to(step.summary())
                                .allowing(limit)
                                .writing(tail, tail));
        check(session, step, result, tail.lines());
    }

    private static void check(
            SshSession session, Step step, ExecResult result, List<String> lines) {
        if (!result.ok()) {
            var failed =
                    new BeltException.OperationFailed(
                            ProvisionProblem.STEP_FAILED,
                            session.target().node()
                                    + ": cannot "
                                    + step.summary()
                                    + ": "
                                    + result.describe());
            throw lines.isEmpty() ? failed : failed.withDetail(String.join("\n", lines));
        }
    }

    private static void write(SshSession session, String path, String content, int mode)
            throws InterruptedException {
        session.upload(Upload.of(content.getBytes(StandardCharsets.UTF_8), path).mode(mode));
    }

    private static void send(SshSession session, Step.SendFile step, Reporter reporter)
            throws InterruptedException {
        session.upload(
                Upload.of(step.source(), step.sha256(), step.path())
                        .mode(step.mode())
                        .progress(reporter.bytes(size(step.source()))));
    }

    private void installBundle(SshSession session, Step.InstallBundle step, Reporter reporter)
            throws InterruptedException {
        Optional<NodeBundle> update =
                updates.isEmpty() || step.base().isEmpty()
                        ? Optional.empty()
                        : updates.get().find(session, step);
        NodeBundle sent = update.orElse(step.bundle());
        String archive = NodePaths.incoming(sent.version());
        script(
                session,
                step,
                "mkdir -p /opt/belt && chmod 755 /opt/belt && rm -f "
                        + NodePaths.KEPT_ARCHIVE
                        + "*",
                DEFAULT_TIMEOUT,
                reporter);
        carrier.bring(session, sent, archive, reporter.bytes(size(sent.archive())));

        var tail = new LineTail(TAIL, reporter::progress);
        ExecResult result =
                session.run(
                        RemoteCommand.of(StepScripts.unpack(step, archive))
                                .root()
                                .to(step.summary())
                                .writing(tail, tail));
        check(session, step, result, tail.lines());
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw new BeltException.NotFound(
                    ProvisionProblem.NO_BUNDLE, "cannot read " + file + ": " + e, e);
        }
    }

    private static List<String> sysctl(SshSession session, Step.Sysctl step)
            throws InterruptedException {
        ExecResult result =
                session.require(
                        step.summary(), RemoteCommand.of(StepScripts.sysctl(step.values())).root());
        return result.stdout()
                .lines()
                .map(line -> line.split(" ", 3))
                .filter(words -> words.length >= 2)
                .map(words -> note(words, step))
                .toList();
    }

    private static String note(String[] words, Step.Sysctl step) {
        String key = words[1];
        String now = words.length == 3 ? words[2] : "";
        return switch (words[0]) {
            case "absent" -> key + " does not exist here";
            case "refused" ->
                    key
                            + " cannot be set here, stays "
                            + now
                            + ", wanted "
                            + step.values().get(key);
            default -> key + " reads back as " + now + ", wanted " + step.values().get(key);
        };
    }

    private static void loadImage(SshSession session, Step.LoadImage step)
            throws InterruptedException {
        try (var in = Files.newInputStream(step.archive())) {
            ExecResult result =
                    session.run(
                            RemoteCommand.of(StepScripts.load(step))
                                    .root()
                                    .to(step.summary())
                                    .reading(in));
            check(session, step, result, result.lastLines(TAIL));
        } catch (IOException e) {
            throw new BeltException.NotFound(
                    ProvisionProblem.IMAGE_UNREADABLE,
                    "cannot read " + step.archive() + ": " + e,
                    e);
        }
    }

    /// Reports the events of one step.
    private static final class Reporter {
        private final Plan plan;
        private final int index;
        private final Consumer<StepEvent> onEvent;
        private final long began = System.nanoTime();

        Reporter(Plan plan, int index, Consumer<StepEvent> onEvent) {
            this.plan = plan;
            this.index = index;
            this.onEvent = onEvent;
        }

        void say(StepEvent.State state, @Nullable String detail) {
            onEvent.accept(
                    new StepEvent(
                            plan.node(),
                            plan.steps().get(index),
                            index + 1,
                            plan.steps().size(),
                            state,
                            Optional.ofNullable(detail),
                            Duration.ofNanos(System.nanoTime() - began)));
        }

        void progress(String detail) {
            say(StepEvent.State.PROGRESS, detail);
        }

        /// Reports each full percent once.
        LongConsumer bytes(long total) {
            return new LongConsumer() {
                private long percent = -1;

                @Override
                public void accept(long sent) {
                    long now = total == 0 ? 100 : sent * 100 / total;
                    if (now != percent) {
                        percent = now;
                        progress(now + "%");
                    }
                }
            };
        }
    }
}

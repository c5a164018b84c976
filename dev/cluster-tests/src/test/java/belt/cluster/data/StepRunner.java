package belt.cluster.data;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Runs steps on one cluster. A command may fail only because of a fault or a concurrent command, and must then succeed
/// when it is repeated: refusing everything does not pass.
final class StepRunner {
    private static final int EXIT_BUG = 70;
    private static final List<DataSet> DATA_SETS =
            List.of(
                    DataSet.DATABASE,
                    DataSet.DATABASE,
                    DataSet.PROJECT,
                    DataSet.FILES,
                    DataSet.PROJECT);

    /// @param details the choices that the step's seed led to
    /// @param exitCodes of the first attempt of each operation
    record Result(String details, List<Integer> exitCodes) {}

    /// The data of an operation, the node that has it, and the node that gets it if the operation moves it.
    private record Subject(DataSet data, String source, String target) {}

    private final Cluster cluster;
    private final Shell shell;
    private final Actions actions;
    private final NodeActions nodeActions;
    private final ProjectActions project;
    private final MigrationActions migrations;
    private final FaultInjector injector;
    private final CopyActions copies;

    /// How long each command last took without a fault. Faults are spread over this time.
    private final Map<Operation, Duration> durations = new EnumMap<>(Operation.class);

    StepRunner(Cluster cluster) {
        this.cluster = cluster;
        shell = cluster.shell;
        actions = new Actions(cluster);
        nodeActions = new NodeActions(cluster, actions);
        project = new ProjectActions(cluster, actions);
        migrations = new MigrationActions(cluster, actions);
        injector = new FaultInjector(cluster);
        copies = new CopyActions(cluster, actions);
    }

    void adoptProject() throws Exception {
        actions.complete(project.adopt());
    }

    /// Backs up all data sets at the same time. On a new cluster, they race to create the repository.
    void backUpAll() throws Exception {
        List<Action> backups = Stream.of(DataSet.values()).map(actions::backup).toList();
        for (Shell.Job job : start(backups)) {
            Checks.require(shell.await(job) == 0, "'" + job.command() + "' failed");
        }
        for (Action backup : backups) {
            backup.verify().run();
        }
        cluster.awaitApplication();
    }

    Result run(Step step) throws Exception {
        shell.reset();
        var random = new SplittableRandom(step.seed());
        Operation first = step.operations().getFirst();
        DataSet data = Objects.requireNonNullElse(step.data(), Schedule.pick(random, DATA_SETS));
        boolean inPlace =
                first == Operation.RESTORE && step.operations().size() == 1 && random.nextBoolean();
        Subject subject = subject(data, inPlace);
        String order = random.nextBoolean() ? "start-first" : "stop-first";
        String details = data.volume + " on " + subject.source();
        if (!Collections.disjoint(
                step.operations(),
                Set.of(Operation.DEPLOY, Operation.DOCKER_DEPLOY, Operation.ROLLBACK))) {
            details += ", " + order;
        }

        var prepared = new ArrayList<Action>();
        for (Operation operation : step.operations()) {
            boolean other = !prepared.isEmpty() && operation == first && random.nextInt(3) > 0;
            prepared.add(
                    prepare(
                            operation,
                            other ? subject(data.other(), false) : subject,
                            order,
                            step));
        }
        var jobs = new ArrayList<Shell.Job>();
        long began = System.nanoTime();
        if (step.fault() == Fault.READ_ERROR) {
            Path file =
                    cluster.machines.data(subject.source(), data).resolve(Workloads.STATIC_FILE);
            boolean hit =
                    injector.readError(
                            file,
                            random.nextBoolean(),
                            () -> {
                                jobs.addAll(start(prepared));
                                await(jobs);
                            });
            Checks.require(hit || jobs.size() > 1, "the command did not read " + file);
        } else {
            jobs.addAll(start(prepared));
            if (step.fault() != Fault.NONE) {
                details += ", " + inject(step, subject, jobs.getFirst(), random);
            }
        }
        List<Integer> codes = await(jobs);
        Checks.require(!codes.contains(EXIT_BUG), "belt reported an internal error");
        if (step.isUndisturbed()) {
            Checks.require(
                    codes.getFirst() == 0,
                    "'"
                            + jobs.getFirst().command()
                            + "' exited with "
                            + codes.getFirst()
                            + " without a fault");
            durations.put(first, Duration.ofNanos(System.nanoTime() - began));
        }
        finish(step, prepared, codes);
        if (first == Operation.BACKUP && step.fault() != Fault.NONE && codes.getFirst() == 0) {
            // a later backup would hide a bad snapshot
            actions.complete(actions.restore(data, cluster.nodeOf(data), true));
        }
        if (first == Operation.CLUSTER_RESTORE || first == Operation.OUTDATED_CLUSTER_RESTORE) {
            // backups must continue, and without one "latest" is ambiguous after a second restore
            backUpAll();
        }
        cluster.workloads.checkDatabase();
        return new Result(details, codes);
    }

    private Subject subject(DataSet data, boolean inPlace) throws Exception {
        String node = cluster.nodeOf(data);
        return new Subject(data, node, inPlace ? node : cluster.otherWorker(node));
    }

    private Action prepare(Operation operation, Subject subject, String order, Step step)
            throws Exception {
        DataSet data = subject.data();
        boolean compose = data == DataSet.PROJECT;
        return switch (operation) {
            case DEPLOY -> compose ? project.deploy() : actions.deploy("belt", data, order);
            case DOCKER_DEPLOY -> actions.deploy("docker", compose ? DataSet.FILES : data, order);
            case SCALE -> compose ? project.stopAndStart() : actions.scale(data);
            case ROLLBACK -> compose ? project.rollback() : actions.rollback(data, order);
            case REDEPLOY -> compose ? project.downAndUp() : actions.redeploy(data);
            case CRASH -> actions.crash(data);
            case DRAIN -> actions.drain(data, subject.source());
            case REBALANCE -> actions.rebalance(subject.source());
            case MOVE -> actions.move(data, subject.target());
            case RESTORE_TO ->
                    copies.restore(
                            compose ? DataSet.FILES : data, subject.target(), step.isUndisturbed());
            case PREVIEW -> copies.preview(compose ? DataSet.FILES : data, step.isUndisturbed());
            // beside a restore it is unknown which state a backup captures
            case BACKUP ->
                    step.operations().contains(Operation.RESTORE)
                            ? new Action(actions.backup(data).command(), Action.Work.NONE)
                            : actions.backup(data);
            case RESTORE -> actions.restore(data, subject.target(), step.operations().size() == 1);
            case MIGRATE -> migrations.migrate(step.isUndisturbed());
            case ROLLBACK_DATA -> migrations.rollBack();
            case REPLACE -> nodeActions.replace(data);
            case UPGRADE -> nodeActions.upgrade(subject.source());
            case CLUSTER_RESTORE -> nodeActions.restoreCluster(data, false);
            case OUTDATED_CLUSTER_RESTORE -> nodeActions.restoreCluster(data, true);
            case UPGRADE_REBOOT -> nodeActions.upgradeWithReboot(data, subject.source());
            case AUTOSCALE -> nodeActions.autoscale();
            case RETURNING_NODE -> nodeActions.returningNode(data, subject.source());
        };
    }

    private List<Shell.Job> start(List<Action> prepared) throws Exception {
        var jobs = new ArrayList<Shell.Job>();
        for (Action action : prepared) {
            action.before().run();
            jobs.add(shell.start(action.command()));
        }
        return jobs;
    }

    private List<Integer> await(List<Shell.Job> jobs) throws Exception {
        var codes = new ArrayList<Integer>();
        for (Shell.Job job : jobs) {
            codes.add(shell.await(job));
        }
        return codes;
    }

    /// @return what was hit, and when
    private String inject(Step step, Subject subject, Shell.Job job, SplittableRandom random)
            throws Exception {
        Operation operation = step.operations().getFirst();
        String worker =
                switch (operation) {
                    case MOVE, DRAIN ->
                            step.fault() != Fault.FULL_DISK && random.nextInt(3) == 0
                                    ? subject.source()
                                    : subject.target();
                    // A restore away from an unreachable node cannot stop the writer there; the
                    // operator accepts that risk.
                    case RESTORE, RESTORE_TO, PREVIEW -> subject.target();
                    default -> subject.source();
                };
        String node = random.nextInt(4) == 0 ? Cluster.MANAGER : worker;
        // power also fails right after a command has reported success
        double share = random.nextDouble(step.fault() == Fault.POWER_LOSS ? 1.3 : 0.8);
        long delayMillis =
                Math.round(
                        share
                                * durations
                                        .getOrDefault(operation, Duration.ofSeconds(5))
                                        .toMillis());
        boolean ended = job.process().waitFor(Duration.ofMillis(delayMillis));
        String victim =
                switch (step.fault()) {
                    case POWER_LOSS -> {
                        injector.powerLoss(node);
                        yield node;
                    }
                    case KILL_BELTD -> {
                        injector.killDaemon(node);
                        yield node;
                    }
                    case KILL_BELT -> {
                        job.process().destroyForcibly();
                        yield "belt";
                    }
                    case PARTITION -> {
                        injector.partition(worker);
                        yield worker;
                    }
                    case FULL_DISK -> {
                        Path disk =
                                operation == Operation.BACKUP
                                        ? cluster.machines.backupDisk()
                                        : cluster.machines.disk(worker);
                        injector.fullDisk(disk, job);
                        yield disk.getFileName().toString();
                    }
                    case NONE, READ_ERROR -> throw new IllegalArgumentException(step.toString());
                };
        return "hit " + victim + (ended ? " after the command" : " at " + delayMillis + " ms");
    }

    private void finish(Step step, List<Action> prepared, List<Integer> codes) throws Exception {
        cluster.awaitRecovery();
        // in reverse, since only the last operation can be one that stops the application
        for (int i = prepared.size() - 1; i >= 0; i--) {
            if (codes.get(i) != 0) {
                if (!step.operations().get(i).stopsApplication()) {
                    cluster.awaitApplication(); // it must come back without help
                }
                prepared.get(i).before().run();
                shell.run(prepared.get(i).command());
            }
        }
        cluster.awaitApplication();
        for (Action action : prepared) {
            action.verify().run();
            action.cleanUp().run();
        }
        cluster.awaitApplication();
    }
}

package belt.simulator;

import belt.daemon.NativeCrypto;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The benchmark: real managers in processes of their own, nodes in this one.
public final class Simulator {
    private static final int HELD = 0;
    private static final int MISSED = 1;
    private static final int USAGE = 2;
    private static final int NOT_MEASURED = 70;

    /// The values that `--scaling` compares: the ends of the ranges in which the cost per task may differ by a fifth.
    private static final int FEW_TASKS = 2_000;

    private static final int MANY_TASKS = 20_000;
    private static final int FEW_AGENTS = 100;
    private static final int MANY_AGENTS = 2_000;

    /// Deployments before the comparison: the JIT keeps optimising for more than a dozen, so the first ones look more
    /// expensive than they are.
    private static final int SCALING_WARMUPS = 16;

    private static final int AFTER_JOINING = 3;

    /// The nodes that join while a new manager still compiles most of its code.
    private static final int COLD_NODES = 1_000;

    private static final int REHEARSAL_NODES = 1_000;
    private static final int CONNECTIONS = 2_000;

    private final Options options;
    private final PrintStream out;
    private final Bounds bounds = new Bounds();

    /// The tasks of a deployment: as requested, or as many as the cluster takes.
    private int fitting;

    private Simulator(Options options, PrintStream out) {
        this.options = options;
        this.out = out;
        this.fitting = options.tasks();
    }

    public static void main(String[] args) throws InterruptedException {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        List<String> words = List.of(args);
        if (words.contains("--help")) {
            System.out.print(Options.USAGE);
            return;
        }
        NativeCrypto.register();
        System.exit(run(words));
    }

    private static int run(List<String> words) throws InterruptedException {
        Options options;
        try {
            options =
                    Options.parse(
                            words,
                            Path.of(
                                    System.getProperty(
                                            "belt.beltd", "/opt/belt/current/bin/beltd")));
        } catch (IllegalArgumentException e) {
            System.err.print("simulator: " + e.getMessage() + "\n" + Options.USAGE);
            return USAGE;
        }
        try {
            return run(options, System.out) ? HELD : MISSED;
        } catch (IOException | SimulationFailed | RuntimeException e) {
            System.err.println("simulator: " + e.getMessage());
            if (e instanceof RuntimeException) {
                e.printStackTrace();
            }
            return NOT_MEASURED;
        }
    }

    /// Runs the simulation and prints the results.
    ///
    /// @return whether all bounds hold
    public static boolean run(Options options, PrintStream out)
            throws IOException, InterruptedException, SimulationFailed {
        if (!Files.isExecutable(options.beltd())) {
            throw new SimulationFailed(
                    "there is no beltd at " + options.beltd() + "; build first: dev/build .");
        }
        var simulator = new Simulator(options, out);
        if (options.joining()) {
            rehearse(options);
        }
        try (Cluster cluster = Cluster.start(options)) {
            if (options.joining()) {
                simulator.measureJoining(cluster);
            } else if (options.failOver()) {
                simulator.measureFailOver(cluster);
            } else {
                simulator.measure(cluster);
            }
        }
        simulator.bounds.lines().forEach(out::println);
        return simulator.bounds.held();
    }

    /// Lets nodes join managers that are thrown away. Real nodes load and compile their code on machines of their own;
    /// this process would do it on the cores of the managers that are measured, which are new.
    private static void rehearse(Options options)
            throws IOException, InterruptedException, SimulationFailed {
        try (Cluster cluster = Cluster.start(options)) {
            cluster.grow(Math.min(REHEARSAL_NODES, options.agents()));
        }
    }

    private void measure(Cluster cluster)
            throws IOException, InterruptedException, SimulationFailed {
        int first = options.scaling() ? FEW_AGENTS : options.agents();
        out.printf("managers: %d, state in %s%n", options.managers(), cluster.folder());
        out.println("cold: " + cluster.grow(first / 2));
        out.println("then: " + cluster.grow(first));
        idle(cluster, "after joining");
        out.println(SyncRate.of(cluster.folder()));
        out.println();
        out.println(Deployment.HEADER);
        deployCold(cluster);
        warmUp(
                cluster,
                options.scaling()
                        ? Math.max(options.warmups(), SCALING_WARMUPS)
                        : options.warmups());
        if (options.scaling()) {
            scale(cluster);
        } else {
            bounds.deployment(rounds(cluster, fitting), options.managers());
        }
        out.println();
        idle(cluster, "at the end");
        out.println(cluster.steadiness());
        bounds.calledDown(cluster.nodesCalledDown());
        out.println(SyncRate.of(cluster.folder()));
    }

    /// A deployment that is too large is repeated with the number that the refusal names, as an operator would.
    private void deployCold(Cluster cluster)
            throws IOException, InterruptedException, SimulationFailed {
        try {
            show(cluster.deploy("cold", fitting));
        } catch (SimulationFailed e) {
            Matcher offer =
                    Pattern.compile("can have (\\d+), not").matcher(String.valueOf(e.getMessage()));
            if (!offer.find()) {
                throw e;
            }
            out.println("| " + e.getMessage() + " |");
            fitting = Integer.parseInt(offer.group(1));
            show(cluster.deploy("cold", fitting));
        }
    }

    private void measureFailOver(Cluster cluster)
            throws IOException, InterruptedException, SimulationFailed {
        out.println(cluster.grow(options.agents()));
        cluster.run(fitting);
        var rounds = new ArrayList<FailOver>();
        for (int i = 0; i < options.rounds(); i++) {
            rounds.add(cluster.failOver());
            out.println(rounds.getLast());
        }
        bounds.failOver(rounds);
    }

    private void measureJoining(Cluster cluster)
            throws IOException, InterruptedException, SimulationFailed {
        int total = options.agents();
        cluster.prepare(total);
        ManagerProcess leader = cluster.leader();
        var progress = new JoinProgress(leader, total);
        var listing = ListingTimes.start(leader.api());
        try (listing) {
            cluster.grow(total, progress::joined);
        }
        out.println(JoinProgress.Span.HEADER);
        progress.steps().forEach(step -> out.println(step.row()));
        JoinProgress.Span warm = progress.after(total > COLD_NODES ? COLD_NODES : 0);
        if (total > COLD_NODES) {
            out.println(warm.row());
        }
        out.println(progress.after(0).row());
        out.println(listing);
        Cluster.Cost handshakes = cluster.connect(Math.min(CONNECTIONS, total));
        out.println("for comparison, " + handshakes);
        bounds.joining(warm, handshakes.perSecond(), listing.p99Millis());
    }

    private void warmUp(Cluster cluster, int times)
            throws IOException, InterruptedException, SimulationFailed {
        for (int i = 0; i < times; i++) {
            show(cluster.deploy("warm-up", fitting));
        }
    }

    private void idle(Cluster cluster, String when)
            throws IOException, InterruptedException, SimulationFailed {
        if (!options.idle().isZero()) {
            out.printf(
                    Locale.ROOT,
                    "idle %s: the leader takes %.1f%% of one core%n",
                    when,
                    cluster.idleCpu(options.idle()));
        }
    }

    private void scale(Cluster cluster) throws IOException, InterruptedException, SimulationFailed {
        Deployment fewAgents = rounds(cluster, fitting);
        out.println("| " + cluster.grow(options.agents()) + " |");
        warmUp(cluster, AFTER_JOINING);
        Deployment manyTasks = rounds(cluster, MANY_TASKS);
        Deployment fewTasks = rounds(cluster, FEW_TASKS);
        bounds.deployment(rounds(cluster, fitting), options.managers());
        out.println("| " + cluster.grow(MANY_AGENTS) + " |");
        warmUp(cluster, AFTER_JOINING);
        Deployment manyAgents = rounds(cluster, fitting);
        bounds.spread(
                FEW_TASKS + " and " + MANY_TASKS + " tasks",
                fewTasks.cpuPerTask(),
                manyTasks.cpuPerTask());
        bounds.spread(
                FEW_AGENTS + " and " + MANY_AGENTS + " agents",
                fewAgents.cpuPerTask(),
                manyAgents.cpuPerTask());
    }

    private Deployment rounds(Cluster cluster, int tasks)
            throws IOException, InterruptedException, SimulationFailed {
        var all = new ArrayList<Deployment>();
        for (int i = 0; i < options.rounds(); i++) {
            Deployment each = cluster.deploy("warm", tasks);
            show(each);
            all.add(each);
        }
        return Deployment.median(all);
    }

    private void show(Deployment deployment) {
        out.println(deployment.row());
        out.flush();
    }
}

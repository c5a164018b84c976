package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.client.JsonObject;
import belt.core.BeltException;
import belt.core.Durations;
import belt.core.Secret;
import belt.operations.compose.CommandWords;
import belt.operations.invocation.RequestProblem;
import belt.operations.stack.RegistryLogins;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// The options of `service create` and `service update` that set one value of a spec: a line for each.
final class ServiceFlags {
    private enum Restart {
        NONE,
        ON_FAILURE,
        ANY
    }

    private enum Order {
        START_FIRST,
        STOP_FIRST
    }

    private enum FailureAction {
        PAUSE,
        CONTINUE,
        ROLLBACK
    }

    private enum EndpointMode {
        VIP,
        DNSRR
    }

    /// @param path where its value goes
    @SuppressWarnings("ArrayRecordComponent") // passed on as varargs, and never compared
    private record Flag(Opt<?> option, String[] path) {}

    private static final long FIVE_SECONDS = Duration.ofSeconds(5).toNanos();

    private final Opt<Long> replicas =
            Opt.of("--replicas", "N", Numbers::count).help("how many tasks");
    private final Opt<Boolean> noHealthcheck =
            Opt.flag("--no-healthcheck").help("switch the image's health check off");
    private final List<Flag> flags = new ArrayList<>();

    ServiceFlags() {
        process();
        resources();
        health();
        add(
                "--restart-condition",
                "WORD",
                word(Restart.values()),
                "none, on-failure or any (any)",
                task("RestartPolicy", "Condition"));
        duration("--restart-delay", "pause before it (5s)", task("RestartPolicy", "Delay"));
        count(
                "--restart-max-attempts",
                "give up after this many",
                task("RestartPolicy", "MaxAttempts"));
        duration("--restart-window", "counted within this", task("RestartPolicy", "Window"));
        rolling(
                "--update",
                "UpdateConfig",
                FailureAction.values(),
                "pause, continue or rollback (pause)");
        rolling(
                "--rollback",
                "RollbackConfig",
                new FailureAction[] {FailureAction.PAUSE, FailureAction.CONTINUE},
                "pause or continue (pause)");
        count(
                "--replicas-max-per-node",
                "at most so many tasks on a node",
                task("Placement", "MaxReplicas"));
        add(
                "--endpoint-mode",
                "WORD",
                word(EndpointMode.values()),
                "vip, or dnsrr: its name has the tasks' addresses (vip)",
                "EndpointSpec",
                "Mode");
        text("--log-driver", "NAME", "the engine's driver for its logs", task("LogDriver", "Name"));
    }

    private void process() {
        add(
                "--entrypoint",
                "COMMAND",
                CommandWords::split,
                "in place of the image's entry point",
                container("Command"));
        text("--hostname", "NAME", "a task's host name", container("Hostname"));
        text("-u, --user", "USER", "whom it runs as", container("User"));
        text("-w, --workdir", "FOLDER", "where it runs", container("Dir"));
        flag("--init", "an init process reaps its children", container("Init"));
        flag("--read-only", "the image's files cannot be written", container("ReadOnly"));
        flag("-t, --tty", "give it a terminal", container("TTY"));
        text("--stop-signal", "SIGNAL", "what asks it to stop (SIGTERM)", container("StopSignal"));
        duration(
                "--stop-grace-period",
                "how long a task may take to stop (10s)",
                container("StopGracePeriod"));
        add(
                "--oom-score-adj",
                "N",
                Long::valueOf,
                "-1000 to 1000: higher is killed first without memory",
                container("OomScoreAdj"));
    }

    private void resources() {
        add(
                "--limit-cpu",
                "CPUS",
                Numbers::cpus,
                "processors a task may use, 0.5",
                task("Resources", "Limits", "NanoCPUs"));
        add(
                "--limit-memory",
                "SIZE",
                Numbers::bytes,
                "memory a task may use, 64mb",
                task("Resources", "Limits", "MemoryBytes"));
        count("--limit-pids", "processes a task may have", task("Resources", "Limits", "Pids"));
        add(
                "--reserve-cpu",
                "CPUS",
                Numbers::cpus,
                "processors a node must have free",
                task("Resources", "Reservations", "NanoCPUs"));
        add(
                "--reserve-memory",
                "SIZE",
                Numbers::bytes,
                "memory a node must have free",
                task("Resources", "Reservations", "MemoryBytes"));
    }

    private void health() {
        add(
                "--health-cmd",
                "COMMAND",
                text -> List.of("CMD-SHELL", text),
                "says whether a task is healthy",
                container("Healthcheck", "Test"));
        duration(
                "--health-interval",
                "time between two checks",
                container("Healthcheck", "Interval"));
        duration(
                "--health-timeout",
                "how long a check may take",
                container("Healthcheck", "Timeout"));
        count(
                "--health-retries",
                "unhealthy after so many failures in a row",
                container("Healthcheck", "Retries"));
        duration(
                "--health-start-period",
                "failures do not count for so long after the start",
                container("Healthcheck", "StartPeriod"));
        duration(
                "--health-start-interval",
                "time between two checks meanwhile",
                container("Healthcheck", "StartInterval"));
    }

    private void rolling(
            String prefix, String member, FailureAction[] actions, String actionsHelp) {
        count(prefix + "-parallelism", "tasks at once, 0 = all (1)", member, "Parallelism");
        duration(prefix + "-delay", "pause between them (0s)", member, "Delay");
        add(
                prefix + "-order",
                "WORD",
                word(Order.values()),
                "stop-first or start-first (stop-first)",
                member,
                "Order");
        add(
                prefix + "-failure-action",
                "WORD",
                word(actions),
                actionsHelp,
                member,
                "FailureAction");
        duration(
                prefix + "-monitor",
                "how long a task is watched after it started (5s)",
                member,
                "Monitor");
        add(
                prefix + "-max-failure-ratio",
                "SHARE",
                Numbers::share,
                "the share of tasks that may fail, 0 to 1 (0)",
                member,
                "MaxFailureRatio");
    }

    static String[] task(String... path) {
        return Stream.concat(Stream.of("TaskTemplate"), Stream.of(path)).toArray(String[]::new);
    }

    static String[] container(String... path) {
        return task(
                Stream.concat(Stream.of("ContainerSpec"), Stream.of(path)).toArray(String[]::new));
    }

    private static <E extends Enum<E>> Function<String, Object> word(E[] choices) {
        return text -> Globals.word(Globals.choice(choices, text));
    }

    private void add(
            String names,
            String label,
            Function<String, Object> read,
            String help,
            String... path) {
        flags.add(new Flag(Opt.of(names, label, read).help(help), path));
    }

    private void text(String names, String label, String help, String... path) {
        add(names, label, text -> text, help, path);
    }

    private void count(String names, String help, String... path) {
        add(names, "N", Numbers::count, help, path);
    }

    private void duration(String names, String help, String... path) {
        add(names, "DURATION", text -> Durations.parse(text).toNanos(), help, path);
    }

    private void flag(String names, String help, String... path) {
        flags.add(new Flag(Opt.flag(names).help(help), path));
    }

    Spec addTo(Spec spec) {
        spec.options(replicas);
        flags.forEach(flag -> spec.options(flag.option()));
        return spec.options(noHealthcheck);
    }

    /// The number of tasks that was asked for; empty if none was.
    Optional<Long> replicas(Call call) {
        return call.find(replicas);
    }

    /// Puts what was given into a spec; the number of tasks is the caller's.
    void apply(Call call, JsonObject spec) {
        for (Flag flag : flags) {
            call.find(flag.option())
                    .filter(value -> !value.equals(false) || call.given(flag.option()))
                    .ifPresent(value -> {
                        String[] parent = Arrays.copyOf(flag.path(), flag.path().length - 1);
                        defaults(parent[parent.length - 1])
                                .forEach((name, usual) -> {
                                    if (!spec.object(parent).has(name)) {
                                        spec.put(spec.object(parent).put(usual, name), parent);
                                    }
                                });
                        spec.put(value, flag.path());
                    });
        }
        if (call.has(noHealthcheck)) {
            if (flags.stream()
                    .anyMatch(flag ->
                            flag.option().longName().startsWith("--health-")
                                    && call.given(flag.option()))) {
                throw new BeltException.InvalidInput(
                        RequestProblem.BAD_VALUE,
                        "--no-healthcheck contradicts the --health-… options");
            }
            spec.put(Map.of("Test", List.of("NONE")), container("Healthcheck"));
        }
    }

    /// What the docker CLI sends beside one given member of these objects.
    private static Map<String, Object> defaults(String member) {
        return new TreeMap<>(
                switch (member) {
                    case "RestartPolicy" ->
                            Map.<String, Object>of(
                                    "Condition", "any", "Delay", FIVE_SECONDS, "MaxAttempts", 0L);
                    case "UpdateConfig", "RollbackConfig" ->
                            Map.<String, Object>of(
                                    "Parallelism",
                                    1L,
                                    "FailureAction",
                                    "pause",
                                    "Monitor",
                                    FIVE_SECONDS,
                                    "MaxFailureRatio",
                                    0L,
                                    "Order",
                                    "stop-first");
                    default -> Map.<String, Object>of();
                });
    }

    static Opt<Boolean> registryAuth() {
        return Opt.flag("--with-registry-auth")
                .help("let nodes pull the image with what docker login keeps here");
    }

    /// What nodes pull a spec's image with; empty unless {@link #registryAuth} was given.
    static Secret login(Call call, Opt<Boolean> registryAuth, JsonObject spec)
            throws InterruptedException {
        return call.has(registryAuth)
                ? RegistryLogins.of(call.io().environment(), spec.text(container("Image")))
                : Secret.of("");
    }
}

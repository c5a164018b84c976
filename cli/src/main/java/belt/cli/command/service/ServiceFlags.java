package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.client.JsonObject;
import belt.client.ServiceField;
import belt.core.BeltException;
import belt.core.Durations;
import belt.core.Secret;
import belt.operations.applications.compose.CommandWords;
import belt.operations.applications.stack.RegistryLogins;
import belt.operations.workspace.invocation.RequestProblem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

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
                ServiceField.RESTART.path("Condition"));
        duration("--restart-delay", "pause before it (5s)", ServiceField.RESTART.path("Delay"));
        count(
                "--restart-max-attempts",
                "give up after this many",
                ServiceField.RESTART.path("MaxAttempts"));
        duration("--restart-window", "counted within this", ServiceField.RESTART.path("Window"));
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
                ServiceField.MAX_REPLICAS.path());
        add(
                "--endpoint-mode",
                "WORD",
                word(EndpointMode.values()),
                "vip, or dnsrr: its name has the tasks' addresses (vip)",
                "EndpointSpec",
                "Mode");
        text(
                "--log-driver",
                "NAME",
                "the engine's driver for its logs",
                ServiceField.LOG_DRIVER.path("Name"));
    }

    private void process() {
        add(
                "--entrypoint",
                "COMMAND",
                CommandWords::split,
                "in place of the image's entry point",
                ServiceField.ENTRYPOINT.path());
        text("--hostname", "NAME", "a task's host name", ServiceField.HOSTNAME.path());
        text("-u, --user", "USER", "whom it runs as", ServiceField.USER.path());
        text("-w, --workdir", "FOLDER", "where it runs", ServiceField.WORKING_DIR.path());
        flag("--init", "an init process reaps its children", ServiceField.INIT.path());
        flag("--read-only", "the image's files cannot be written", ServiceField.READ_ONLY.path());
        flag("-t, --tty", "give it a terminal", ServiceField.TTY.path());
        text(
                "--stop-signal",
                "SIGNAL",
                "what asks it to stop (SIGTERM)",
                ServiceField.STOP_SIGNAL.path());
        duration(
                "--stop-grace-period",
                "how long a task may take to stop (10s)",
                ServiceField.STOP_GRACE_PERIOD.path());
        add(
                "--oom-score-adj",
                "N",
                Long::valueOf,
                "-1000 to 1000: higher is killed first without memory",
                ServiceField.OOM_SCORE_ADJ.path());
    }

    private void resources() {
        add(
                "--limit-cpu",
                "CPUS",
                Numbers::cpus,
                "processors a task may use, 0.5",
                ServiceField.CPUS.path());
        add(
                "--limit-memory",
                "SIZE",
                Numbers::bytes,
                "memory a task may use, 64mb",
                ServiceField.MEMORY.path());
        count("--limit-pids", "processes a task may have", ServiceField.PIDS.path());
        add(
                "--reserve-cpu",
                "CPUS",
                Numbers::cpus,
                "processors a node must have free",
                ServiceField.RESERVATIONS.path("NanoCPUs"));
        add(
                "--reserve-memory",
                "SIZE",
                Numbers::bytes,
                "memory a node must have free",
                ServiceField.RESERVATIONS.path("MemoryBytes"));
    }

    private void health() {
        add(
                "--health-cmd",
                "COMMAND",
                text -> List.of("CMD-SHELL", text),
                "says whether a task is healthy",
                ServiceField.HEALTHCHECK.path("Test"));
        duration(
                "--health-interval",
                "time between two checks",
                ServiceField.HEALTHCHECK.path("Interval"));
        duration(
                "--health-timeout",
                "how long a check may take",
                ServiceField.HEALTHCHECK.path("Timeout"));
        count(
                "--health-retries",
                "unhealthy after so many failures in a row",
                ServiceField.HEALTHCHECK.path("Retries"));
        duration(
                "--health-start-period",
                "failures do not count for so long after the start",
                ServiceField.HEALTHCHECK.path("StartPeriod"));
        duration(
                "--health-start-interval",
                "time between two checks meanwhile",
                ServiceField.HEALTHCHECK.path("StartInterval"));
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
            spec.put(Map.of("Test", List.of("NONE")), ServiceField.HEALTHCHECK.path());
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
                ? RegistryLogins.of(call.io().environment(), spec.text(ServiceField.IMAGE.path()))
                : Secret.of("");
    }
}

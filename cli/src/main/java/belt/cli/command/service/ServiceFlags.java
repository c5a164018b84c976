package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.core.BeltException;
import belt.core.Durations;
import belt.core.Secret;
import belt.model.ContainerSpecBuilder;
import belt.model.DeviceRequest;
import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.FailureAction;
import belt.model.Healthcheck;
import belt.model.LogDriver;
import belt.model.Resources;
import belt.model.RestartCondition;
import belt.model.RestartPolicy;
import belt.model.ServiceSpec;
import belt.model.TaskSpec;
import belt.model.UpdateConfig;
import belt.model.UpdateOrder;
import belt.operations.applications.compose.CommandWords;
import belt.operations.applications.stack.image.RegistryLogins;
import belt.operations.workspace.invocation.RequestProblem;
import belt.spec.ServiceDefaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/// The options of `service create` and `service update` that set one value of a spec: a line for each.
final class ServiceFlags {
    /// An option, and how its value changes a spec.
    private record Flag<T>(Opt<T> option, BiFunction<ServiceSpec, T, ServiceSpec> setter) {
        ServiceSpec apply(Call call, ServiceSpec spec) {
            return call.find(option)
                    .filter(value -> !value.equals(false) || call.given(option))
                    .map(value -> setter.apply(spec, value))
                    .orElse(spec);
        }
    }

    /// A part of a spec that several options change.
    @FunctionalInterface
    private interface Part<P> {
        ServiceSpec change(ServiceSpec spec, UnaryOperator<P> change);
    }

    private final Opt<Long> replicas =
            Opt.of("--replicas", "N", Numbers::count).help("number of replicas");
    private final Opt<Boolean> noHealthcheck =
            Opt.flag("--no-healthcheck").help("disable the image's health check");
    private final List<Flag<?>> flags = new ArrayList<>();

    ServiceFlags() {
        process();
        resources();
        health();
        restart();
        rolling(
                "--update",
                (spec, change) ->
                        spec.withUpdate(change.apply(ServiceDefaults.update(spec.update()))),
                new FailureAction[] {
                    FailureAction.PAUSE, FailureAction.CONTINUE, FailureAction.ROLLBACK
                },
                "action if the update fails: pause, continue or rollback (default pause)");
        rolling(
                "--rollback",
                (spec, change) ->
                        spec.withRollback(change.apply(ServiceDefaults.update(spec.rollback()))),
                new FailureAction[] {FailureAction.PAUSE, FailureAction.CONTINUE},
                "action if the rollback fails: pause or continue (default pause)");
        Part<TaskSpec> template = ServiceSpec::changeTask;
        add(
                count("--replicas-max-per-node", "maximum number of replicas per node"),
                template,
                (task, count) -> task.withPlacement(task.placement().withMaxReplicas(count)));
        flags.add(
                new Flag<>(
                        choice(
                                "--endpoint-mode",
                                EndpointMode.values(),
                                "service discovery mode: vip (virtual IP, the default) or dnsrr (DNS round robin)"),
                        (spec, mode) -> spec.withEndpoint(new EndpointSpec(mode, spec.ports()))));
        add(
                Opt.text("--log-driver", "NAME").help("logging driver"),
                template,
                (task, name) ->
                        task.withLogDriver(
                                new LogDriver(name, task.logDriverOrDefault().options())));
    }

    private void process() {
        Part<ContainerSpecBuilder> container = ServiceSpec::changeContainer;
        add(
                Opt.of("--entrypoint", "COMMAND", CommandWords::split)
                        .help("override the image's entrypoint"),
                container,
                ContainerSpecBuilder::command);
        add(
                Opt.text("--hostname", "NAME").help("container hostname"),
                container,
                ContainerSpecBuilder::hostname);
        add(
                Opt.text("-u, --user", "USER").help("user to run the command as"),
                container,
                ContainerSpecBuilder::user);
        add(
                Opt.text("-w, --workdir", "FOLDER").help("working directory for the command"),
                container,
                ContainerSpecBuilder::dir);
        add(
                Opt.flag("--init").help("run an init process that reaps child processes"),
                container,
                ContainerSpecBuilder::init);
        add(
                Opt.flag("--read-only").help("make the container's root file system read-only"),
                container,
                ContainerSpecBuilder::readOnly);
        add(
                Opt.flag("-t, --tty").help("allocate a terminal"),
                container,
                ContainerSpecBuilder::tty);
        add(
                Opt.text("--stop-signal", "SIGNAL")
                        .help("signal that stops the container (default SIGTERM)"),
                container,
                ContainerSpecBuilder::stopSignal);
        add(
                duration(
                        "--stop-grace-period",
                        "time to wait for a task to stop before killing it (default 10s)"),
                container,
                ContainerSpecBuilder::stopGracePeriod);
        add(
                Opt.<Long>of("--oom-score-adj", "N", Long::valueOf)
                        .help(
                                "out-of-memory score adjustment, -1000 to 1000; tasks with higher scores are killed first"),
                container,
                ContainerSpecBuilder::oomScoreAdj);
        add(
                Opt.text("--domainname", "NAME").help("container domain name"),
                container,
                ContainerSpecBuilder::domainname);
        add(
                Opt.flag("--privileged")
                        .help("grant all capabilities and access to all devices (admin only)"),
                container,
                ContainerSpecBuilder::privileged);
        add(
                Opt.text("--pid", "MODE")
                        .help("set to host to share the node's PID namespace (admin only)"),
                container,
                ContainerSpecBuilder::pidMode);
        add(
                Opt.text("--ipc", "MODE")
                        .help("IPC mode: private, shareable, none or host (admin only)"),
                container,
                ContainerSpecBuilder::ipcMode);
        add(
                Opt.text("--oci-runtime", "NAME")
                        .help("container runtime, such as nvidia (admin only)"),
                container,
                ContainerSpecBuilder::ociRuntime);
        add(
                Opt.<Long>of(
                                "--gpus",
                                "N",
                                text ->
                                        text.equals("all")
                                                ? DeviceRequest.ALL
                                                : Numbers.count(text))
                        .help("number of GPUs, or all (admin only)"),
                container,
                (builder, count) ->
                        builder.deviceRequests(
                                count == 0 ? List.of() : List.of(DeviceRequest.gpus(count))));
    }

    private void resources() {
        Part<Resources> limits =
                (spec, change) ->
                        spec.changeTask(task -> task.withLimits(change.apply(task.limits())));
        Part<Resources> reservations =
                (spec, change) ->
                        spec.changeTask(
                                task -> task.withReservations(change.apply(task.reservations())));
        add(
                Opt.of("--limit-cpu", "CPUS", Numbers::cpus)
                        .help("CPU limit per task, such as 0.5"),
                limits,
                Resources::withNanoCpus);
        add(
                Opt.of("--limit-memory", "SIZE", Numbers::bytes)
                        .help("memory limit per task, such as 64mb"),
                limits,
                Resources::withMemoryBytes);
        add(
                count("--limit-pids", "maximum number of processes per task"),
                limits,
                Resources::withPids);
        add(
                Opt.of("--reserve-cpu", "CPUS", Numbers::cpus)
                        .help("CPUs to reserve for each task"),
                reservations,
                Resources::withNanoCpus);
        add(
                Opt.of("--reserve-memory", "SIZE", Numbers::bytes)
                        .help("memory to reserve for each task"),
                reservations,
                Resources::withMemoryBytes);
    }

    private void health() {
        Part<Healthcheck> check =
                (spec, change) -> {
                    Healthcheck current =
                            Objects.requireNonNullElse(
                                    spec.container().healthcheck(), Healthcheck.INHERITED);
                    return spec.changeContainer(
                            container -> container.healthcheck(change.apply(current)));
                };
        add(
                Opt.of("--health-cmd", "COMMAND", text -> List.of("CMD-SHELL", text))
                        .help("health check command"),
                check,
                Healthcheck::withTest);
        add(
                duration("--health-interval", "interval between health checks"),
                check,
                Healthcheck::withInterval);
        add(
                duration("--health-timeout", "timeout for each health check"),
                check,
                Healthcheck::withTimeout);
        add(
                count("--health-retries", "consecutive failures before a task is marked unhealthy"),
                check,
                Healthcheck::withRetries);
        add(
                duration(
                        "--health-start-period",
                        "startup period during which failed health checks are ignored"),
                check,
                Healthcheck::withStartPeriod);
        add(
                duration(
                        "--health-start-interval",
                        "interval between health checks during the startup period"),
                check,
                Healthcheck::withStartInterval);
    }

    /// As in the docker CLI, one option spells out the defaults of the others.
    private void restart() {
        Part<RestartPolicy> policy =
                (spec, change) ->
                        spec.changeTask(task ->
                                task.withRestart(
                                        change.apply(ServiceDefaults.restart(task.restart()))));
        RestartCondition[] conditions = {
            RestartCondition.NONE, RestartCondition.ON_FAILURE, RestartCondition.ANY
        };
        add(
                choice(
                        "--restart-condition",
                        conditions,
                        "when to restart a task: none, on-failure or any (default any)"),
                policy,
                RestartPolicy::withCondition);
        add(
                duration("--restart-delay", "delay before restarting a task (default 5s)"),
                policy,
                RestartPolicy::withDelay);
        add(
                count("--restart-max-attempts", "maximum number of restart attempts"),
                policy,
                RestartPolicy::withMaxAttempts);
        add(
                duration("--restart-window", "time window for counting restart attempts"),
                policy,
                RestartPolicy::withWindow);
    }

    private void rolling(
            String prefix, Part<UpdateConfig> config, FailureAction[] actions, String actionsHelp) {
        UpdateOrder[] orders = {UpdateOrder.START_FIRST, UpdateOrder.STOP_FIRST};
        add(
                count(
                        prefix + "-parallelism",
                        "number of tasks to replace at a time, or 0 for all (default 1)"),
                config,
                UpdateConfig::withParallelism);
        add(
                duration(prefix + "-delay", "delay between batches of tasks (default 0s)"),
                config,
                UpdateConfig::withDelay);
        add(
                choice(
                        prefix + "-order",
                        orders,
                        "replacement order: stop-first or start-first (default stop-first)"),
                config,
                UpdateConfig::withOrder);
        add(
                choice(prefix + "-failure-action", actions, actionsHelp),
                config,
                UpdateConfig::withFailureAction);
        add(
                duration(
                        prefix + "-monitor",
                        "how long to monitor each new task for failure (default 5s)"),
                config,
                UpdateConfig::withMonitor);
        add(
                Opt.of(prefix + "-max-failure-ratio", "SHARE", Numbers::share)
                        .help("fraction of tasks that are allowed to fail, 0 to 1 (default 0)"),
                config,
                UpdateConfig::withMaxFailureRatio);
    }

    private <P, T> void add(Opt<T> option, Part<P> part, BiFunction<P, T, P> setter) {
        flags.add(
                new Flag<>(
                        option,
                        (spec, value) -> part.change(spec, each -> setter.apply(each, value))));
    }

    private static <E extends Enum<E>> Opt<E> choice(String names, E[] choices, String help) {
        return Opt.of(names, "WORD", text -> Globals.choice(choices, text)).help(help);
    }

    private static Opt<Long> count(String names, String help) {
        return Opt.of(names, "N", Numbers::count).help(help);
    }

    private static Opt<Duration> duration(String names, String help) {
        return Opt.of(names, "DURATION", Durations::parse).help(help);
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
    ServiceSpec apply(Call call, ServiceSpec original) {
        ServiceSpec spec = original;
        for (Flag<?> flag : flags) {
            spec = flag.apply(call, spec);
        }
        if (call.has(noHealthcheck)) {
            if (flags.stream()
                    .anyMatch(flag ->
                            flag.option().longName().startsWith("--health-")
                                    && call.given(flag.option()))) {
                throw new BeltException.InvalidInput(
                        RequestProblem.BAD_VALUE,
                        "--no-healthcheck conflicts with the --health-… options");
            }
            return spec.changeContainer(container ->
                    container.healthcheck(Healthcheck.INHERITED.withTest(List.of("NONE"))));
        }
        return spec;
    }

    static Opt<Boolean> registryAuth() {
        return Opt.flag("--with-registry-auth").help("send your registry credentials to the nodes");
    }

    /// What nodes pull a spec's image with; empty unless {@link #registryAuth} was given.
    static Secret login(Call call, Opt<Boolean> registryAuth, ServiceSpec spec)
            throws InterruptedException {
        return call.has(registryAuth)
                ? RegistryLogins.of(call.io().environment(), spec.image())
                : Secret.of("");
    }
}

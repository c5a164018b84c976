package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.service.LogPrinter;
import belt.cli.problem.CliProblem;
import belt.client.ClusterClient;
import belt.client.LogClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.ContainerStatus;
import belt.model.TaskState;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.project.ProjectLifecycle;
import belt.operations.applications.stack.StackSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// What `compose up` does without `--detach`: it prints the logs until the containers have exited.
final class Foreground {
    private final Opt<Boolean> abortOnExit =
            Opt.flag("--abort-on-container-exit")
                    .help("stop the services when a container exits, and use its exit code");
    private final Opt<Boolean> abortOnFailure =
            Opt.flag("--abort-on-container-failure")
                    .help("stop the services when a container fails, and use its exit code");
    private final Opt<String> exitCodeFrom =
            Opt.text("--exit-code-from", "SERVICE")
                    .help(
                            "stop the services when a container exits, and use this service's exit code");
    private final Opt<Duration> stopTimeout =
            ComposeStop.timeoutOption("-t, --stop-timeout").hide();
    private final Opt<Boolean> noPrefix =
            Opt.flag("--no-log-prefix").help("omit the container names from the logs");
    private final Opt<Boolean> timestamps =
            Opt.flag("--timestamps").help("show timestamps in the logs");
    private final Opt<Boolean> appearance = Opt.flag("--menu, --no-color").hide();

    Spec addTo(Spec spec) {
        return spec.options(
                abortOnExit,
                abortOnFailure,
                exitCodeFrom,
                stopTimeout,
                noPrefix,
                timestamps,
                appearance);
    }

    /// @param services the names of the services that the command starts
    void check(Call call, boolean detached, StackSpec project, Set<String> services) {
        if (detached && aborts(call)) {
            throw new BeltException.InvalidInput(
                    CliProblem.BAD_ARGUMENTS,
                    "--exit-code-from and the --abort-on options cannot be combined with --detach, --wait or --output");
        }
        call.find(exitCodeFrom)
                .filter(key -> !services.contains(project.serviceName(key)))
                .ifPresent(key -> {
                    throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS,
                            "--exit-code-from: this command does not start a service named '"
                                    + key
                                    + "'");
                });
    }

    private boolean aborts(Call call) {
        return call.has(abortOnExit)
                || call.has(abortOnFailure)
                || call.find(exitCodeFrom).isPresent();
    }

    /// @param services the names of the services whose logs are printed
    /// @return the exit code
    int run(Call call, ProjectOptions project, Set<String> services, Instant since)
            throws InterruptedException {
        call.out()
                .say(
                        "following the logs; Ctrl-C leaves the services running, and belt compose down stops them");
        DeployedProject deployed = project.deployed(call);
        ClusterClient manager = call.apis().manager().client();
        Supplier<List<ServiceSummary>> followed =
                () ->
                        deployed.services(manager, List.of()).stream()
                                .filter(each -> services.contains(each.name()))
                                .toList();
        Deadline.Condition finished =
                () ->
                        findAbortCode(call, deployed, manager, followed).isPresent()
                                || deployed.haveEnded(services);
        new LogPrinter(
                        call,
                        manager,
                        new LogClient.Query(-1, !finished.holds(), since, call.has(timestamps)),
                        !call.has(noPrefix),
                        call.io().err())
                .printServices(followed, finished);
        if (!aborts(call)) {
            return Exit.DONE;
        }
        int code = findAbortCode(call, deployed, manager, followed).orElse(Exit.DONE);
        var selected = ServiceSelection.of(call, project, ServiceSelection.Related.NONE);
        deployed.lifecycle()
                .stop(
                        ProjectLifecycle.stoppable(manager, selected.services()),
                        selected.graph(),
                        call.find(stopTimeout).orElse(null),
                        service -> call.out().say("stopped " + deployed.key(service)));
        return call.find(exitCodeFrom)
                .map(key ->
                        exitCodes(manager, deployed.services(manager, List.of(key)).getFirst())
                                .max()
                                .orElse(Exit.FAILED))
                .orElse(code);
    }

    /// The exit code of a container that ends the command. A dependency that has completed successfully does not.
    private OptionalInt findAbortCode(
            Call call,
            DeployedProject deployed,
            ClusterClient manager,
            Supplier<List<ServiceSummary>> services) {
        if (!aborts(call)) {
            return OptionalInt.empty();
        }
        String chosen = call.find(exitCodeFrom).orElse("");
        return services.get().stream()
                .filter(service -> service.schedule().isEmpty())
                .flatMapToInt(service ->
                        exitCodes(manager, service)
                                .filter(code ->
                                        code != 0
                                                || !(call.has(abortOnFailure)
                                                        || (service.isJob()
                                                                && !deployed.key(service)
                                                                        .equals(chosen)))))
                .max();
    }

    /// Only a container that has completed by itself counts as successful.
    private static IntStream exitCodes(ClusterClient manager, ServiceSummary service) {
        return DeployedProject.tasks(manager, service)
                .filter(task -> task.state().terminal())
                .mapToInt(task -> {
                    ContainerStatus container = task.status().container();
                    return task.state() == TaskState.COMPLETE
                            ? Exit.DONE
                            : Math.max(Exit.FAILED, container == null ? 0 : container.exitCode());
                });
    }
}

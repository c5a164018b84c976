package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.service.MaintenanceNotice;
import belt.cli.output.Result;
import belt.cli.problem.CliProblem;
import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.core.Durations;
import belt.core.FileFailure;
import belt.core.LimitedInput;
import belt.model.route.Protection;
import belt.model.route.RoutePrefix;
import belt.model.state.Maintenance;
import belt.model.state.Maintenance.Response;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.service.ProjectMaintenance;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.applications.stack.StackNames;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Begins or ends the maintenance of a stack or Compose project.
public final class MaintenanceRun {
    private final Opt<String> page =
            Opt.text("--page", "FILE").help("HTML page to serve, in UTF-8 and up to 64 KiB");
    private final Opt<Duration> retryAfter =
            Opt.of("--retry-after", "DURATION", Durations::parse)
                    .help("value of the Retry-After header (default 5m)");
    private final Opt<List<String>> allow =
            Opt.commaList("--allow", "RANGE")
                    .help("client addresses that still reach the application, or none");

    /// What the command line asks for.
    ///
    /// @param routes empty for the whole project
    /// @param response applies the options that were given
    public record Request(boolean on, List<RoutePrefix> routes, UnaryOperator<Response> response) {
        Maintenance applyTo(Maintenance stored) {
            try {
                Maintenance switched = stored.switched(on, routes);
                return switched.withResponse(response.apply(switched.response()));
            } catch (IllegalArgumentException e) {
                throw invalid(String.valueOf(e.getMessage()));
            }
        }
    }

    public Spec addTo(Spec spec) {
        return spec.options(page, retryAfter, allow)
                .note(
                        "The proxy responds with status 503 and the page until you turn maintenance off; deployments do not end it."
                                + " A ROUTE is HOST[/PATH], and includes the project's routes below it. See belt help https.");
    }

    /// Needs no cluster.
    ///
    /// @param firstRoute the index of the first argument that is a route
    public Request parse(Call call, int firstRoute) {
        String word = call.argument(0);
        if (!List.of("on", "off").contains(word)) {
            throw invalid("the first argument must be on or off, not '" + word + "'");
        }
        if (word.equals("off") && Stream.of(page, retryAfter, allow).anyMatch(call::given)) {
            throw invalid("--page, --retry-after and --allow apply only to maintenance on");
        }
        Optional<String> html = given(call, page).map(file -> readPage(call.io().path(file)));
        Optional<Duration> delay = given(call, retryAfter);
        Optional<List<String>> ranges = given(call, allow).map(MaintenanceRun::ranges);
        var request =
                new Request(
                        word.equals("on"),
                        call.arguments().stream()
                                .skip(firstRoute)
                                .map(MaintenanceRun::route)
                                .toList(),
                        earlier ->
                                new Response(
                                        html.orElse(earlier.page()),
                                        delay.orElse(earlier.retryAfter()),
                                        ranges.orElse(earlier.allow())));
        var _ = request.applyTo(Maintenance.OFF);
        return request;
    }

    private static <T> Optional<T> given(Call call, Opt<T> option) {
        return call.find(option).filter(_ -> call.given(option));
    }

    private static RoutePrefix route(String text) {
        try {
            return RoutePrefix.parse(text);
        } catch (IllegalArgumentException e) {
            throw invalid("invalid route '" + text + "': " + e.getMessage());
        }
    }

    private static List<String> ranges(List<String> texts) {
        if (texts.equals(List.of("none"))) {
            return List.of();
        }
        String text = String.join(",", texts);
        try {
            return Protection.ranges(text);
        } catch (IllegalArgumentException e) {
            throw invalid("invalid --allow '" + text + "': " + e.getMessage());
        }
    }

    private static String readPage(Path file) {
        try {
            byte[] bytes = LimitedInput.read(file, Response.MAX_PAGE_BYTES);
            if (bytes.length == 0) {
                throw invalid("the page " + file + " is empty");
            }
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException _) {
            throw invalid("the page " + file + " is not valid UTF-8");
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    FileProblem.UNREADABLE,
                    "file " + file + " cannot be read: " + FileFailure.reason(e),
                    e);
        }
    }

    private static BeltException invalid(String message) {
        return new BeltException.InvalidInput(CliProblem.BAD_ARGUMENTS, message);
    }

    public int run(Call call, String project, Request request) throws InterruptedException {
        ClusterClient manager = call.apis().recentManager();
        Maintenance before = ProjectMaintenance.of(manager, project).state();
        requireRoutes(manager, project, before, request);
        return Execution.of(call, planned(project, before, request.applyTo(before)))
                .namingCluster()
                .showing(call.out()::announce)
                .run(() -> {
                    ProjectMaintenance result =
                            new ApplicationsWiring(call.invocation())
                                    .maintenanceSwitch()
                                    .apply(project, request::applyTo);
                    call.out()
                            .result(
                                    Result.of(
                                            "maintenance",
                                            project,
                                            result.state().isOn() ? "on" : "off"),
                                    MaintenanceNotice.find(call, result)
                                            .orElse(project + " is not in maintenance"));
                });
    }

    /// Maintenance can also be ended for a route or a project that has been removed.
    private static void requireRoutes(
            ClusterClient manager, String project, Maintenance before, Request request) {
        List<RoutePrefix> own =
                manager.services().list().stream()
                        .filter(service -> service.spec().project().equals(project))
                        .flatMap(service -> service.spec().routes().stream())
                        .map(RoutePrefix::of)
                        .toList();
        if (own.isEmpty() && (request.on() || !before.isOn())) {
            var _ = StackNames.services(manager, project);
            if (request.on()) {
                throw new BeltException.NotFound(
                                ServiceProblem.NO_ROUTE, project + " has no routes")
                        .withRemedy("belt help https");
            }
        }
        List<RoutePrefix> known =
                Stream.concat(
                                own.stream(),
                                before.rules().stream()
                                        .filter(rule -> rule.on() != request.on())
                                        .map(Maintenance.Rule::prefix))
                        .toList();
        for (RoutePrefix named : request.routes()) {
            if (known.stream().noneMatch(named::contains)) {
                throw new BeltException.NotFound(
                                ServiceProblem.NO_ROUTE,
                                project + " has no route at or below " + named)
                        .withDetail(
                                own.isEmpty()
                                        ? "it has no routes"
                                        : "its routes: "
                                                + Risks.named(
                                                        own.stream()
                                                                .map(RoutePrefix::toString)
                                                                .sorted()
                                                                .toList()));
            }
        }
    }

    private static PlannedChange planned(String project, Maintenance before, Maintenance after) {
        if (after.equals(before)) {
            return PlannedChange.keep("maintenance", project, after.isOn() ? "is on" : "is off");
        }
        if (!after.isOn()) {
            return PlannedChange.remove("maintenance", project, "");
        }
        Response response = after.response();
        return PlannedChange.of(
                        before.isOn() ? PlannedChange.Action.UPDATE : PlannedChange.Action.CREATE,
                        "maintenance",
                        project,
                        Phrase.list(
                                new ProjectMaintenance(project, after).scope(),
                                Phrase.of("maintenance.page", "own page")
                                        .when(!response.page().isEmpty()),
                                Phrase.of(
                                        "maintenance.retry",
                                        "retry after {0}",
                                        Durations.text(response.retryAfter())),
                                Phrase.of("maintenance.allow", "allowing {0}", response.allow())
                                        .when(!response.allow().isEmpty())))
                .binding(after.digest());
    }
}

package belt.cli.command.resource;

import belt.cli.command.Call;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.compose.ProjectOptions;
import belt.cli.command.service.Ago;
import belt.cli.command.stack.DeployRun;
import belt.cli.output.Result;
import belt.cli.output.View;
import belt.client.ServiceSummary;
import belt.model.TypedResource;
import belt.model.deploy.Expectation;
import belt.model.state.StoredSecret;
import belt.operations.Progress;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.deploy.Deployment;
import belt.operations.applications.deploy.PlanningReads;
import belt.operations.applications.deploy.Submission;
import belt.operations.applications.object.ProjectSecrets;
import belt.operations.applications.stack.EnvironmentLabel;
import belt.operations.applications.stack.plan.StackPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// What `belt secret ls` and `belt secret rm` do for a project's stored secrets. Without one of these options they work like Docker's.
final class StoredSecrets {
    private final ProjectOptions project = new ProjectOptions();
    private final Opt<Boolean> stored =
            Opt.flag("--stored")
                    .help("use the stored secrets of the current project; implied by -p");

    Spec addTo(Spec spec) {
        return project.addNameTo(spec.options(stored));
    }

    boolean areSelected(Call call) {
        return (call.given(stored) && call.has(stored)) || project.isNamed(call);
    }

    /// For a change. A checkout that predates the environments must not select one of their projects by accident.
    static ProjectSecrets read(Call call, ProjectOptions options, String project)
            throws InterruptedException {
        call.apis().readAhead(PlanningReads.of(project));
        ProjectSecrets secrets = ProjectSecrets.read(call.apis().manager().client(), project);
        if (!options.isNamed(call)) {
            EnvironmentLabel.requireSelected(
                    secrets.live(), project, call.io().environment().environmentName());
        }
        return secrets;
    }

    /// @param format the Docker-style one
    int list(Call call, Optional<String> format) throws InterruptedException {
        ProjectSecrets secrets =
                ProjectSecrets.read(call.apis().manager().client(), project.name(call));
        Function<TypedResource<StoredSecret>, List<String>> users =
                each ->
                        secrets.users(List.of(each.value().name())).stream()
                                .map(ServiceSummary::name)
                                .toList();
        Instant now = call.io().clock().instant();
        View<TypedResource<StoredSecret>> view =
                View.<TypedResource<StoredSecret>>of("stored-secret", each -> each.value().name())
                        .column("NAME", each -> each.value().name())
                        .column("VERSION", each -> Long.toString(each.value().version()))
                        .column(
                                "SET",
                                each ->
                                        Ago.text(Duration.between(each.meta().updatedAt(), now))
                                                + " ago")
                        .column("BY", each -> each.value().author())
                        .column("USED BY", each -> String.join(", ", users.apply(each)))
                        .field("Name", each -> each.value().name())
                        .data(each -> {
                            var data = new LinkedHashMap<String, Object>();
                            data.put("name", each.value().name());
                            data.put("project", each.value().project());
                            data.put("version", each.value().version());
                            data.put("updatedAt", each.meta().updatedAt().toString());
                            data.put("author", each.value().author());
                            data.put("services", users.apply(each));
                            return data;
                        });
        List<TypedResource<StoredSecret>> all = List.copyOf(secrets.stored().values());
        format.ifPresentOrElse(
                text -> call.out().docker(view, all, text), () -> call.out().list(view, all));
        return Exit.DONE;
    }

    int remove(Call call) throws InterruptedException {
        project.requireUnambiguousCluster(call);
        return DeployRun.replanning(
                call,
                () ->
                        deploy(
                                call,
                                read(call, project, project.name(call))
                                        .planRemoval(call.arguments()),
                                List.of(),
                                () ->
                                        call.arguments().stream()
                                                .distinct()
                                                .forEach(name ->
                                                        call.out()
                                                                .result(
                                                                        Result.of(
                                                                                "secret", name,
                                                                                "removed"),
                                                                        name))));
    }

    /// @param report runs when the deployment has succeeded
    static int deploy(Call call, StackPlan plan, List<Expectation> verification, Runnable report)
            throws InterruptedException {
        Deployment deployment = new ApplicationsWiring(call.invocation()).deployer().check(plan);
        return Execution.of(call, plan.planned())
                .namingCluster()
                .binding(plan.stack())
                .deploying(deployment)
                .run(() -> {
                    Submission submission =
                            deployment.submit(plan, List.of(), verification).orElseThrow();
                    try (Progress progress =
                                    verification.isEmpty()
                                            ? Progress.NONE
                                            : call.progress("service");
                            var scope =
                                    call.interrupts()
                                            .watching("belt op attach " + submission.operation())) {
                        scope.interruptible(true);
                        submission.awaitEnd(progress);
                    }
                    report.run();
                });
    }
}

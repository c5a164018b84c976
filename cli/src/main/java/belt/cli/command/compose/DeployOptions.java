package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.PlanHeading;
import belt.cli.command.Spec;
import belt.cli.command.stack.DeployRun;
import belt.cli.problem.CliProblem;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.Reading;
import belt.operations.applications.deploy.Application;
import belt.operations.applications.project.FormerStack;
import belt.operations.applications.project.ProjectPlan;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.PullPolicy;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.Images;
import belt.operations.applications.stack.image.PublishedImages;
import belt.operations.applications.stack.image.RunImages;
import belt.operations.applications.stack.planner.StackPlanner;
import belt.operations.workspace.invocation.Risks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// The options and the planning that `compose up` and `compose run` share.
final class DeployOptions {
    private enum Pull {
        ALWAYS,
        MISSING,
        NEVER,
        POLICY
    }

    final Opt<Boolean> noDeps = Opt.flag("--no-deps").help("do not start dependencies");
    private final Opt<Boolean> build =
            Opt.flag("--build")
                    .help("build every image whose sources have changed, even if it was pulled");
    final Opt<Boolean> noBuild =
            Opt.flag("--no-build").help("pull images instead of building them, or fail");
    private final Opt<Pull> pull =
            Opt.of("--pull", "WHEN", text -> Globals.choice(Pull.values(), text))
                    .orElse(Pull.POLICY)
                    .help(
                            "when to pull images: always, missing, never, or policy to follow pull_policy");
    private final Opt<Boolean> quietPull = Opt.flag("--quiet-build, --quiet-pull").hide();
    private final Opt<Boolean> removeOrphans =
            Opt.flag("--remove-orphans").help("remove services that the files do not define");
    private final Opt<Boolean> registryAuth =
            Opt.flag("--with-registry-auth")
                    .help("send your registry credentials even for public images");

    private final boolean oneOff;

    /// @param oneOff whether the command is `compose run`
    DeployOptions(boolean oneOff) {
        this.oneOff = oneOff;
    }

    record Planned(Application application, ProjectPlan project) {}

    Spec addTo(Spec spec) {
        return spec.options(
                noDeps, build, pull, quietPull, removeOrphans, registryAuth, DeployRun.NO_SNAPSHOT);
    }

    /// Ignores `BELT_NO_BUILD`, which tells the launcher not to build belt itself.
    boolean forbidsBuilds(Call call) {
        return call.given(noBuild) && call.has(noBuild);
    }

    /// @param targets the services on the command line
    /// @param recreate whether they, or all if there are none, get new containers even if nothing has changed
    /// @param overrides applies the command line to the files; may be called twice
    Planned plan(
            Call call,
            ProjectOptions project,
            List<String> targets,
            boolean recreate,
            Consumer<Compose> overrides)
            throws InterruptedException {
        Application application;
        ClusterClient manager;
        try (var connection = new EarlyConnection(call, project)) {
            application =
                    Reading.of(
                            stored ->
                                    read(
                                            call,
                                            project,
                                            project.readStrictly(call, targets, stored),
                                            overrides),
                            () -> Reading.storedNames(connection.await(), project.name(call)));
            application.compose().notices().forEach(call.out()::warnOnce);
            PlanHeading.show(call, application.compose(), application.spec().services().values());
            manager = connection.await();
        }
        Compose compose = application.compose();
        if (call.has(build)) {
            application = application.withSpec(PublishedImages.ignore(application.spec()));
        } else if (forbidsBuilds(call)) {
            application =
                    application.withSpec(PublishedImages.avoidBuilds(manager, application.spec()));
        }

        StackSpec spec = application.spec();
        LiveStack live = LiveStack.of(manager);
        if (oneOff && !call.has(build)) {
            application =
                    application.withSpec(
                            new RunImages(manager, live, call.out())
                                    .keepDeployed(
                                            spec,
                                            spec.serviceName(targets.getFirst()),
                                            selected(call, spec, targets)));
        }
        if (project.isNamedAfterDirectory(call)) {
            FormerStack.requireNone(spec, live);
        }
        var options =
                new StackPlanner.Options(
                        call.has(removeOrphans) ? Leftovers.PRUNE : Leftovers.KEEP,
                        Images.Resolve.CHANGED);
        Set<String> recreated =
                recreate
                        ? ProjectOptions.scoped(
                                spec, targets.isEmpty() ? compose.services() : targets)
                        : Set.of();
        ProjectPlan plan =
                application
                        .withPulls(pulls(call, spec, targets))
                        .plan(manager, live, options, recreated);
        if (!plan.orphans().isEmpty() && !call.has(removeOrphans)) {
            call.out()
                    .warn(
                            "not defined in the compose files: "
                                    + Risks.named(
                                            plan.orphans().stream()
                                                    .map(ServiceSummary::name)
                                                    .toList())
                                    + "; --remove-orphans removes them");
        }
        return new Planned(application, plan);
    }

    private Application read(
            Call call, ProjectOptions project, Compose compose, Consumer<Compose> overrides)
            throws InterruptedException {
        overrides.accept(compose);
        compose.certainNotices().forEach(call.out()::warnOnce);
        if (compose.services().isEmpty()) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS,
                            "no service is selected: all have profiles that are not enabled")
                    .withRemedy("belt compose up --profile NAME");
        }
        return Application.read(
                project.environment(call),
                call.out(),
                compose.name(),
                compose,
                call.has(registryAuth));
    }

    /// The policies of the selected services. The registries of the others must not fail the command.
    private Map<String, PullPolicy> pulls(Call call, StackSpec spec, List<String> targets) {
        Set<String> selected = selected(call, spec, targets);
        var pulls = new HashMap<String, PullPolicy>();
        for (String service : spec.services().keySet()) {
            pulls.put(
                    service,
                    !selected.contains(service)
                            ? PullPolicy.Fixed.NEVER
                            : switch (call.get(pull)) {
                                case ALWAYS -> PullPolicy.Fixed.ALWAYS;
                                case MISSING -> PullPolicy.Fixed.MISSING;
                                case NEVER -> PullPolicy.Fixed.NEVER;
                                case POLICY -> spec.source().pull(service);
                            });
        }
        return pulls;
    }

    private Set<String> selected(Call call, StackSpec spec, List<String> targets) {
        Set<String> named =
                targets.isEmpty() ? spec.services().keySet() : ProjectOptions.scoped(spec, targets);
        return call.has(noDeps) ? named : spec.withDependencies(named);
    }
}

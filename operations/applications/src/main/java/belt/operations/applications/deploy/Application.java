package belt.operations.applications.deploy;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.Dialect;
import belt.model.Revision;
import belt.model.state.StackReleases;
import belt.operations.applications.adoption.Adoption;
import belt.operations.applications.adoption.ExistingProject;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.ProjectConverter;
import belt.operations.applications.compose.ProjectFileSources;
import belt.operations.applications.compose.ProjectReader;
import belt.operations.applications.compose.ServiceGraph;
import belt.operations.applications.project.ProjectPlan;
import belt.operations.applications.relocation.PlannedNode;
import belt.operations.applications.stack.EnvironmentLabel;
import belt.operations.applications.stack.GitCheckout;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.ProjectContext;
import belt.operations.applications.stack.PullPolicy;
import belt.operations.applications.stack.StackChecks;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.ImageLogins;
import belt.operations.applications.stack.image.Images;
import belt.operations.applications.stack.image.RegistryLogins;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.planner.PreviewStack;
import belt.operations.applications.stack.planner.StackPlanner;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Reporter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The Compose files of a stack or project, converted and validated. Every command that deploys such files gets its steps here.
public final class Application {
    /// When the exited containers of a project start again.
    public enum Restarts {
        ALWAYS,
        /// Containers that have completed successfully are not a reason to deploy, so a repeated command has nothing to do.
        WITH_CHANGES,

        NEVER
    }

    private final Reporter out;
    private final Compose compose;
    private final StackSpec spec;
    private final ImageLogins logins;
    private final StackPlanner planner;
    private final Restarts restarts;

    /// The name of the selected environment; empty if there is none.
    private final String environment;

    private Application(
            Reporter out,
            Compose compose,
            StackSpec spec,
            ImageLogins logins,
            StackPlanner planner,
            Restarts restarts,
            String environment) {
        this.environment = environment;
        this.out = out;
        this.compose = compose;
        this.spec = spec;
        this.logins = logins;
        this.planner = planner;
        this.restarts = restarts;
    }

    /// Needs no cluster.
    ///
    /// @param registryAuth whether the operator has asked to send registry logins to the nodes
    /// @throws BeltException.InvalidInput if a manager would reject one of the objects
    public static Application read(
            Environment environment,
            Reporter out,
            String name,
            Compose compose,
            boolean registryAuth)
            throws InterruptedException {
        StackSpec spec = ProjectConverter.convert(name, compose, environment);
        StackChecks.validate(spec);
        spec.source().notices().forEach(out::warnOnce);
        ImageLogins logins;
        if (registryAuth) {
            logins = ImageLogins.all(environment, spec);
        } else if (compose.dialect().has(Dialect.Rule.AUTOMATIC_LOGINS)) {
            logins =
                    new ImageLogins(
                            RegistryLogins.available(environment, spec, out::warnOnce),
                            Images.LoginScope.PRIVATE);
        } else {
            logins =
                    new ImageLogins(
                            RegistryLogins.available(environment, spec, out::detail),
                            Images.LoginScope.STORED);
        }
        String selected = environment.environmentName();
        return new Application(
                out,
                compose,
                selected.isEmpty() ? spec : spec.withLabel(EnvironmentLabel.NAME, selected),
                logins,
                new StackPlanner(
                        out,
                        new Images(out, logins, environment.clock()),
                        new ProjectContext(
                                new StackReleases.Origin(
                                        compose.directory().toString(),
                                        environment
                                                .variable(ProjectReader.NAME_VARIABLE)
                                                .isPresent(),
                                        ProjectFileSources.paths(compose, name),
                                        Revision.NONE),
                                compose.inactiveServices().stream()
                                        .map(key -> compose.serviceName(name, key))
                                        .collect(Collectors.toSet()),
                                compose.blanks(),
                                compose.servicesWithEnvFile().stream()
                                        .map(key -> compose.serviceName(name, key))
                                        .toList(),
                                new GitCheckout(compose.directory(), environment.home()))),
                Restarts.ALWAYS,
                selected);
    }

    public Compose compose() {
        return compose;
    }

    public StackSpec spec() {
        return spec;
    }

    public ImageLogins logins() {
        return logins;
    }

    /// @param pulls replaces the pull policies of the files, by service name
    public Application withPulls(Map<String, PullPolicy> pulls) {
        return new Application(
                out, compose, spec.withPulls(pulls), logins, planner, restarts, environment);
    }

    public Application withSpec(StackSpec other) {
        return new Application(out, compose, other, logins, planner, restarts, environment);
    }

    /// @param preview made from this application's spec
    public Application inPreview(PreviewStack preview) {
        return new Application(
                out,
                compose,
                preview.spec(),
                logins,
                planner.previewing(preview),
                restarts,
                environment);
    }

    public boolean isPreview() {
        return planner.isPreviewing();
    }

    public Application withRestarts(Restarts when) {
        return new Application(out, compose, spec, logins, planner, when, environment);
    }

    /// The steps for a cluster that does not exist yet.
    public StackPlan planNew(List<PlannedNode> nodes) {
        return planner.planNew(spec, nodes);
    }

    /// Compares the files with the cluster. Changes nothing.
    ///
    /// @param recreated the names of the services that get new containers even if nothing has changed
    public ProjectPlan plan(
            ClusterClient manager,
            LiveStack live,
            StackPlanner.Options options,
            Set<String> recreated)
            throws InterruptedException {
        EnvironmentLabel.requireSelected(live, spec.name(), environment);
        if (restarts == Restarts.NEVER
                || !compose.dialect().has(Dialect.Rule.CONTAINER_LIFECYCLE)) {
            return new ProjectPlan(
                    spec, live, planner.plan(manager, spec, live, options), List.of());
        }
        Set<String> inactive =
                compose.inactiveServices().stream()
                        .map(key -> compose.serviceName(spec.name(), key))
                        .collect(Collectors.toSet());
        Optional<ExistingProject> existing =
                ExistingProject.find(manager, spec, live, inactive, out);

        boolean keepsInactive = options.leftovers() != Leftovers.REMOVE_OWN;
        ProjectPlan plan =
                ProjectPlan.of(
                                manager,
                                existing.map(each -> planner.adopting(each.binds(spec)))
                                        .orElse(planner),
                                ProjectConverter.withInactiveBackups(
                                        existing.map(each -> each.applyTo(spec)).orElse(spec),
                                        compose,
                                        name ->
                                                keepsInactive
                                                        && live.services().stream()
                                                                .map(ServiceSummary::name)
                                                                .anyMatch(name::equals)),
                                live,
                                new ProjectPlan.Options(recreated, inactive, options))
                        .restartingDependents(ServiceGraph.ofRestarts(compose));
        if (existing.isPresent()) {
            return Adoption.addTo(plan, existing.get());
        }
        if (restarts == Restarts.WITH_CHANGES && plan.deploysOnlyCompleted(manager)) {
            ProjectPlan edits =
                    withRestarts(Restarts.NEVER).plan(manager, live, options, recreated);
            return edits.whole().services().findAny().isEmpty() ? edits : plan;
        }
        return plan;
    }
}

package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.core.BeltException;
import belt.model.ServiceSpec;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.ProjectImages;
import belt.operations.applications.compose.ServiceGraph;
import belt.operations.applications.image.BuiltImages;
import belt.operations.applications.stack.PullPolicy;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.planner.ImagePulls;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// `belt compose pull`.
final class ComposePull implements Command {
    private final Opt<Boolean> includeDeps =
            Opt.flag("--include-deps").help("also pull the images of dependencies");
    private final Opt<Boolean> ignoreFailures =
            Opt.flag("--ignore-pull-failures").help("skip images that cannot be pulled");
    private final Opt<Boolean> ignoreBuildable =
            Opt.flag("--ignore-buildable").help("skip images that can be built");
    private final Opt<PullPolicy> policy =
            Opt.<PullPolicy>of(
                            "--policy",
                            "WHEN",
                            text -> Globals.choice(PullPolicy.Fixed.values(), text))
                    .help("override pull_policy: always, missing or never");
    private final Opt<Boolean> noParallel = Opt.flag("--no-parallel").hide();
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(Spec.Group.SERVICES, "compose pull", "Pull the images of a Compose project")
                        .arguments("[SERVICE…]")
                        .options(includeDeps, ignoreFailures, ignoreBuildable, policy, noParallel)
                        .example("belt compose pull", "get the latest image for each tag")
                        .example("belt compose pull web", "pull the image of one service")
                        .note(
                                "Nothing is restarted. The next belt compose up or belt compose run uses the pulled images.");
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        project.requireUnambiguousCluster(call);
        Compose compose = project.readStrictly(call, call.arguments());
        Set<String> named =
                compose.serviceNames(
                        compose.name(),
                        call.arguments().isEmpty() ? compose.services() : call.arguments());
        StackSpec stack =
                ProjectImages.of(
                        compose,
                        call.has(includeDeps)
                                ? ServiceGraph.of(compose).withDependencies(named)
                                : named);
        project.requireSelectedEnvironment(call);
        ImagePulls pulls = new ApplicationsWiring(call.invocation()).imagePulls(stack);
        if (call.out().structured()) {
            call.out().expectResults();
        }
        Set<String> buildable = ProjectImages.buildable(compose);
        var selected = new ArrayList<ServiceSpec>();
        for (ServiceSpec spec : pulls.select(stack, call.find(policy))) {
            if (buildable.contains(spec.image())
                    && (call.has(ignoreBuildable)
                            || new BuiltImages(call.apis().recentManager())
                                    .wasBuilt(spec.name()))) {
                call.out().say("skipping " + spec.image() + ", which is built");
            } else {
                selected.add(spec);
            }
        }
        return Execution.of(
                        call,
                        selected,
                        spec -> PlannedChange.update("image", spec.image(), Phrase.note("pull")))
                .namingCluster()
                .unlessUnchanged(call.out()::nothingToDo)
                .run(() -> pull(call, pulls, selected, buildable));
    }

    private void pull(
            Call call, ImagePulls pulls, List<ServiceSpec> selected, Set<String> buildable)
            throws InterruptedException {
        var downloaded = new ArrayList<ServiceSpec>();
        for (ServiceSpec spec : selected) {
            call.out().say("pulling " + spec.image());
            try {
                downloaded.add(pulls.download(spec));
            } catch (BeltException.OperationFailed e) {
                if (!call.has(ignoreFailures) && !buildable.contains(spec.image())) {
                    throw e;
                }
                call.out().warn(String.valueOf(e.getMessage()));
            }
        }
        pulls.commit(downloaded);

        downloaded.forEach(spec ->
                call.out().result(Result.of("image", spec.image(), "pulled"), spec.image()));
        call.out().next("belt compose up -d");
    }
}

package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.core.BeltException;
import belt.model.SecretReferences;
import belt.model.image.BuildOptions;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.ComposeProblem;
import belt.operations.applications.deploy.Application;
import belt.operations.applications.image.BuiltImages;
import belt.operations.applications.image.ImageBuilds;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.TagRecorder;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// `belt compose build`.
final class ComposeBuild implements Command {
    private final Opt<List<String>> arguments =
            Opt.list("--build-arg", "KEY[=VALUE]").help("set a build argument");
    private final Opt<Boolean> noCache = Opt.flag("--no-cache").help("do not use the build cache");
    private final Opt<Boolean> pull = Opt.flag("--pull").help("look for newer base images");
    private final Opt<Boolean> dependencies =
            Opt.flag("--with-dependencies").help("also build the services' dependencies");
    private final Opt<Boolean> deprecated =
            Opt.flag("--compress, --parallel, --no-rm, --force-rm").hide();
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose build",
                                "Build the images of a Compose project")
                        .arguments("[SERVICE…]")
                        .options(arguments, noCache, pull, dependencies, deprecated)
                        .example("belt compose build", "build all images without deploying them")
                        .example(
                                "belt compose build --pull web",
                                "rebuild one image on the newest base image")
                        .note(
                                "The next belt compose up deploys the results, unless their sources have changed again.")
                        .unplannable("the builder decides which steps run again")
                        .unrecorded();
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        project.requireUnambiguousCluster(call);
        Compose compose = project.readStrictly(call, call.arguments());
        compose.notices().forEach(call.out()::warn);
        Application application =
                Application.read(
                        project.environment(call), call.out(), compose.name(), compose, false);
        List<ServiceBuild> builds = select(call, application.spec());
        if (builds.isEmpty()) {
            call.out().expectResults();
            call.out().say("no services to build");
            return Exit.DONE;
        }
        project.requireSelectedEnvironment(call);
        ImageBuilds builder =
                new ApplicationsWiring(call.invocation())
                        .imageBuilds(application.logins().sendable());
        for (BuiltImages.Built built :
                builder.rebuild(builds, options -> override(call, compose, options))) {
            new TagRecorder(call.apis().recentManager()).built(compose.name(), built.image());
            call.out().say("built " + built.image().repository());
            call.out().result(Result.of("image", built.image().name(), "built"));
        }
        call.out().next("belt compose up -d");
        return Exit.DONE;
    }

    /// Includes the services that run the image of a selected one.
    private List<ServiceBuild> select(Call call, StackSpec spec) {
        Set<String> named = ProjectOptions.scoped(spec, call.arguments());
        Set<String> selected = call.has(dependencies) ? spec.withDependencies(named) : named;
        Collection<ServiceBuild> all = spec.source().builds().values();
        return all.stream()
                .filter(build ->
                        named.isEmpty()
                                || all.stream()
                                        .anyMatch(other ->
                                                selected.contains(other.service())
                                                        && other.source()
                                                                .hasSameDefinition(build.source())))
                .toList();
    }

    private BuildOptions override(Call call, Compose compose, BuildOptions file) {
        var values = new HashMap<>(file.args());
        for (String argument : call.get(arguments)) {
            String[] parts = argument.split("=", 2);
            Optional<String> value =
                    parts.length == 2 ? Optional.of(parts[1]) : compose.variables().apply(argument);
            if (value.filter(text -> !SecretReferences.in(text).isEmpty()).isPresent()) {
                throw new BeltException.InvalidInput(
                        ComposeProblem.STORED_SECRET,
                        "--build-arg " + parts[0] + " cannot use a stored secret");
            }
            value.ifPresent(text -> values.put(parts[0], text));
        }
        return new BuildOptions(
                file.target(),
                values,
                file.labels(),
                file.network(),
                file.noCache() || call.has(noCache),
                file.pull() || call.has(pull));
    }
}

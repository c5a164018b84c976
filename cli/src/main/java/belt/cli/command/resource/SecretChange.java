package belt.cli.command.resource;

import belt.cli.command.Call;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.compose.ProjectOptions;
import belt.cli.command.stack.DeployRun;
import belt.cli.output.Result;
import belt.core.Secret;
import belt.model.deploy.Expectation;
import belt.operations.applications.object.ProjectSecrets;
import belt.operations.workspace.invocation.Risks;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Runs the deployment that gives stored secrets new values.
final class SecretChange {
    final ProjectOptions options = new ProjectOptions();
    private final Opt<Boolean> detach =
            Opt.flag("-d, --detach").help("do not wait for the services to converge");

    Spec addTo(Spec spec) {
        return options.addTo(spec.options(detach));
    }

    String project(Call call) throws InterruptedException {
        options.requireUnambiguousCluster(call);
        return options.name(call);
    }

    /// @param values receives the names that the project has already
    int set(Call call, String project, Function<Set<String>, Map<String, Secret>> values)
            throws InterruptedException {
        return DeployRun.replanning(
                call,
                () -> {
                    ProjectSecrets secrets = StoredSecrets.read(call, options, project);
                    return rotate(call, secrets, values.apply(secrets.stored().keySet()));
                });
    }

    private int rotate(Call call, ProjectSecrets secrets, Map<String, Secret> values)
            throws InterruptedException {
        ProjectSecrets.Rotation rotation = secrets.planSetting(values);
        List<Expectation> verification =
                call.has(detach)
                        ? List.of()
                        : Expectation.of(rotation.renewed(), Expectation.Goal.CONVERGED, true);
        return StoredSecrets.deploy(
                call,
                rotation.plan(),
                verification,
                () -> {
                    values.keySet()
                            .forEach(name ->
                                    call.out().result(Result.of("secret", name, "stored"), name));
                    if (!rotation.renewed().isEmpty()) {
                        call.out()
                                .say(
                                        (call.has(detach)
                                                        ? "these are getting the value: "
                                                        : "these now have the value: ")
                                                + Risks.named(rotation.renewed()));
                    }
                    if (!rotation.later().isEmpty()) {
                        call.out()
                                .say(
                                        "these get the value when they next start: "
                                                + Risks.named(rotation.later()));
                    }
                    List<String> unused =
                            values.keySet().stream()
                                    .filter(name -> secrets.users(List.of(name)).isEmpty())
                                    .toList();
                    if (!unused.isEmpty()) {
                        call.out()
                                .say(
                                        "no service of project %s uses these until it is deployed again: %s"
                                                .formatted(secrets.project(), Risks.named(unused)));
                    }
                    call.out().next("belt secret ls -p " + secrets.project());
                });
    }
}

package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.stack.StackConfig;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.ProjectImages;
import belt.operations.applications.compose.Reading;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// `belt compose config`.
final class ComposeConfig implements Command {
    private enum Format {
        YAML,
        JSON
    }

    private final Opt<Boolean> services =
            Opt.flag("--services").help("print only the names of services");
    private final Opt<Boolean> volumes =
            Opt.flag("--volumes").help("print only the names of volumes");
    private final Opt<Boolean> images = Opt.flag("--images").help("print only the names of images");
    private final Opt<Format> format =
            Opt.of("--format", "FORMAT", text -> Globals.choice(Format.values(), text))
                    .orElse(Format.YAML)
                    .help("output format: yaml or json");
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose config",
                                "Print a Compose project, merged and with variables resolved")
                        .target(Spec.Target.CLUSTER)
                        .options(services, volumes, images, format)
                        .example("belt compose config", "print the project in the long syntax")
                        .example("belt compose config -q", "only validate the files")
                        .note(
                                "This command does not need a cluster. If one responds, the project's stored secrets are shown as references."
                                        + " The output includes any passwords that are set in local variables.")
                        .unrecorded();
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        // A misspelled name must not pass for an offline cluster.
        if (call.given(Globals.CONTEXT) && !ProjectCluster.isDeclared(call)) {
            var _ = call.cluster();
        }
        Compose compose =
                Reading.of(
                        stored -> project.readStrictly(call, List.of(), stored),
                        () -> storedNames(call));
        compose.notices().forEach(call.out()::warn);
        if (call.has(services) || call.has(volumes)) {
            compose.keys(call.has(services) ? "services" : "volumes").forEach(call.out()::line);
        } else if (call.has(images)) {
            compose.services().forEach(key -> call.out().line(ProjectImages.name(compose, key)));
        } else if (!call.has(Globals.QUIET)) {
            StackConfig.print(call, compose, Globals.word(call.get(format)));
        }
        return Exit.DONE;
    }

    private Set<String> storedNames(Call call) throws InterruptedException {
        if (call.findClusterName().isEmpty()) {
            return Set.of();
        }
        try {
            Optional<Apis.Reached> manager = call.apis().findLikelyManager();
            if (manager.isPresent()) {
                return Reading.storedNames(manager.get().client(), project.name(call));
            }
        } catch (BeltException e) {
            call.out().detail(String.valueOf(e.getMessage()));
        }
        call.out().warn("no manager is responding, so stored secrets are not considered");
        return Set.of();
    }
}

package belt.cli.command.image;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.core.Secret;
import belt.model.image.ClusterImage;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.image.ImageDelivery;
import belt.operations.applications.stack.image.RegistryLogins;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;

/// `belt image pull`.
final class ImagePull implements Command {
    private final Opt<Boolean> registryAuth =
            Opt.flag("--with-registry-auth")
                    .help("use the registry credentials saved by docker login");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "image pull",
                        "Pull an image from a registry once for the whole cluster")
                .arguments("IMAGE")
                .options(registryAuth)
                .example(
                        "belt image pull nginx:1.27",
                        "make it available as belt.internal/nginx:1.27")
                .note(
                        "One manager pulls the variant of the image that matches its own CPU architecture. The other nodes then download it from each other.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        String image = call.argument(0);
        ClusterImage name = ImageDelivery.nameFor(image);
        Secret login =
                call.has(registryAuth)
                        ? RegistryLogins.of(call.io().environment(), image)
                        : Secret.of("");
        return Execution.of(
                        call,
                        PlannedChange.create(
                                "image", name.name(), Phrase.of("image.pull", "from {0}", image)))
                .run(() ->
                        ImageCommands.show(
                                call,
                                new ApplicationsWiring(call.invocation())
                                        .imageDelivery()
                                        .pull(name, image, login)));
    }
}

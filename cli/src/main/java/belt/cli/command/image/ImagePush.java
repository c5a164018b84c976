package belt.cli.command.image;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.client.link.Upload;
import belt.model.image.ClusterImage;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.image.ImageArchives;
import belt.operations.applications.image.ImageDelivery;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;

/// `belt image push`.
final class ImagePush implements Command {
    private final Opt<String> archive =
            Opt.of("--archive", "FILE", text -> text)
                    .help("read the image from a docker save archive, or - for standard input");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "image push",
                        "Upload an image to the cluster without a registry")
                .arguments("IMAGE")
                .options(archive)
                .example("belt image push shop:2", "upload a local image as belt.internal/shop:2")
                .example(
                        "belt image push --archive shop.tar.gz shop:2",
                        "upload an image from an archive")
                .note(
                        "Nodes download the image from each other when a task needs it. See belt help images.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        String image = call.argument(0);
        ClusterImage name = ImageDelivery.nameFor(image);
        Environment environment = call.io().environment();
        Upload content =
                call.find(archive)
                        .map(file -> ImageArchives.ofFile(environment, file))
                        .orElseGet(() -> ImageArchives.ofEngine(environment, image));
        return Execution.of(
                        call,
                        PlannedChange.create(
                                "image",
                                name.name(),
                                Phrase.of(
                                        "image.push",
                                        "from {0}",
                                        call.find(archive).orElse("docker"))))
                .run(() ->
                        ImageCommands.show(
                                call,
                                new ApplicationsWiring(call.invocation())
                                        .imageDelivery()
                                        .push(name, content)));
    }
}

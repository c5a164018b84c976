package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Pages;
import belt.cli.output.View;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.service.TaskName;
import java.util.stream.Gatherers;

/// `belt compose images`.
final class ComposeImages implements Command {
    private record Row(String container, String repository, String tag, String digest) {
        static Row of(ServiceSummary service, TaskSummary task) {
            String[] parts = task.image().split("@", 2);
            int colon = parts[0].lastIndexOf(':');
            boolean tagged = colon > parts[0].lastIndexOf('/');
            return new Row(
                    service.name() + "." + TaskName.slotOf(task),
                    tagged ? parts[0].substring(0, colon) : parts[0],
                    tagged ? parts[0].substring(colon + 1) : "",
                    parts.length == 2 ? parts[1] : "");
        }

        String reference() {
            return repository
                    + (tag.isEmpty() ? "" : ":" + tag)
                    + (digest.isEmpty() ? "" : "@" + digest);
        }
    }

    private final Opt<String> format =
            Opt.text("--format", "TEMPLATE")
                    .help("Docker-style format: json, table … or a template such as {{.Tag}}");
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose images",
                                "List the images of a Compose project's containers")
                        .arguments("[SERVICE…]")
                        .options(format)
                        .example("belt compose images", "show the version that each container has")
                        .example(
                                "belt compose images -q db",
                                "print the full reference of one service's image")
                        .unrecorded();
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterClient manager = call.apis().manager().client();
        View<Row> view =
                View.of("image", Row::reference)
                        .unsorted()
                        .column("CONTAINER", Row::container)
                        .column("REPOSITORY", Row::repository)
                        .column("TAG", Row::tag)
                        .column("DIGEST", Row::digest)
                        .field("ContainerName", Row::container)
                        .field("Repository", Row::repository)
                        .field("Tag", Row::tag)
                        .field("Digest", Row::digest);
        var pages = new Pages<>(call.out(), view, call.find(format));
        project.services(call, manager).stream()
                .filter(service -> service.spec().backup().isEmpty())
                .flatMap(service ->
                        DeployedProject.tasks(manager, service).map(task -> Row.of(service, task)))
                .gather(Gatherers.windowFixed(ServiceSummary.MAX_LISTED_TASKS))
                .forEach(pages::add);
        pages.end();
        return Exit.DONE;
    }
}

package belt.cli.command.resource;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.ServiceResource;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.operations.applications.object.ObjectProblem;
import belt.operations.applications.service.ResourceKind;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;

/// `belt secret rm`, `belt config rm` and `belt network rm`.
final class ResourceRm implements Command {
    private final StoredSecrets stored = new StoredSecrets();
    private final ResourceKind kind;

    ResourceRm(ResourceKind kind) {
        this.kind = kind;
    }

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                kind.word() + " rm",
                                "Remove " + kind.word() + "s that no service uses")
                        .arguments("NAME…")
                        .example(
                                "belt " + kind.word() + " rm old",
                                "remove it unless a service uses it");
        return kind == ResourceKind.SECRET
                ? stored.addTo(spec)
                        .example(
                                "belt secret rm -p shop API_KEY",
                                "remove a stored secret of a project")
                : spec;
    }

    @Override
    public int run(Call call) throws InterruptedException {
        if (stored.areSelected(call)) {
            return stored.remove(call);
        }
        Apis apis = call.apis();
        ClusterClient client = apis.manager().client();
        List<ServiceResource> all = kind.list(client);
        List<ServiceResource> named =
                call.arguments().stream().map(word -> kind.require(all, word)).distinct().toList();
        List<ServiceSummary> services = client.services().list();
        named.forEach(each -> requireUnused(each, services));
        return Execution.of(call, named, each -> PlannedChange.remove(kind.word(), each.name(), ""))
                .binding(named.stream().map(ServiceResource::id).toList())
                .run(() -> {
                    for (ServiceResource each : named) {
                        kind.remove(client, each);
                        call.out()
                                .result(
                                        Result.of(kind.word(), each.name(), "removed")
                                                .with("id", each.id()),
                                        each.name());
                    }
                });
    }

    private void requireUnused(ServiceResource resource, List<ServiceSummary> services) {
        List<String> users = kind.users(resource, services);
        if (!users.isEmpty()) {
            throw new BeltException.Conflict(
                            ObjectProblem.IN_USE,
                            kind.word()
                                    + " "
                                    + resource.name()
                                    + " is used by "
                                    + String.join(", ", users))
                    .withDetail("nothing was removed")
                    .withRemedy(
                            "belt service update --%s-rm %s %s"
                                    .formatted(kind.word(), resource.name(), users.getFirst()));
        }
    }
}

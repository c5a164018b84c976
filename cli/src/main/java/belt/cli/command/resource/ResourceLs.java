package belt.cli.command.resource;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.service.TaskTable;
import belt.cli.output.View;
import belt.client.ClusterClient;
import belt.client.NetworkSummary;
import belt.client.ServiceResource;
import belt.client.ServiceSummary;
import belt.core.NaturalOrder;
import belt.model.NetworkSpec;
import belt.operations.applications.service.ResourceKind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// `belt secret ls`, `belt config ls` and `belt network ls`.
final class ResourceLs implements Command {
    private final Opt<String> format =
            Opt.text("--format", "TEMPLATE")
                    .help("Docker-style format: json, table … or a template such as {{.Name}}");
    private final StoredSecrets stored = new StoredSecrets();
    private final ResourceKind kind;

    ResourceLs(ResourceKind kind) {
        this.kind = kind;
    }

    @Override
    public Spec spec() {
        String name = kind.word() + " ls";
        Spec spec =
                Spec.of(Spec.Group.SERVICES, name, "List the " + kind.word() + "s in the cluster")
                        .options(format, Globals.WATCH)
                        .example("belt " + name, "show which services use each one")
                        .example("belt " + name + " -o json", "print JSON")
                        .unrecorded();
        return kind == ResourceKind.SECRET
                ? stored.addTo(spec)
                        .example("belt secret ls -p shop", "list the stored secrets of a project")
                : spec;
    }

    @Override
    public int run(Call call) throws InterruptedException {
        if (stored.areSelected(call)) {
            return stored.list(call, call.find(format));
        }
        ClusterClient client = call.apis().manager().client();
        List<ServiceResource> all = kind.list(client);
        View<ServiceResource> view = view(client.services().list());
        call.find(format)
                .ifPresentOrElse(
                        text -> call.out().docker(view, all, text),
                        () -> call.out().list(view, all));
        return Exit.DONE;
    }

    private View<ServiceResource> view(List<ServiceSummary> services) {
        View<ServiceResource> view =
                View.of(kind.word(), ServiceResource::name)
                        .sortedBy(
                                Comparator.comparing(ServiceResource::name, NaturalOrder.INSTANCE))
                        .column("ID", each -> TaskTable.id(each.id(), false))
                        .column("NAME", ServiceResource::name);
        if (kind == ResourceKind.NETWORK) {
            view.column("SUBNET", each -> String.join(", ", subnets(each)));
        }
        return view.column("USED BY", each -> String.join(", ", kind.users(each, services)))
                .data(each -> data(each, services))
                .field("ID", ServiceResource::id)
                .field("Name", ServiceResource::name);
    }

    private static List<String> subnets(ServiceResource resource) {
        return resource instanceof NetworkSummary network
                ? network.spec().ranges().stream().map(NetworkSpec.Range::subnet).toList()
                : List.of();
    }

    private Map<String, Object> data(ServiceResource resource, List<ServiceSummary> services) {
        var data = new LinkedHashMap<String, Object>();
        data.put("id", resource.id());
        data.put("name", resource.name());
        if (kind == ResourceKind.NETWORK) {
            data.put("subnets", subnets(resource));
        }
        data.put("services", kind.users(resource, services));
        data.put("labels", new TreeMap<>(resource.labels()));
        return data;
    }
}

package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.ServiceGuard;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.operations.access.api.Apis;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.List;

/// `belt service rm`.
final class ServiceRm implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.SERVICES, "service rm", "Remove services")
                .arguments("SERVICE…")
                .example("belt service rm web", "remove web; its tasks stop shortly afterward");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Apis apis = call.apis();
        ClusterClient client = apis.manager().client();
        List<ServiceSummary> services = new ArrayList<>();
        for (String name : call.arguments()) {
            services.add(ServiceNames.require(client, name));
        }
        var guard = ServiceGuard.forChange(call);
        List<ServiceGuard.Change> removals =
                services.stream().map(each -> new ServiceGuard.Change(each.spec(), null)).toList();
        return Execution.of(
                        call,
                        services,
                        service -> PlannedChange.remove("service", service.name(), ""))
                .binding(services.stream().map(ServiceSummary::id).toList())
                .guarded(() -> guard.confirm(client, removals))
                .run(() -> {
                    for (int i = 0; i < services.size(); i++) {
                        guard.accepting(client).services().remove(services.get(i).id());
                        call.out()
                                .result(
                                        Result.of("service", services.get(i).name(), "removed")
                                                .with("id", services.get(i).id()),
                                        call.argument(i));
                    }
                });
    }
}

package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.ServiceGuard;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.cli.problem.CliProblem;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.model.ServiceSpec;
import belt.model.scale.Autoscale;
import belt.operations.access.api.Apis;
import belt.operations.applications.stack.claim.ClaimPlan;
import belt.operations.applications.stack.merge.ServicePhrases;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// `belt service scale`.
final class ServiceScale implements Command {
    private final Opt<Boolean> detach =
            Opt.flag("-d, --detach").help("do not wait for the services to converge");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "service scale",
                        "Set the number of replicas for services")
                .arguments("SERVICE=N…")
                .options(detach)
                .example("belt service scale web=4", "scale web to four replicas")
                .example("belt service scale -d web=4 api=2", "scale two services without waiting")
                .note(
                        "For an autoscaled service, the number must be within the autoscaling range, and autoscaling continues"
                                + " from that number. A service scaled to 0 remains stopped.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var specs = new LinkedHashMap<String, Long>();
        for (String word : call.arguments()) {
            int equals = word.lastIndexOf('=');
            if (equals < 1) {
                throw new BeltException.InvalidInput(
                                CliProblem.BAD_ARGUMENTS,
                                "'" + word + "' is not in SERVICE=N format")
                        .withRemedy("belt service scale " + word.replace("=", "") + "=2");
            }
            specs.put(word.substring(0, equals), Numbers.count(word.substring(equals + 1)));
        }
        Apis apis = call.apis();
        ClusterClient client = apis.manager().client();
        var services = new LinkedHashMap<String, ServiceSummary>();
        var changes = new ArrayList<ServiceGuard.Change>();
        for (String name : specs.keySet()) { // check all before changing the first
            ServiceSummary service = requireReplicated(client, name);
            ServiceSpec scaled = service.spec().withReplicas(specs.getOrDefault(name, 0L));
            requireWithinBounds(scaled);
            if (scaled.replicas() > 1 && service.labels().containsKey(ClaimLabel.STACK_MARK)) {
                ClaimPlan.ofService(client, scaled).notices().forEach(call.out()::warn);
            }
            changes.add(new ServiceGuard.Change(service.spec(), scaled));
            services.put(name, service);
        }
        var guard = ServiceGuard.forChange(call);
        return Execution.of(
                        call,
                        services.entrySet(),
                        each -> planned(each.getValue(), specs.getOrDefault(each.getKey(), 0L)))
                .guarded(() -> guard.confirm(client, changes))
                .run(() -> {
                    for (Map.Entry<String, ServiceSummary> each : services.entrySet()) {
                        String name = each.getKey();
                        ServiceSummary service = each.getValue();
                        long replicas = specs.getOrDefault(name, service.desired());

                        guard.accepting(client)
                                .services()
                                .change(service.id(), spec -> spec.withReplicas(replicas));
                        call.out()
                                .result(
                                        Result.of("service", service.name(), "scaled")
                                                .with("id", service.id())
                                                .with("replicas", replicas),
                                        name + " scaled to " + replicas);
                    }

                    call.io().out().flush();
                    if (!call.has(detach)) {
                        new ConvergenceDisplay(call, apis).await(List.copyOf(specs.keySet()));
                    }
                });
    }

    private static PlannedChange planned(ServiceSummary service, long replicas) {
        return service.desired() == replicas
                ? PlannedChange.keep("service", service.name(), "has " + replicas + " replicas")
                : PlannedChange.update(
                                "service",
                                service.name(),
                                ServicePhrases.scaling(service.desired(), replicas))
                        .binding(service.id());
    }

    private static ServiceSummary requireReplicated(ClusterClient client, String name) {
        ServiceSummary service = ServiceNames.require(client, name);
        if (!service.spec().replicated()) {
            throw new BeltException.InvalidInput(
                    CliProblem.BAD_ARGUMENTS,
                    name + " is " + service.mode() + ": only replicated services can be scaled");
        }
        return service;
    }

    /// The cluster would take the nearest bound, and not the number that the operator has typed.
    static void requireWithinBounds(ServiceSpec service) {
        long replicas = service.replicas();
        Autoscale scale = service.autoscale().orElse(null);
        if (scale != null && scale.bounded(replicas) != replicas) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS,
                            service.name()
                                    + " autoscales in the range of "
                                    + scale.range()
                                    + " replicas and cannot be scaled to "
                                    + replicas)
                    .withRemedy(
                            "belt service update --label-add "
                                    + Autoscale.PREFIX
                                    + (replicas < scale.min() ? "min=" : "max=")
                                    + replicas
                                    + " "
                                    + service.name());
        }
    }
}

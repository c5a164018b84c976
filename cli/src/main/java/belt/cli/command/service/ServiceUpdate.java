package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.Preflight;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Constraint;
import belt.core.Secret;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.operations.access.api.Apis;
import belt.operations.access.api.SpecDiff;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.compose.CommandWords;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.service.ForeignWriters;
import belt.operations.applications.service.ImageDigests;
import belt.operations.applications.service.ResourceKind;
import belt.operations.applications.service.TaskLimit;
import belt.operations.applications.stack.ClaimPlan;
import belt.operations.applications.stack.HostAccessPlan;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.PlannedChange;
import belt.spec.json.SpecCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `belt service update`.
final class ServiceUpdate implements Command {

    private final ServiceFlags flags = new ServiceFlags();
    private final ServiceLists lists = new ServiceLists(true);
    private final Opt<Boolean> registryAuth = ServiceFlags.registryAuth();
    private final Opt<String> image = Opt.text("--image", "IMAGE").help("change the image");
    private final Opt<String> args =
            Opt.text("--args", "WORDS").help("change the command arguments");
    private final Opt<List<String>> envAdd =
            Opt.list("--env-add", "KEY=VALUE").help("add or update an environment variable");
    private final Opt<List<String>> envRm =
            Opt.list("--env-rm", "KEY").help("remove an environment variable");
    private final Opt<List<String>> publishAdd =
            Opt.list("--publish-add", "PORT").help("publish a port");
    private final Opt<List<String>> publishRm =
            Opt.list("--publish-rm", "TARGET").help("remove a published port by its target port");
    private final Opt<List<String>> constraintAdd =
            Opt.list("--constraint-add", "RULE", Constraint::check)
                    .help("add a placement constraint");
    private final Opt<List<String>> constraintRm =
            Opt.list("--constraint-rm", "RULE").help("remove a placement constraint");
    private final Opt<List<String>> labelAdd =
            Opt.list("--label-add", "KEY=VALUE").help("add or update a service label");
    private final Opt<List<String>> labelRm =
            Opt.list("--label-rm", "KEY").help("remove a service label");
    private final Opt<Boolean> force =
            Opt.flag("--force").help("replace the tasks even if nothing has changed");
    private final Opt<Boolean> rollback =
            Opt.flag("--rollback").help("roll back to the previous spec");
    private final Opt<Boolean> detach =
            Opt.flag("-d, --detach").help("do not wait for the service to converge");

    @Override
    public Spec spec() {
        return lists.addTo(
                        flags.addTo(
                                Spec.of(
                                                Spec.Group.SERVICES,
                                                "service update",
                                                "Apply a rolling update to a service")
                                        .arguments("SERVICE")
                                        .options(
                                                image,
                                                args,
                                                envAdd,
                                                envRm,
                                                publishAdd,
                                                publishRm,
                                                constraintAdd,
                                                constraintRm,
                                                labelAdd,
                                                labelRm,
                                                force,
                                                rollback,
                                                registryAuth,
                                                detach)))
                .example(
                        "belt service update --image hello:2 web",
                        "roll out a new image, one task at a time")
                .example(
                        "belt service update --env-add MODE=fast --update-parallelism 2 web",
                        "update two tasks at a time")
                .example("belt service update --rollback web", "roll back to the previous spec");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        String name = call.argument(0);
        Apis apis = call.apis();
        ClusterClient client = apis.manager().client();
        ServiceSummary seen = ServiceNames.require(client, name);
        ServiceSpec spec =
                call.has(rollback)
                        ? seen.previousSpec().orElse(seen.spec()).keepingScaled(seen.desired())
                        : changed(call, client, seen, seen.spec());
        if (call.planning() && !spec.ports().equals(seen.spec().ports())) {
            Preflight.checkPorts(spec, client.services().list());
        }
        if (call.planning()) {
            TaskLimit.check(client, List.of(spec));
        }
        PlannedChange planned =
                call.has(rollback) && seen.previousSpec().isEmpty()
                        ? PlannedChange.keep("service", seen.name(), "was not updated yet")
                        : HostAccessPlan.highlight(
                                PlannedChange.ofFields(
                                        "service", seen.name(), SpecDiff.lines(seen.spec(), spec)),
                                spec);
        var guard = new RelocationGuard(call, Forecast.ofServices(client, Map.of(seen.id(), spec)));
        return Execution.of(call, planned)
                .namingCluster()
                .binding(List.of(seen.id(), SpecCodec.TASK.toJson(spec.task())))
                .guarded(() -> {
                    if (!call.has(rollback)) {
                        ClaimNotes.show(call, client, spec);
                    } else if (seen.previousSpec().isPresent()) {
                        ClaimPlan.checkRollback(client, spec);
                        new ForeignWriters(client, call.out()).check(List.of(spec));
                    }
                })
                .guarded(() ->
                        new ApplicationsWiring(call.invocation())
                                .confirmInheritedPorts(List.of(spec), call.risks()))
                .guarded(guard::confirmUpdate)
                .run(() -> {
                    if (call.has(rollback)) {
                        client.services().rollback(seen);
                    } else {
                        Secret login = ServiceFlags.login(call, registryAuth, spec);
                        client.services()
                                .change(
                                        seen.id(),
                                        live ->
                                                ImageDigests.pin(
                                                        client,
                                                        changed(call, client, seen, live),
                                                        live.image(),
                                                        login),
                                        login);
                    }
                    guard.reassignClaims();
                    call.out()
                            .result(
                                    Result.of("service", seen.name(), "updated")
                                            .with("id", seen.id()),
                                    name);
                    call.io().out().flush();
                    if (!call.has(detach)) {
                        new ConvergenceDisplay(call, apis).await(List.of(seen.id()));
                    }
                });
    }

    private ServiceSpec changed(
            Call call, ClusterClient client, ServiceSummary seen, ServiceSpec live) {
        var labels = new HashMap<>(live.labels());
        call.get(labelRm).forEach(labels::remove);
        labels.putAll(KeyValues.of(call.get(labelAdd)));
        ServiceSpec spec =
                live.withLabels(labels)
                        .changeContainer(container ->
                                container
                                        .image(call.find(image).orElse(live.image()))
                                        .env(environment(call, live)))
                        .withCommand(
                                call.find(args).map(CommandWords::split).orElse(live.command()))
                        .withConstraints(constraints(call, live));
        spec = flags.apply(call, withPorts(call, spec));
        Optional<Long> replicas = flags.replicas(call);
        if (replicas.isPresent()) {
            if (!(live.mode() instanceof ServiceMode.Replicated)) {
                throw new BeltException.InvalidInput(
                        RequestProblem.BAD_VALUE,
                        seen.name() + " is " + seen.mode() + " and does not support --replicas");
            }
            spec = spec.withReplicas(replicas.get());
            ServiceScale.requireWithinBounds(spec);
        }
        spec =
                lists.apply(
                        call,
                        spec,
                        lists.changesNetworks(call)
                                ? ResourceKind.NETWORK.list(client)
                                : List.of());
        Preflight.checkUpdate(live, spec);
        client.services().requireSupport(spec);
        return ResourceKind.requireFileIds(client, call.has(force) ? spec.forceUpdated() : spec);
    }

    private List<String> environment(Call call, ServiceSpec spec) {
        List<String> added = ServiceCreate.environment(call, call.get(envAdd));
        var env = new ArrayList<>(spec.env());
        env.removeIf(each ->
                call.get(envRm).contains(key(each))
                        || added.stream().anyMatch(other -> key(other).equals(key(each))));
        env.addAll(added);
        return env;
    }

    private List<String> constraints(Call call, ServiceSpec spec) {
        var rules = new ArrayList<>(spec.constraints());
        rules.removeAll(call.get(constraintRm));
        call.get(constraintAdd).stream().filter(rule -> !rules.contains(rule)).forEach(rules::add);
        return rules;
    }

    private ServiceSpec withPorts(Call call, ServiceSpec spec) {
        return call.get(publishRm).isEmpty() && call.get(publishAdd).isEmpty()
                ? spec
                : Ports.change(spec, call.get(publishRm), call.get(publishAdd));
    }

    private static String key(String pair) {
        int equals = pair.indexOf('=');
        return equals < 0 ? pair : pair.substring(0, equals);
    }
}

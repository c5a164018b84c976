package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.JsonObject;
import belt.client.PublishedPort;
import belt.client.ServiceDocument;
import belt.client.ServiceField;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Constraint;
import belt.operations.access.api.Apis;
import belt.operations.access.api.SpecDiff;
import belt.operations.applications.compose.CommandWords;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.service.ResourceKind;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.PlannedChange;
import belt.spec.json.SpecCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// `belt service update`.
final class ServiceUpdate implements Command {

    private final ServiceFlags flags = new ServiceFlags();
    private final ServiceLists lists = new ServiceLists(true);
    private final Opt<Boolean> registryAuth = ServiceFlags.registryAuth();
    private final Opt<String> image = Opt.text("--image", "IMAGE").help("another image");
    private final Opt<String> args = Opt.text("--args", "WORDS").help("other arguments");
    private final Opt<List<String>> envAdd =
            Opt.list("--env-add", "KEY=VALUE").help("set a variable");
    private final Opt<List<String>> envRm = Opt.list("--env-rm", "KEY").help("take one away");
    private final Opt<List<String>> publishAdd =
            Opt.list("--publish-add", "PORT").help("publish a port");
    private final Opt<List<String>> publishRm =
            Opt.list("--publish-rm", "TARGET").help("no longer publish a port of the tasks");
    private final Opt<List<String>> constraintAdd =
            Opt.list("--constraint-add", "RULE", Constraint::check).help("add a rule");
    private final Opt<List<String>> constraintRm =
            Opt.list("--constraint-rm", "RULE").help("drop a rule");
    private final Opt<List<String>> labelAdd =
            Opt.list("--label-add", "KEY=VALUE").help("set a label");
    private final Opt<List<String>> labelRm = Opt.list("--label-rm", "KEY").help("take one away");
    private final Opt<Boolean> force =
            Opt.flag("--force").help("replace the tasks without a change");
    private final Opt<Boolean> rollback = Opt.flag("--rollback").help("back to what it was before");
    private final Opt<Boolean> detach = Opt.flag("-d, --detach").help("do not wait until it is so");

    @Override
    public Spec spec() {
        return lists.addTo(
                        flags.addTo(
                                Spec.of(
                                                Spec.Group.SERVICES,
                                                "service update",
                                                "Change a service, task by task")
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
                        "another image, one task after another")
                .example(
                        "belt service update --env-add MODE=fast --update-parallelism 2 web",
                        "two at a time")
                .example("belt service update --rollback web", "back to what it was before");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        String name = call.argument(0);
        Apis apis = call.apis();
        ClusterClient client = apis.manager().client();
        ServiceSummary seen = ServiceNames.require(client, name);
        JsonObject spec =
                call.has(rollback)
                        ? new ServiceDocument(seen.document().object("PreviousSpec"))
                                .keepingScaled(seen.desired())
                                .json()
                        : changed(call, client, seen, seen.spec());
        var guard =
                new RelocationGuard(
                        call,
                        Forecast.ofServices(
                                client,
                                Map.of(seen.id(), SpecCodec.SERVICE.decode(spec.members()))));
        return Execution.of(call, planned(seen, spec))
                .binding(List.of(seen.id(), spec.object(ServiceField.task())))
                .guarded(() -> {
                    if (!call.has(rollback)) {
                        ClaimNotes.show(call, client, spec);
                    }
                })
                .guarded(guard::confirmUpdate)
                .run(() -> {
                    if (call.has(rollback)) {
                        client.services().rollback(seen);
                    } else {
                        client.services()
                                .change(
                                        seen.id(),
                                        live -> changed(call, client, seen, live),
                                        ServiceFlags.login(call, registryAuth, spec));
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

    private static PlannedChange planned(ServiceSummary seen, JsonObject spec) {
        return spec.members().isEmpty()
                ? PlannedChange.keep("service", seen.name(), "was not updated yet")
                : PlannedChange.ofFields("service", seen.name(), SpecDiff.lines(seen.spec(), spec));
    }

    private JsonObject changed(
            Call call, ClusterClient client, ServiceSummary seen, JsonObject spec) {
        call.find(image).ifPresent(value -> spec.put(value, ServiceField.IMAGE.path()));
        call.find(args)
                .ifPresent(words ->
                        spec.put(
                                CommandWords.split(words),
                                ServiceField.container(seen.exec() ? "Command" : "Args")));
        flags.replicas(call)
                .ifPresent(count -> {
                    if (!seen.mode().equals("replicated")) {
                        throw new BeltException.InvalidInput(
                                RequestProblem.BAD_VALUE,
                                seen.name() + " is " + seen.mode() + ": it has no --replicas");
                    }
                    spec.put(count, "Mode", "Replicated", "Replicas");
                });
        environment(call, spec);
        constraints(call, spec);
        ports(call, spec);
        Map<String, String> labels = spec.textMap("Labels");
        call.get(labelRm).forEach(labels::remove);
        labels.putAll(KeyValues.of(call.get(labelAdd)));
        spec.put(labels, "Labels");
        flags.apply(call, spec);
        if (flags.replicas(call).isPresent()) {
            ServiceScale.requireWithinBounds(new ServiceDocument(spec));
        }
        lists.apply(
                call,
                spec,
                lists.changesNetworks(call) ? ResourceKind.NETWORK.list(client) : List.of());
        if (call.has(force)) {
            spec.put(
                    spec.number(ServiceField.FORCE_UPDATE.path()) + 1,
                    ServiceField.FORCE_UPDATE.path());
        }
        return ResourceKind.requireFileIds(client, spec);
    }

    private void environment(Call call, JsonObject spec) {
        List<String> added = ServiceCreate.environment(call, call.get(envAdd));
        var env = new ArrayList<>(spec.texts(ServiceField.ENV.path()));
        env.removeIf(each ->
                call.get(envRm).contains(key(each))
                        || added.stream().anyMatch(other -> key(other).equals(key(each))));
        env.addAll(added);
        replace(spec, env, ServiceField.ENV.path());
    }

    private static String key(String pair) {
        int equals = pair.indexOf('=');
        return equals < 0 ? pair : pair.substring(0, equals);
    }

    private void constraints(Call call, JsonObject spec) {
        String[] path = ServiceField.CONSTRAINTS.path();
        var rules = new ArrayList<>(spec.texts(path));
        rules.removeAll(call.get(constraintRm));
        call.get(constraintAdd).stream().filter(rule -> !rules.contains(rule)).forEach(rules::add);
        replace(spec, rules, path);
    }

    private void ports(Call call, JsonObject spec) {
        var ports = new ArrayList<>(PublishedPort.in(spec));
        List<PublishedPort> gone = Ports.parse(call.get(publishRm));
        List<PublishedPort> added = Ports.parse(call.get(publishAdd));
        if (gone.isEmpty() && added.isEmpty()) {
            return;
        }
        ports.removeIf(port ->
                gone.stream().anyMatch(each -> same(each, port))
                        || added.stream().anyMatch(each -> same(each, port)));
        ports.addAll(added);
        PublishedPort.put(ports, spec);
    }

    private static boolean same(PublishedPort a, PublishedPort b) {
        return a.target() == b.target()
                && a.protocol().equals(b.protocol())
                && (a.published() == 0 || a.published() == b.published());
    }

    private static void replace(JsonObject spec, List<String> values, String... path) {
        if (values.isEmpty()) {
            spec.remove(path);
        } else {
            spec.put(values, path);
        }
    }
}

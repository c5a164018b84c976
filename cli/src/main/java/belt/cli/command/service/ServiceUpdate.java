package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Opt;
import belt.cli.command.ServiceGuard;
import belt.cli.command.Spec;
import belt.client.ClusterClient;
import belt.client.Preflight;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Constraint;
import belt.core.Secret;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.operations.applications.compose.CommandWords;
import belt.operations.applications.service.ImageDigests;
import belt.operations.applications.service.ResourceKind;
import belt.operations.workspace.invocation.RequestProblem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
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
    private final Opt<Boolean> detach = ServiceChange.detach();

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
                        "update two tasks at a time");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        if (call.has(rollback)) {
            rejectChanges(call);
            return ServiceRollback.rollBack(call, call.has(detach), false);
        }
        ClusterClient client = call.apis().manager().client();
        ServiceSummary seen = ServiceNames.require(client, call.argument(0));
        ServiceSpec spec = changed(call, client, seen, seen.spec());
        return new ServiceChange(call, client, seen, spec, ServiceGuard.forChange(call))
                .run(
                        call.has(detach),
                        () -> ClaimNotes.show(call, client, spec),
                        writer ->
                                update(
                                        call,
                                        writer,
                                        seen,
                                        ServiceFlags.login(call, registryAuth, spec)));
    }

    private void update(Call call, ClusterClient client, ServiceSummary seen, Secret login) {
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

    /// A rollback would ignore the options that change the spec. Those that only control its pace must not stop an existing script.
    private void rejectChanges(Call call) {
        List<Opt<?>> allowed = List.of(rollback, detach, force, registryAuth);
        for (Opt<?> option : call.spec().options()) {
            if (!call.given(option) || allowed.contains(option)) {
                continue;
            }
            if (option.longName().matches("--(update|rollback)-.+")) {
                call.out().warn(option.longName() + " has no effect with --rollback");
            } else {
                throw new BeltException.InvalidInput(
                                RequestProblem.BAD_VALUE,
                                option.longName() + " cannot be combined with --rollback")
                        .withRemedy("belt service rollback " + call.argument(0));
            }
        }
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

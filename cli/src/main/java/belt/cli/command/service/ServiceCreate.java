package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.ServiceGuard;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.Preflight;
import belt.client.PublishedPort;
import belt.core.BeltException;
import belt.core.Constraint;
import belt.core.Secret;
import belt.model.ContainerFeatures;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.exposure.Entrances;
import belt.operations.access.api.Apis;
import belt.operations.applications.compose.EnvFile;
import belt.operations.applications.service.ImageDigests;
import belt.operations.applications.service.ResourceKind;
import belt.operations.applications.stack.HostAccessPlan;
import belt.operations.applications.stack.PortExposure;
import belt.operations.applications.stack.claim.ClaimPlan;
import belt.operations.applications.stack.merge.ServicePhrases;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.spec.json.SpecCodec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// `belt service create`.
final class ServiceCreate implements Command {
    private enum Kind {
        CONTAINER,
        EXEC
    }

    private enum Mode {
        REPLICATED,
        GLOBAL,
        REPLICATED_JOB,
        GLOBAL_JOB
    }

    private final ServiceFlags flags = new ServiceFlags();
    private final ServiceLists lists = new ServiceLists(false);
    private final Opt<Long> maxConcurrent =
            Opt.of("--max-concurrent", "N", Numbers::count)
                    .help("number of tasks that a replicated job runs concurrently");
    private final Opt<Boolean> registryAuth = ServiceFlags.registryAuth();
    private final Opt<String> name = Opt.text("--name", "NAME").help("service name");
    private final Opt<Mode> mode =
            Opt.of("--mode", "WORD", text -> Globals.choice(Mode.values(), text))
                    .orElse(Mode.REPLICATED)
                    .help(
                            "service mode: replicated, global (one task per node), replicated-job or global-job");
    private final Opt<Kind> runtime =
            Opt.of("--runtime", "WORD", text -> Globals.choice(Kind.values(), text))
                    .orElse(Kind.CONTAINER)
                    .help(
                            "task runtime: container, or exec to run a process without Docker Engine");
    private final Opt<List<String>> publish =
            Opt.list("-p, --publish", "PORT")
                    .help("publish a port, such as 8080:80 or published=8080,target=80,mode=host");
    private final Opt<List<String>> env =
            Opt.list("-e, --env", "KEY=VALUE").help("set an environment variable");
    private final Opt<List<String>> envFile =
            Opt.list("--env-file", "FILE")
                    .help("read environment variables from a file; -e takes precedence");
    private final Opt<List<String>> constraint =
            Opt.list("--constraint", "RULE", Constraint::check)
                    .help("add a placement constraint, such as node.labels.zone==a");
    private final Opt<List<String>> label =
            Opt.list("-l, --label", "KEY=VALUE").help("set a service label");
    private final Opt<Boolean> detach =
            Opt.flag("-d, --detach").help("do not wait for the service to converge");

    @Override
    public Spec spec() {
        return lists.addTo(
                        flags.addTo(
                                Spec.of(Spec.Group.SERVICES, "service create", "Create a service")
                                        .arguments("IMAGE [COMMAND…]")
                                        .reach(Spec.Reach.FIRST_WORD)
                                        .options(
                                                name,
                                                mode,
                                                runtime,
                                                publish,
                                                env,
                                                envFile,
                                                constraint,
                                                label,
                                                maxConcurrent,
                                                registryAuth,
                                                detach)))
                .example(
                        "belt service create --name web --replicas 2 -p 8080:80 hello",
                        "run two replicas of a web server")
                .example(
                        "belt service create --name db --network shop --secret password --mount source=data,target=/data hello",
                        "attach a network, a secret and a volume")
                .example(
                        "belt service create --name beat --runtime exec sh -c 'while date; do sleep 9; done'",
                        "run a process without a container")
                .note(
                        "With --runtime exec, omit the image. All arguments are treated as the command to run.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ServiceSpec given = wanted(call);
        Preflight.check(given);
        ServiceSpec wanted =
                new ServiceVolumes(given).used().isEmpty()
                        ? given
                        : ClaimPlan.withDefaults(call.apis().manager().client(), given);
        Preflight.checkContainer(null, wanted, _ -> "");
        if (!ContainerFeatures.CURRENT.requiredBy(wanted.container()).isEmpty()) {
            call.apis().manager().client().services().requireSupport(wanted);
        }
        warnOfLateOptions(call);
        PortExposure.warnings(wanted).forEach(call.out()::warn);
        var guard = ServiceGuard.forChange(call);
        return Execution.of(call, planned(wanted))
                .namingCluster()
                .binding(SpecCodec.SERVICE.toJson(wanted))
                .guarded(() -> {
                    if (!new ServiceVolumes(wanted).used().isEmpty()) {
                        ClaimNotes.show(call, call.apis().manager().client(), wanted);
                    }
                })
                .guarded(() -> confirm(call, guard, wanted))
                .run(() -> {
                    Apis apis = call.apis();
                    Apis.Reached manager = apis.manager();
                    Secret login = ServiceFlags.login(call, registryAuth, wanted);
                    ServiceSpec pinned = ImageDigests.pin(manager.client(), wanted, "", login);
                    String id =
                            guard.accepting(manager.client())
                                    .services()
                                    .create(
                                            ResourceKind.requireFileIds(manager.client(), pinned),
                                            login);
                    guard.reassignClaims();
                    // without --name the cluster chooses one
                    String made = wanted.name().isEmpty() ? id : wanted.name();
                    call.out().result(Result.of("service", made, "created").with("id", id), id);
                    if (!call.has(detach)) {
                        new ConvergenceDisplay(call, apis).await(List.of(id));
                    }
                });
    }

    private static PlannedChange planned(ServiceSpec service) {
        List<PublishedPort> ports =
                PublishedPort.in(service).stream()
                        .map(port ->
                                new PublishedPort(
                                        port.published(), port.target(), port.protocol(), false))
                        .toList();
        return HostAccessPlan.highlight(
                PlannedChange.create(
                        "service",
                        service.name().isEmpty() ? "(a name is made up)" : service.name(),
                        Phrase.list(
                                service.program(),
                                ServicePhrases.mode(service),
                                ports,
                                ServicePhrases.privatePorts(service))),
                service);
    }

    /// As with docker, words behind the image belong to the container. Warns if options of belt are among them.
    private void warnOfLateOptions(Call call) {
        if (call.get(runtime) == Kind.EXEC || call.arguments().size() < 2) {
            return;
        }
        String word = call.argument(1).replaceFirst("=.*", "");
        boolean ours =
                word.startsWith("-")
                        && spec().options().stream().anyMatch(each -> each.names().contains(word));
        if (ours) {
            call.out()
                    .warn(
                            word
                                    + " follows the image name, so it and all later arguments are passed to the container");
        }
    }

    private ServiceSpec wanted(Call call) {
        boolean exec = call.get(runtime) == Kind.EXEC;
        boolean global = call.get(mode) == Mode.GLOBAL || call.get(mode) == Mode.GLOBAL_JOB;
        if (call.given(maxConcurrent) && call.get(mode) != Mode.REPLICATED_JOB) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, "--max-concurrent needs --mode replicated-job");
        }
        if (global && flags.replicas(call).isPresent()) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "--replicas cannot be used with a global service, which runs on every node");
        }
        List<String> words = call.arguments();
        String named = call.find(name).orElse("");
        ServiceSpec spec =
                (exec
                                ? ServiceSpec.ofProcess(named, words)
                                : ServiceSpec.ofImage(named, words.getFirst())
                                        .withCommand(words.subList(1, words.size())))
                        .withLabels(KeyValues.of(call.get(label)))
                        .changeContainer(
                                container -> container.env(environment(call, variables(call))))
                        .withConstraints(call.get(constraint))
                        .withMode(serviceMode(call));
        return lists.apply(
                call,
                flags.apply(call, Ports.change(spec, List.of(), call.get(publish))),
                List.of());
    }

    private ServiceMode serviceMode(Call call) {
        Optional<Long> replicas = flags.replicas(call);
        long concurrent = call.find(maxConcurrent).orElse(replicas.orElse(1L));
        return switch (call.get(mode)) {
            case REPLICATED -> new ServiceMode.Replicated(replicas.orElse(1L));
            case GLOBAL -> new ServiceMode.Global();
            case REPLICATED_JOB ->
                    new ServiceMode.ReplicatedJob(concurrent, replicas.orElse(concurrent));
            case GLOBAL_JOB -> new ServiceMode.GlobalJob();
        };
    }

    /// Variables of the files, then those of the options; the last one of a name wins.
    private List<String> variables(Call call) {
        var byName = new LinkedHashMap<String, String>();
        Stream.concat(
                        call.get(envFile).stream()
                                .flatMap(file -> EnvFile.read(call.io().path(file)).stream()),
                        call.get(env).stream())
                .forEach(word -> byName.put(word.replaceFirst("(?s)=.*", ""), word));
        return List.copyOf(byName.values());
    }

    /// A name alone takes the operator's own value, as docker does.
    static List<String> environment(Call call, List<String> words) {
        return words.stream()
                .flatMap(word ->
                        word.contains("=")
                                ? Stream.of(word)
                                : call
                                        .io()
                                        .environment()
                                        .deploymentVariable(word)
                                        .map(value -> word + "=" + value)
                                        .stream())
                .toList();
    }

    /// A service without ports or routes can be planned before its cluster is running.
    private static void confirm(Call call, ServiceGuard guard, ServiceSpec wanted)
            throws InterruptedException {
        ClusterClient manager;
        try {
            manager = call.apis().manager().client();
        } catch (BeltException e) {
            if (!call.planning() || !wanted.ports().isEmpty() || Entrances.concerns(wanted)) {
                throw e;
            }
            call.out().detail("the cluster cannot check the service: " + e.getMessage());
            return;
        }
        guard.confirm(manager, null, ResourceKind.requireFileIds(manager, wanted));
    }
}

package belt.cli.command.machine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.LockedRun;
import belt.cli.command.LockoutWatch;
import belt.cli.command.Opt;
import belt.cli.command.PlanInputs;
import belt.cli.command.Spec;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Durations;
import belt.core.NaturalOrder;
import belt.core.ShellWords;
import belt.core.Words;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Managers;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.Finish;
import belt.operations.machines.machine.AfterCreation;
import belt.operations.machines.machine.Cost;
import belt.operations.machines.machine.CreationOperations;
import belt.operations.machines.machine.HostRequirements;
import belt.operations.machines.machine.MachineOrder;
import belt.operations.machines.machine.MachinePower;
import belt.operations.machines.machine.OnFailure;
import belt.operations.machines.machine.QuotaCheck;
import belt.operations.machines.node.NodeBundles;
import belt.operations.membership.MembershipWiring;
import belt.operations.membership.join.JoinProblem;
import belt.operations.membership.join.JoinRole;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.Providers;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Batch;
import belt.provider.CreatePlan;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSize;
import belt.provider.MachineSpec;
import belt.provider.ProviderType;
import belt.provider.Selection;
import belt.provision.EngineOptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/// `belt create`.
final class Create implements Command {
    private final CreateOptions desired = new CreateOptions();
    private final Opt<Boolean> bare =
            Opt.flag("--bare").help("create machines without installing Docker Engine or beltd");
    private final Opt<JoinRole> join =
            Opt.of("--join", "ROLE", text -> Globals.choice(JoinRole.values(), text))
                    .help("join the cluster on first boot as a worker or manager, without SSH");
    private final Opt<OnFailure> onFailure =
            Opt.of("--on-failure", "WHAT", text -> Globals.choice(OnFailure.values(), text))
                    .orElse(OnFailure.ASK)
                    .help(
                            "action on failure: rollback, keep or ask (default ask, or keep without a terminal)");
    private final Opt<String> keepFailed =
            Opt.maybe("--keep-failed", "DURATION", "24h")
                    .help(
                            "how long to keep failed machines before belt gc can remove them (default 24h)");
    private final Opt<String> budget =
            Opt.text("--budget", "AMOUNT")
                    .help("total cost limit in US dollars, such as 50, 50/month or 0.5/hour");

    @Override
    public Spec spec() {
        var options = new ArrayList<Opt<?>>(List.of(desired.all()));
        options.addAll(List.of(bare, join, onFailure, keepFailed, budget));
        return Spec.of(Spec.Group.MACHINES, "create", "Create machines and provision them as nodes")
                .target(Spec.Target.MACHINES)
                .askingManager()
                .arguments("SIZE [PATTERN…]")
                .options(options.toArray(Opt<?>[]::new))
                .example(
                        "belt create 512mb 'node[1:4]'",
                        "create four machines in the current cluster")
                .example("belt create s-1vcpu-1gb 'w[01:20]' --budget 150", "set a cost limit")
                .example(
                        "belt create 1gb 'w[1:9]' --region ams3,fra1,lon1",
                        "create three machines in each region")
                .example(
                        "belt create 1gb 'w[1:500]' --join worker",
                        "create workers that join without SSH")
                .example("belt create 1gb db --plan", "preview the changes and their cost")
                .note(
                        "belt records each step before performing it. After a failure, a crash or Ctrl-C, repeat"
                                + " the command or run belt resume to continue. To remove the new machines instead, run belt rollback.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var policy = // report wrong values before anything is made
                new AfterCreation.Policy(
                        call.get(onFailure),
                        call.find(keepFailed).map(Durations::parse).orElse(null));
        requireOne(call);
        desired.requireProvider(call);
        List<String> before = call.workspace().clusters();
        ClusterContext clusterContext =
                ClusterContext.currentOrDefault(call.invocation(), desired.namesProvider(call));
        try {
            return run(call, clusterContext, policy);
        } catch (BeltException | InterruptedException e) {
            boolean fresh = !before.contains(clusterContext.cluster().name());
            if (fresh && clusterContext.removeUnused()) {
                call.interrupts().nothingBegun();
            }
            throw e;
        }
    }

    private int run(Call call, ClusterContext clusterContext, AfterCreation.Policy policy)
            throws InterruptedException {
        ProviderType type =
                Providers.require(desired.provider(call, clusterContext), call.io().environment());
        return Execution.planned(call, List::of)
                .noting(() -> plan(call, clusterContext, type))
                .run(() -> create(call, clusterContext, type, policy));
    }

    private void plan(Call call, ClusterContext clusterContext, ProviderType type)
            throws InterruptedException {
        MachineOrder machineOrder =
                new MachinesWiring(clusterContext)
                        .operatorAddress()
                        .guarded(
                                type,
                                desired.machineOrder(call, clusterContext, call.has(bare)),
                                false);
        try (MachineProvider provider =
                clusterContext.providers().open(type.name(), machineOrder.options())) {
            CreatePlan plan = provider.plan(machineOrder.request());
            PlanInputs.add(clusterContext.providers().options(type.name()));
            NodeBundles.of(call.io().environment()).requireFit(plan);
            print(call, type, plan);
            requireRoom(call, provider, plan);
            sayOtherSizes(call, provider, machineOrder, plan);
        }
    }

    private void create(
            Call call,
            ClusterContext clusterContext,
            ProviderType type,
            AfterCreation.Policy policy)
            throws InterruptedException {
        if (!call.has(bare)) {
            LockoutWatch.of(call).requireAccess(clusterContext.cluster());
        }
        HostRequirements needs = HostRequirements.of(type);
        new MachinesWiring(call.invocation()).hostSetup().requireNoBlocker(type);
        new MachinesWiring(call.invocation()).hostSetup().ensurePackages(needs);
        List<String> names = make(call, clusterContext, type, policy);
        List<Machine> made =
                clusterContext.cluster().inventory().machines().stream()
                        .filter(machine -> names.contains(machine.name()))
                        .toList();
        call.out().list(MachineTable.view(clusterContext.cluster()), made);
        call.out().next(next(call, clusterContext, names));
    }

    /// Recommends joining new nodes to a cluster that already runs.
    private String next(Call call, ClusterContext clusterContext, List<String> names)
            throws InterruptedException {
        if (call.find(join).isPresent()) {
            return "belt node ls";
        }
        var managers =
                call.has(bare)
                        ? Managers.NONE
                        : new MachinesWiring(clusterContext).managerSearch().some();
        boolean members = managers.nodesOf(Set.copyOf(names)).size() == names.size();
        List<String> written = call.arguments().subList(1, call.arguments().size());
        return managers.findLeader()
                .filter(_ -> !members)
                .map(leader ->
                        "belt swarm join "
                                + leader
                                + " "
                                + ShellWords.join(written.isEmpty() ? names : written))
                .orElse("belt active " + names.getFirst());
    }

    /// Warns that existing machines keep their size, although another one was requested.
    private static void sayOtherSizes(
            Call call, MachineProvider provider, MachineOrder machineOrder, CreatePlan plan)
            throws InterruptedException {
        if (plan.existing().isEmpty()) {
            return;
        }
        String asked = machineOrder.request().spec().size();
        List<Machine> others =
                provider.list(Selection.cluster()).stream()
                        .filter(each ->
                                plan.existing().contains(each.name())
                                        && !MachinePower.satisfies(provider.type(), each, asked))
                        .toList();
        if (others.isEmpty() || asked.equals("any")) {
            return;
        }
        MachineSize wanted = provider.size(asked);
        var bySize = new TreeMap<String, List<String>>();
        for (Machine machine : others) {
            if (!MachinePower.has(machine, wanted)) {
                bySize.computeIfAbsent(machine.size(), _ -> new ArrayList<>()).add(machine.name());
            }
        }
        bySize.forEach((size, names) ->
                call.out()
                        .warn(
                                String.join(", ", names)
                                        + (names.size() == 1 ? " already exists" : " already exist")
                                        + " with size "
                                        + size
                                        + "; to change the size to "
                                        + wanted.text()
                                        + ", run belt resize "
                                        + wanted.text()
                                        + " "
                                        + String.join(" ", names)));
    }

    private void print(Call call, ProviderType type, CreatePlan plan) {
        var lines = new TreeMap<String, PlannedChange>(NaturalOrder.INSTANCE);
        Phrase setup =
                Phrase.list(
                                call.has(desired.noEngine)
                                        ? Phrase.of("node.without-engine", "beltd")
                                        : Phrase.of("node.with-engine", "engine, beltd"),
                                call.find(join)
                                        .map(role ->
                                                Phrase.of(
                                                        "node.join", "joins as a {0}", role.word()))
                                        .orElse(Phrase.NONE))
                        .when(!call.has(bare));
        for (Batch batch : plan.batches()) {
            String region = batch.spec().region();
            Phrase machine =
                    Phrase.join(
                            " ",
                            List.of(
                                    type.name(),
                                    batch.spec().size(),
                                    region.equals(type.name()) ? "" : region));
            for (String name : batch.names()) {
                lines.put(
                        name,
                        PlannedChange.create("machine", name, Phrase.list(machine, setup))
                                .binding(batch.spec().image()));
            }
        }
        var changes = new ArrayList<>(lines.values());
        plan.existing().stream()
                .sorted()
                .forEach(name -> changes.add(PlannedChange.keep("machine", name, "is there")));
        call.out().planSummary(changes);
        plan.notes().forEach(call.out()::say);
        call.out().term(Cost.of(plan).planned());
    }

    private List<String> make(
            Call call,
            ClusterContext clusterContext,
            ProviderType type,
            AfterCreation.Policy policy)
            throws InterruptedException {
        return LockedRun.toPlan(call, clusterContext, "create")
                .continuedBy("belt resume")
                .get(() -> {
                    try (Progress progress = call.progress("create")) {
                        var finishes = new MembershipWiring(clusterContext).finishes(progress);
                        Finish finish =
                                call.find(join)
                                        .<Finish>map(role ->
                                                new MembershipWiring(clusterContext)
                                                        .joinFinish(progress, role))
                                        .orElseGet(() -> finishes.of(call.has(bare)));
                        MachineOrder wanted =
                                machineOrder(call, clusterContext, type, progress)
                                        .finishedBy(finish);
                        MachineOrder machineOrder =
                                new MachinesWiring(clusterContext)
                                        .operatorAddress()
                                        .guarded(type, wanted, true);
                        List<String> names = machineOrder.request().names();
                        progress.expect(names.size());
                        var creations =
                                new MachinesWiring(clusterContext)
                                        .creations(progress, finishes::firstBoot);
                        List<Creation> earlier = creations.finishFor(machineOrder);
                        try (MachineProvider provider =
                                clusterContext
                                        .providers()
                                        .open(type.name(), machineOrder.options(), progress)) {
                            creations.amend(machineOrder, provider, earlier);
                            CreatePlan plan = creations.plan(machineOrder, provider);
                            requireRoom(call, provider, plan);
                            NodeBundles.of(call.io().environment()).requireFit(plan);
                            plan.notes().forEach(call.out()::say);
                            sayOtherSizes(call, provider, machineOrder, plan);
                            if (plan.count() > 0) {
                                Cost.of(plan)
                                        .agree(
                                                call.prompt(),
                                                call.find(budget).orElse(null),
                                                "Create "
                                                        + Words.count(plan.count(), "machine")
                                                        + " in "
                                                        + clusterContext.cluster().name()
                                                        + "?");
                            }
                            if (plan.count() > 0 && !call.has(bare)) {
                                NodeBundles.requireAny(call.io().environment());
                            }
                            CreationOperations.Made made =
                                    creations.make(machineOrder, provider, plan, earlier);
                            new MachinesWiring(clusterContext)
                                    .afterCreation(progress)
                                    .go(made, policy, finish);
                        }
                        return names;
                    }
                });
    }

    private void requireOne(Call call) {
        if (call.has(bare) && call.find(join).isPresent()) {
            throw new BeltException.InvalidInput(
                    JoinProblem.NOT_TOGETHER,
                    "--bare and --join cannot be used together: joining requires beltd");
        }
    }

    private MachineOrder machineOrder(
            Call call, ClusterContext clusterContext, ProviderType type, Progress progress)
            throws InterruptedException {
        MachineOrder machineOrder = desired.machineOrder(call, clusterContext, call.has(bare));
        if (call.find(join).isEmpty()) {
            return machineOrder;
        }
        CreateRequest request = machineOrder.request();
        if (call.find(join).orElseThrow() == JoinRole.MANAGER) {
            Apis apis = new AccessWiring(clusterContext).apis();
            var managers = new HashSet<>(request.names());
            managers.addAll(
                    apis.machineNodes(
                                    apis.manager().client().nodes().list().stream()
                                            .filter(NodeSummary::manager)
                                            .toList())
                            .byName()
                            .keySet());
            request = request.withSpread(managers);
        }

        MachineSpec spec =
                new MembershipWiring(clusterContext)
                        .joinUserData(progress)
                        .of(
                                request,
                                type,
                                machineOrder.options(),
                                call.find(join).orElseThrow(),
                                EngineOptions.NONE);
        return new MachineOrder(
                machineOrder.provider(),
                request.withSpec(spec),
                machineOrder.options(),
                machineOrder.command(),
                machineOrder.finish());
    }

    private static void requireRoom(Call call, MachineProvider provider, CreatePlan plan)
            throws InterruptedException {
        var quotas = new QuotaCheck();
        quotas.add(provider, plan);
        quotas.require(call.out(), call.again());
    }
}

package belt.operations.machines.machine;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.machines.creation.ClusterLedger;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.OperatorRemoval;
import belt.operations.machines.creation.Stage;
import belt.operations.machines.firewall.KeptRules;
import belt.operations.machines.firewall.SiteRules;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.MachineHostKeys;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.cluster.Providers;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Capability;
import belt.provider.CreatePlan;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSize;
import belt.provider.MachineSpec;
import belt.provider.MachineState;
import belt.provider.ProviderProblem;
import belt.provider.ProviderType;
import belt.provider.Selection;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Makes, starts, stops and removes machines, and keeps inventory, journal and pinned keys in step. The caller holds the
/// cluster's lock.
public final class MachineOperations {
    /// Machines to make.
    ///
    /// @param names expanded
    /// @param size in the provider's spelling
    /// @param region empty = default
    /// @param image empty = default
    /// @param labels node labels
    /// @param options provider options
    public record MachineRequest(
            List<String> names,
            String size,
            String region,
            String image,
            Map<String, String> labels,
            Map<String, String> options) {}

    private static final int FORGET_TRIES = 36;
    private static final Duration FORGET_PAUSE = Duration.ofSeconds(5);

    private final ClusterContext clusterContext;
    private final Progress progress;

    public MachineOperations(ClusterContext clusterContext, Progress progress) {
        this.clusterContext = clusterContext;
        this.progress = progress;
    }

    /// Makes machines, or finishes those that an earlier run left half made. What could not be made stays open for `belt
    /// resume`.
    ///
    /// @param provider the provider's name
    public List<Outcome<Machine>> create(String provider, MachineRequest spec)
            throws InterruptedException {
        var creations = new CreationOperations(clusterContext, progress);
        var machineOrder =
                new OperatorAddress(clusterContext)
                        .guarded(
                                Providers.require(provider, clusterContext.environment()),
                                new MachineOrder(
                                        provider,
                                        request(provider, spec),
                                        spec.options(),
                                        "up",
                                        new BareFinish().details()),
                                true);
        if (Providers.require(provider, clusterContext.environment()).can(Capability.TAGS)) {
            clusterContext
                    .providers()
                    .keepReach(provider, spec.options()); // others keep records of their own
        }
        List<Creation> earlier = creations.finishFor(machineOrder);
        try (MachineProvider open =
                clusterContext.providers().open(provider, machineOrder.options(), progress)) {
            CreationOperations.Made made =
                    creations.make(machineOrder, open, creations.plan(machineOrder, open), earlier);
            made.endIfAllAre(Stage.ADDRESSED);
            remember(made.outcomes());
            clusterContext.cluster().noteMadeByUp(clusterContext.environment().clock());
            return made.outcomes();
        }
    }

    /// Gives own servers on which nothing was installed yet the options of a request.
    ///
    /// @param names those of its machines that are no nodes
    public void amend(String provider, MachineRequest spec, List<String> names)
            throws InterruptedException {
        ClusterState cluster = clusterContext.cluster();
        Set<String> untouched =
                names.stream()
                        .filter(name -> !Files.exists(cluster.serverCertificate(name)))
                        .collect(Collectors.toSet());
        try (MachineProvider open =
                clusterContext.providers().open(provider, spec.options(), progress)) {
            open.amend(request(provider, spec), untouched);
            cluster.inventory()
                    .put(
                            open.list(Selection.cluster()).stream()
                                    .filter(machine -> untouched.contains(machine.name()))
                                    .toList());
        }
    }

    /// The plan for making machines. Every value of the request is checked; nothing is made.
    ///
    /// @throws belt.core.BeltException.InvalidInput for a size, region, image or option that does not exist
    public CreatePlan plan(String provider, MachineRequest spec) throws InterruptedException {
        try (MachineProvider open =
                clusterContext.providers().open(provider, spec.options(), progress)) {
            return open.plan(request(provider, spec));
        }
    }

    /// What a provider is asked for.
    public CreateRequest request(String provider, MachineRequest spec) {
        String key = new WorkspaceWiring(clusterContext).keys().sshPublicKey();
        return CreateRequest.of(
                spec.names(),
                MachineSpec.of(spec.size(), key)
                        .withRegion(spec.region())
                        .withImage(spec.image())
                        .withLabels(
                                clusterContext.providers().withCreator(spec.labels(), provider)));
    }

    private void remember(List<Outcome<Machine>> outcomes) throws InterruptedException {
        List<Machine> made = OutcomeSummary.values(outcomes);
        var hostKeys = new MachineHostKeys(clusterContext.cluster());
        List<Machine> before = clusterContext.cluster().inventory().machines();
        hostKeys.follow(before, made);
        clusterContext.cluster().inventory().put(made);
        hostKeys.pin(withNewKeys(before, made));
        new SiteRules(clusterContext).follow();
    }

    /// Those whose provider reports other host keys than it did. An operator may have accepted another one since: that
    /// one stays pinned.
    private static List<Machine> withNewKeys(List<Machine> before, List<Machine> now) {
        var known = new HashMap<String, List<String>>();
        before.forEach(machine -> known.put(machine.id(), machine.hostKeys()));
        return now.stream()
                .filter(machine -> !machine.hostKeys().equals(known.get(machine.id())))
                .toList();
    }

    public List<Outcome<Machine>> start(Collection<Machine> machines) throws InterruptedException {
        return perProvider(
                machines, Capability.STOP_START, MachineState.ACTIVE, MachineProvider::start);
    }

    public List<Outcome<Machine>> stop(Collection<Machine> machines) throws InterruptedException {
        return perProvider(
                machines, Capability.STOP_START, MachineState.STOPPED, MachineProvider::stop);
    }

    /// Restarts machines: in one call where the provider can, else by stopping and starting.
    public List<Outcome<Machine>> restart(Collection<Machine> machines)
            throws InterruptedException {
        var groups = byProvider(machines);
        boolean all =
                groups.keySet().stream()
                        .allMatch(name ->
                                Providers.require(name, clusterContext.environment())
                                        .can(Capability.RESTART));
        if (all) {
            return perProvider(
                    machines, Capability.RESTART, MachineState.ACTIVE, MachineProvider::restart);
        }
        List<Outcome<Machine>> stopped = stop(machines);
        OutcomeSummary.require(stopped, "were not stopped");
        return start(OutcomeSummary.values(stopped));
    }

    /// Stops machines as if their power was cut.
    public List<Outcome<Machine>> kill(Collection<Machine> machines) throws InterruptedException {
        return perProvider(
                machines, Capability.STOP_START, MachineState.STOPPED, MachineProvider::kill);
    }

    /// Gives machines another size; where their provider requires that, they are stopped already.
    ///
    /// @param size in the providers' spelling
    /// @param state what they are in before it and after it
    public List<Outcome<Machine>> resize(
            Collection<Machine> machines, String size, MachineState state)
            throws InterruptedException {
        return perProvider(
                machines,
                Capability.RESIZE,
                state,
                (provider, those) -> provider.resize(those, provider.size(size)));
    }

    /// Whether a machine is of this size. Local ones are named by what they have.
    public static boolean has(Machine machine, MachineSize size) {
        return machine.size().equals(size.text())
                || machine.provider().equals("local")
                        && machine.memoryBytes() == size.memoryBytes()
                        && machine.cpus() == size.cpus();
    }

    /// Removes machines at their providers, each by its id, recorded before and after; removed ones are deleted from
    /// the inventory, the pinned keys and the creations that are still open.
    public List<Outcome<Machine>> delete(Collection<Machine> machines) throws InterruptedException {
        InstantSource clock = clusterContext.environment().clock();
        var operatorRemoval =
                new OperatorRemoval(ClusterLedger.of(clusterContext.cluster(), clock), clock);
        List<Outcome<Machine>> outcomes =
                operatorRemoval.run(
                        machines,
                        new CreationOperations(clusterContext, progress).open(),
                        name -> clusterContext.providers().open(name, progress));
        new MachineHostKeys(clusterContext.cluster()).forget(OutcomeSummary.values(outcomes));
        outcomes.forEach(outcome -> explainImported(outcome, machines));
        new SiteRules(clusterContext).follow();
        return outcomes;
    }

    /// belt removes at a cloud only what carries its tag. An imported machine carries none.
    private static void explainImported(Outcome<Machine> outcome, Collection<Machine> machines) {
        if (outcome instanceof Outcome.Failed<Machine>(var name, var problem)
                && problem.code() == ProviderProblem.NOT_OURS) {
            machines.stream()
                    .filter(machine -> machine.name().equals(name))
                    .filter(machine -> machine.labels().containsKey(MachineLabels.IMPORTED))
                    .forEach(machine ->
                            problem.withDetail(
                                            name
                                                    + " was imported: remove "
                                                    + machine.id()
                                                    + " at "
                                                    + machine.provider()
                                                    + " itself, then let belt forget it")
                                    .withRemedy("belt machine rm -f " + name));
        }
    }

    /// Removes the resources that providers made for the cluster beside its machines, of which none may be left.
    /// Listings may show removed machines for a while. An unreachable provider keeps nothing that costs money, and is
    /// reported.
    ///
    /// @return the providers that could not be reached
    public List<String> forgetCluster() throws InterruptedException {
        var silent = new ArrayList<String>();
        for (String name : clusterContext.providers().used()) {
            try (MachineProvider provider = clusterContext.providers().open(name, progress)) {
                forget(provider);
                new KeptRules(clusterContext).forget(name);
            } catch (BeltException.MissingCredentials | BeltException.Unreachable e) {
                silent.add(name);
                clusterContext
                        .out()
                        .warn(
                                "provider "
                                        + name
                                        + " could not be asked to forget the cluster: "
                                        + e.getMessage());
            }
        }
        return List.copyOf(silent);
    }

    /// The same after a rollback has removed the last machine of a create, if nothing else exists or is in progress.
    public void forgetIfEmpty() throws InterruptedException {
        boolean empty =
                new CreationOperations(clusterContext, progress).open().isEmpty()
                        && new WorkspaceWiring(clusterContext)
                                .listing()
                                .look(false)
                                .machines()
                                .isEmpty();
        if (empty) {
            forgetCluster();
        }
    }

    private void forget(MachineProvider provider) throws InterruptedException {
        for (int tries = 1; ; tries++) {
            try {
                provider.forgetCluster();
                return;
            } catch (BeltException.Refused e) {
                boolean listed = e.code() == ProviderProblem.STILL_HAS_MACHINES;
                if (!listed || tries == FORGET_TRIES || !provider.type().can(Capability.TAGS)) {
                    throw e;
                }
                clusterContext
                        .providers()
                        .around(progress)
                        .waiting()
                        .pause(FORGET_PAUSE, "the machines to be gone");
            }
        }
    }

    private interface Change {
        List<Outcome<Machine>> apply(MachineProvider provider, Collection<Machine> machines)
                throws InterruptedException;
    }

    private List<Outcome<Machine>> perProvider(
            Collection<Machine> machines, Capability needed, MachineState wanted, Change change)
            throws InterruptedException {
        var groups = byProvider(machines);
        for (String name : groups.keySet()) { // check all before changing the first
            ProviderType type = Providers.require(name, clusterContext.environment());
            if (!type.can(needed)) {
                throw needed.missing(type);
            }
        }
        var outcomes = new ArrayList<Outcome<Machine>>();
        for (var group : groups.entrySet()) {
            try (MachineProvider provider =
                    clusterContext.providers().open(group.getKey(), progress)) {
                outcomes.addAll(
                        new StateWaiter(clusterContext, progress)
                                .await(
                                        provider,
                                        wanted,
                                        change.apply(provider, group.getValue()),
                                        needed == Capability.RESTART));
            }
        }
        remember(outcomes);
        return outcomes;
    }

    private static Map<String, List<Machine>> byProvider(Collection<Machine> machines) {
        var groups = new LinkedHashMap<String, List<Machine>>();
        machines.forEach(machine ->
                groups.computeIfAbsent(machine.provider(), _ -> new ArrayList<>()).add(machine));
        return groups;
    }

    /// A state as it stands in tables.
    public static String word(MachineState state) {
        return state.name().toLowerCase(Locale.ROOT);
    }
}

package belt.operations.machines.machine;

import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.Stage;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Capability;
import belt.provider.CreatePlan;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.Selection;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Plans and creates the machines of a request. The caller holds the cluster's lock.
public final class MachineCreator {
    /// Machines to make.
    ///
    /// @param names expanded
    /// @param size in the provider's spelling
    /// @param region empty = default
    /// @param image empty = default
    /// @param labels node labels
    /// @param options provider options
    /// @param spread see {@link CreateRequest#spread}
    public record MachineRequest(
            List<String> names,
            String size,
            String region,
            String image,
            Map<String, String> labels,
            Map<String, String> options,
            Set<String> spread) {
        public MachineRequest(
                List<String> names,
                String size,
                String region,
                String image,
                Map<String, String> labels,
                Map<String, String> options) {
            this(names, size, region, image, labels, options, Set.of());
        }
    }

    private final ClusterState cluster;
    private final ClusterProviders providers;
    private final ClusterKeys keys;
    private final CreationOperations creations;
    private final OperatorAddress operatorAddress;
    private final InventoryUpdates inventory;
    private final InstantSource clock;
    private final Progress progress;

    public MachineCreator(
            ClusterState cluster,
            ClusterProviders providers,
            ClusterKeys keys,
            CreationOperations creations,
            OperatorAddress operatorAddress,
            InventoryUpdates inventory,
            InstantSource clock,
            Progress progress) {
        this.cluster = cluster;
        this.providers = providers;
        this.keys = keys;
        this.creations = creations;
        this.operatorAddress = operatorAddress;
        this.inventory = inventory;
        this.clock = clock;
        this.progress = progress;
    }

    /// Makes machines, or finishes those that an earlier run left half made. What could not be made stays open for `belt
    /// resume`.
    ///
    /// @param provider the provider's name
    public List<Outcome<Machine>> create(String provider, MachineRequest spec)
            throws InterruptedException {
        return create(order(provider, spec), _ -> true, _ -> {});
    }

    /// The same, but buys only what the operator was shown.
    ///
    /// @throws belt.core.BeltException.Conflict if the provider's offer has changed since
    public List<Outcome<Machine>> create(String provider, MachineRequest spec, Quote shown)
            throws InterruptedException {
        return create(order(provider, spec), shown);
    }

    /// The same for any order. If its machines join by themselves, the creation stays open until the caller ends it.
    public List<Outcome<Machine>> create(MachineOrder order, Quote shown)
            throws InterruptedException {
        return create(order, shown::allowsResuming, shown::requireCovers);
    }

    /// Waits until the machines of an order with tickets are active, and replaces those that the provider fails to create.
    public List<Outcome<Machine>> awaitActive(Creation creation) throws InterruptedException {
        List<Outcome<Machine>> outcomes = creations.resume(creation).outcomes();
        inventory.remember(outcomes);
        return outcomes;
    }

    /// An order for machines on which nothing is installed.
    public MachineOrder order(String provider, MachineRequest spec) {
        return new MachineOrder(
                provider,
                request(provider, spec),
                spec.options(),
                "up",
                new BareFinish().details());
    }

    private List<Outcome<Machine>> create(
            MachineOrder wanted, Predicate<Creation> resumable, Consumer<CreatePlan> check)
            throws InterruptedException {
        String provider = wanted.provider();
        var machineOrder = operatorAddress.guarded(providers.type(provider), wanted, true);
        if (providers.type(provider).can(Capability.TAGS)) {
            providers.keepReach(provider, wanted.options()); // others keep records of their own
        }
        List<Creation> earlier = creations.finishFor(machineOrder, resumable);
        try (MachineProvider open = providers.open(provider, machineOrder.options(), progress)) {
            CreatePlan plan = creations.plan(machineOrder, open);
            check.accept(plan);
            CreationOperations.Made made = creations.make(machineOrder, open, plan, earlier);
            if (made.creation().filter(Creation::leavesStragglers).isEmpty()) {
                made.endIfAllAre(Stage.ADDRESSED);
            }
            inventory.remember(made.outcomes());
            cluster.noteMadeByUp(clock);
            return made.outcomes();
        }
    }

    /// Gives own servers on which nothing was installed yet the options of a request.
    ///
    /// @param names those of its machines that are no nodes
    public void amend(String provider, MachineRequest spec, List<String> names)
            throws InterruptedException {
        Set<String> untouched =
                names.stream()
                        .filter(name -> !Files.exists(cluster.serverCertificate(name)))
                        .collect(Collectors.toSet());
        try (MachineProvider open = providers.open(provider, spec.options(), progress)) {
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
        try (MachineProvider open = providers.open(provider, spec.options(), progress)) {
            return creations.plan(request(provider, spec), open);
        }
    }

    /// The same, and adds the plan to a check of quotas.
    public CreatePlan plan(String provider, MachineRequest spec, QuotaCheck quotas)
            throws InterruptedException {
        try (MachineProvider open = providers.open(provider, spec.options(), progress)) {
            CreatePlan plan = creations.plan(request(provider, spec), open);
            quotas.add(open, plan);
            return plan;
        }
    }

    /// What a provider is asked for.
    public CreateRequest request(String provider, MachineRequest spec) {
        String key = keys.sshPublicKey();
        return CreateRequest.of(
                        spec.names(),
                        MachineSpec.of(spec.size(), key)
                                .withRegion(spec.region())
                                .withImage(spec.image())
                                .withLabels(providers.withCreator(spec.labels(), provider)))
                .withSpread(spec.spread());
    }
}

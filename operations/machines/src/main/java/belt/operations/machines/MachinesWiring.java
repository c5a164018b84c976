package belt.operations.machines;

import belt.client.NodeSummary;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.FirstBoot;
import belt.operations.machines.firewall.ClusterFirewall;
import belt.operations.machines.firewall.KeptRules;
import belt.operations.machines.firewall.LockoutCheck;
import belt.operations.machines.firewall.ManagerRules;
import belt.operations.machines.firewall.OperatorRanges;
import belt.operations.machines.firewall.RangeRequest;
import belt.operations.machines.firewall.SiteRules;
import belt.operations.machines.machine.AfterCreation;
import belt.operations.machines.machine.CreationOperations;
import belt.operations.machines.machine.HostSetup;
import belt.operations.machines.machine.InventoryUpdates;
import belt.operations.machines.machine.MachineCreator;
import belt.operations.machines.machine.MachinePower;
import belt.operations.machines.machine.MachineRemover;
import belt.operations.machines.machine.OperatorAddress;
import belt.operations.machines.machine.Rollout;
import belt.operations.machines.machine.StateWaiter;
import belt.operations.machines.node.BundleLayer;
import belt.operations.machines.node.EngineMove;
import belt.operations.machines.node.ManagerNews;
import belt.operations.machines.node.ManagerSearch;
import belt.operations.machines.node.NodeBundles;
import belt.operations.machines.node.NodeProvisioning;
import belt.operations.machines.node.ProvisionFinish;
import belt.operations.machines.node.ServerCertificates;
import belt.operations.machines.node.WireGuardSetup;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.state.ClusterState;
import belt.provider.MachineProvider;
import belt.provider.PortRange;
import belt.provision.NodeProvisioner;
import belt.provision.facts.FactsReader;
import belt.provision.step.BundleCarrier;
import belt.provision.step.StepRunner;
import belt.templates.NodeFileRenderer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Builds the classes of the `machines` subject for a command.
public final class MachinesWiring {
    /// A new machine may accept connections before its first boot has installed the SSH key.
    private static final Duration REFUSED_KEY_GRACE = Duration.ofSeconds(20);

    private final Invocation context;
    private final WorkspaceWiring workspace;
    private final AccessWiring access;

    /// For the cluster that the command works on.
    public MachinesWiring(Invocation context) {
        this.context = context;
        this.workspace = new WorkspaceWiring(context);
        this.access = new AccessWiring(context);
    }

    /// For the given cluster.
    public MachinesWiring(Invocation invocation, ClusterState cluster) {
        this(ClusterContext.lazy(invocation, cluster));
    }

    public ManagerSearch managerSearch() {
        return new ManagerSearch(
                context.cluster(), access.apis(), context.environment().clock(), context.out());
    }

    public KeptRules keptRules() {
        return new KeptRules(context.cluster(), workspace.providers(), context.out());
    }

    public SiteRules siteRules() {
        return new SiteRules(context.cluster(), keptRules(), context.out());
    }

    public ManagerRules managerRules() {
        return new ManagerRules(
                context.cluster(), workspace.providers(), keptRules(), siteRules(), context.out());
    }

    public ClusterFirewall firewall(
            MachineProvider provider,
            RangeRequest request,
            Optional<List<PortRange>> published,
            Optional<List<NodeSummary>> nodes) {
        return new ClusterFirewall(
                context.cluster(),
                keptRules(),
                siteRules(),
                provider,
                operatorRanges(),
                request,
                published,
                nodes);
    }

    public OperatorRanges operatorRanges() {
        return new OperatorRanges(
                context.cluster(), workspace.providers(), keptRules(), context.out());
    }

    public LockoutCheck lockoutCheck() {
        return new LockoutCheck(
                context.cluster(),
                workspace.providers(),
                operatorRanges(),
                machine -> operatorAddress().findTowards(machine),
                context.environment(),
                context.out());
    }

    public OperatorAddress operatorAddress() {
        return new OperatorAddress(
                context.cluster(),
                workspace.providers(),
                access.ssh(),
                context.environment(),
                context.prompt(),
                context.out());
    }

    public HostSetup hostSetup() {
        return new HostSetup(
                context.environment(), context.prompt(), context.out(), context.command());
    }

    /// Refuses to resume creations whose machines join by themselves.
    public CreationOperations creations(Progress progress) {
        return creations(progress, CreationOperations::asWritten);
    }

    public CreationOperations creations(Progress progress, Function<Creation, FirstBoot> boots) {
        return new CreationOperations(
                context.cluster(),
                workspace.providers(),
                workspace.keys(),
                keptRules(),
                siteRules(),
                this::managerNames,
                context.environment().clock(),
                context.limits(),
                context.interrupts(),
                progress,
                boots,
                BundleLayer.source(NodeBundles.of(context.environment())));
    }

    private Set<String> managerNames() throws InterruptedException {
        var apis = access.apis();
        return SiteRules.managers(apis.machineNodes(apis.recentManager().nodes().list()));
    }

    public AfterCreation afterCreation(Progress progress) {
        return new AfterCreation(
                context.cluster(),
                creations(progress),
                remover(progress),
                context.environment(),
                context.prompt(),
                context.out(),
                progress);
    }

    public MachineCreator creator(Progress progress) {
        return creator(progress, CreationOperations::asWritten);
    }

    public MachineCreator creator(Progress progress, Function<Creation, FirstBoot> boots) {
        return new MachineCreator(
                context.cluster(),
                workspace.providers(),
                workspace.keys(),
                creations(progress, boots),
                operatorAddress(),
                inventoryUpdates(),
                context.environment().clock(),
                progress);
    }

    public MachinePower power(Progress progress) {
        return new MachinePower(
                workspace.providers(),
                new StateWaiter(
                        workspace.providers(),
                        context.environment().clock(),
                        context.limits().timeout(),
                        progress),
                inventoryUpdates(),
                progress);
    }

    public MachineRemover remover(Progress progress) {
        return new MachineRemover(
                context.cluster(),
                workspace.providers(),
                workspace.listing(),
                keptRules(),
                siteRules(),
                context.environment().clock(),
                context.out(),
                progress);
    }

    private InventoryUpdates inventoryUpdates() {
        return new InventoryUpdates(context.cluster(), siteRules());
    }

    public Rollout carefulRollout() {
        return Rollout.careful(context.limits(), context.interrupts());
    }

    public NodeProvisioning provisioning(Progress progress) {
        return new NodeProvisioning(
                context.cluster(),
                access.ssh(),
                access.apis(),
                new ServerCertificates(
                        context.cluster(), workspace.keys(), context.workspace(), context.prompt()),
                NodeBundles.of(context.environment()),
                () ->
                        new NodeProvisioner(
                                new FactsReader(context.environment().clock()),
                                new NodeFileRenderer(),
                                new StepRunner(BundleCarrier.upload())),
                managerNews(),
                new NodeProvisioner.Limits(
                        context.limits().parallel(),
                        context.limits().timeout(),
                        REFUSED_KEY_GRACE,
                        context.interrupts()),
                context.out(),
                progress);
    }

    private ManagerNews managerNews() {
        return new ManagerNews(
                context.cluster(),
                access.apis(),
                () -> provisioning(Progress.NONE),
                context.out(),
                context.limits().parallel());
    }

    public ProvisionFinish provisionFinish(Progress progress) {
        return new ProvisionFinish(provisioning(progress));
    }

    public EngineMove engineMove() {
        return new EngineMove(
                context.cluster(), access.ssh(), context.environment().clock(), context.prompt());
    }

    public WireGuardSetup wireGuard() {
        return new WireGuardSetup(
                context.cluster(),
                access.ssh(),
                context.environment().clock(),
                context.out(),
                context.interrupts(),
                context.limits().parallel());
    }
}

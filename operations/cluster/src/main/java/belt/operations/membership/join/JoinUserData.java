package belt.operations.membership.join;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.ManagerPlace;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.machines.creation.UserDataParts;
import belt.operations.machines.machine.MachineOrder;
import belt.operations.machines.node.NodeBundles;
import belt.operations.machines.node.NodeProvisioning;
import belt.operations.machines.node.WireGuardSetup;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Capability;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.ProviderType;
import belt.provider.Site;
import belt.provision.BundleCache;
import belt.provision.EngineOptions;
import belt.provision.JoinScript;
import belt.provision.SysctlProfile;
import belt.provision.ssh.SshClient;
import belt.provision.step.NodeBundle;
import belt.templates.NodeFileRenderer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Prepares machines that join by themselves, before they are requested: managers that serve the node bundles, and the
/// script for the machines' first boot.
public final class JoinUserData {
    private static final List<String> ARCHITECTURES = List.of("x86_64", "aarch64");

    private final ClusterState cluster;
    private final ClusterProviders providers;
    private final Apis apis;
    private final ClusterSsh ssh;
    private final Supplier<SiteSurvey> surveys;
    private final WireGuardSetup wireGuard;
    private final NodeBundles nodeBundles;
    private final Progress progress;
    private boolean staged;
    private boolean tunnels;
    private List<ManagerPlace> joiningManagers = List.of();

    /// @param progress shows what takes time
    public JoinUserData(
            ClusterState cluster,
            ClusterProviders providers,
            Apis apis,
            ClusterSsh ssh,
            Supplier<SiteSurvey> surveys,
            WireGuardSetup wireGuard,
            NodeBundles nodeBundles,
            Progress progress) {
        this.cluster = cluster;
        this.providers = providers;
        this.apis = apis;
        this.ssh = ssh;
        this.surveys = surveys;
        this.wireGuard = wireGuard;
        this.nodeBundles = nodeBundles;
        this.progress = progress;
    }

    /// The operator's spec with the user data that makes machines join; it holds placeholders and no secret.
    ///
    /// @param options of the provider
    /// @param engineOptions those of their group in the cluster file
    /// @throws BeltException if the provider has no user data, no manager answers, or none can receive the bundles
    /// @throws BeltException.InvalidInput if their sites cannot join this cluster
    public MachineSpec of(
            CreateRequest request,
            ProviderType type,
            Map<String, String> options,
            JoinRole role,
            EngineOptions engineOptions)
            throws InterruptedException {
        MachineSpec spec =
                request.spec().userData().isEmpty()
                        ? request.spec().withUserData(providers.userData(type, options))
                        : request.spec();
        if (!type.can(Capability.USER_DATA)) {
            throw Capability.USER_DATA
                    .missing(type)
                    .withRemedy("create the machines without --join, then run belt join");
        }
        ClusterClient manager = apis.manager().client();
        List<NodeBundle> bundles = bundles();
        List<NodeSummary> nodes = manager.nodes().list();
        SiteSurvey survey = surveys.get().withMembers(nodes);
        var labels = new ArrayList<>(NodeProvisioning.nodeLabels(spec.labels()));
        List<Site> sites;
        try (MachineProvider provider = providers.open(type.name(), options, progress)) {
            sites = survey.addPlanned(provider, request, role == JoinRole.MANAGER);
            provider.nodeLabels().forEach((key, value) -> labels.add(key + "=" + value));
        }
        prepareSites(survey);
        var managers = new ArrayList<>(ManagerPlace.of(cluster, nodes));
        managers.addAll(joiningManagers);
        List<JoinScript.Manager> inOneSite =
                Stream.concat(
                                manager.system().node().managers().stream(),
                                joiningManagers.stream().map(each -> each.socketFrom(each.site())))
                        .map(JoinScript.Manager::near)
                        .toList();
        if (!staged && apis.findOwnNode().isEmpty()) { // else belt up has done it
            shelve(nodes, bundles);
            staged = true;
        }
        boolean engine = !MachineLabels.NO_ENGINE.equals(spec.labels().get(MachineLabels.ENGINE));
        var script =
                new JoinScript(
                        cluster.name(),
                        places(request, sites, site -> tunnels ? from(site, managers) : inOneSite),
                        tunnels || survey.hasExposedMember(),
                        manager.cluster().rootPem(),
                        bundles,
                        engine,
                        labels,
                        SysctlProfile.ofCluster(nodes.size() + request.names().size()),
                        operatorScript(spec),
                        engineOptions);
        String ours = script.text(new NodeFileRenderer());
        return spec.withUserData(together(ours, spec.userData()));
    }

    /// Announces several orders of workers, so that the first ones install WireGuard if a later one adds a site.
    public void expect(List<MachineOrder> orders) throws InterruptedException {
        SiteSurvey survey = surveys.get().withMembers(apis.manager().client().nodes().list());
        for (MachineOrder order : orders) {
            try (MachineProvider provider =
                    providers.open(order.provider(), order.options(), progress)) {
                survey.addPlanned(provider, order.request(), false);
            }
        }
        prepareSites(survey);
    }

    /// Adds machines that are about to become managers to those that new machines contact.
    public void expectManagers(List<Machine> machines) {
        ClusterSites sites = ClusterSites.of(cluster);
        joiningManagers =
                machines.stream()
                        .map(each ->
                                new ManagerPlace(
                                        each.name(),
                                        sites.network(each).site(),
                                        sites.clusterAddress(each).orElseThrow(),
                                        sites.publicAddress(each)))
                        .toList();
    }

    private void prepareSites(SiteSurvey survey) throws InterruptedException {
        survey.require();
        if (!tunnels && survey.becomesSeveral()) {
            progress.note("installing WireGuard on the cluster's nodes");
            wireGuard.run();
        }
        tunnels |= survey.several();
    }

    private static List<JoinScript.Manager> from(String site, List<ManagerPlace> managers) {
        return ManagerPlace.reachedFrom(site, managers).stream()
                .map(each ->
                        new JoinScript.Manager(each.socketFrom(site), each.socketFrom(each.site())))
                .toList();
    }

    /// @param sites one for each region of the request; none for the default site
    /// @param managers their addresses for a site
    static List<JoinScript.Place> places(
            CreateRequest request,
            List<Site> sites,
            Function<String, List<JoinScript.Manager>> managers) {
        if (sites.isEmpty()) {
            return List.of(
                    new JoinScript.Place("", new Site("", List.of(), true), managers.apply("")));
        }
        List<String> regions = request.regions().stream().distinct().toList();
        var places = new ArrayList<JoinScript.Place>();
        for (Site site : sites) {
            String region = places.size() < regions.size() ? regions.get(places.size()) : "";
            places.add(new JoinScript.Place(region, site, managers.apply(site.name())));
        }
        return places;
    }

    /// The operator's script is embedded in belt's; anything else, such as `#cloud-config`, is a part of its own.
    static String together(String ours, String operators) {
        return operators.isEmpty() || operators.startsWith("#!")
                ? ours
                : UserDataParts.of(operators, ours);
    }

    private static String operatorScript(MachineSpec spec) {
        return spec.userData().startsWith("#!") ? spec.userData() : "";
    }

    /// Gives the managers the bundles now, so that later machines need not wait for that.
    public void prepare() throws InterruptedException {
        shelve(apis.manager().client().nodes().list(), bundles());
    }

    /// Makes sure that at least one manager serves a bundle. From now on, {@link #of} stages nothing by itself.
    public void stageOnce(NodeBundle bundle) throws InterruptedException {
        staged = true;
        List<NodeSummary> managers =
                apis.manager().client().nodes().list(Map.of("role", List.of("manager"))).stream()
                        .filter(NodeSummary::reachable)
                        .toList();
        MachineNodes mapping = MachineNodes.of(cluster, managers);
        List<Machine> machines =
                managers.stream().flatMap(node -> mapping.findMachine(node).stream()).toList();
        SshClient client = ssh.client(machines);
        List<Outcome<Boolean>> outcomes =
                new Fanout(machines.size())
                        .run(
                                machines.stream()
                                        .map(machine ->
                                                new Fanout.Job<>(
                                                        machine.name(),
                                                        () -> offer(client, machine, bundle)))
                                        .toList());
        if (OutcomeSummary.values(outcomes).contains(true)) {
            return;
        }
        for (int i = 0; i < machines.size(); i++) {
            if (outcomes.get(i) instanceof Outcome.Done<Boolean>) {
                put(client, machines.get(i), List.of(bundle));
                return;
            }
        }
        OutcomeSummary.require(outcomes, "cannot serve node bundles");
    }

    private static boolean offer(SshClient client, Machine machine, NodeBundle bundle)
            throws InterruptedException {
        try (var session = client.connect(ClusterSsh.target(machine))) {
            return BundleCache.offer(session, bundle);
        }
    }

    /// Those that joining machines may get.
    public List<NodeBundle> bundles() {

        return ARCHITECTURES.stream().flatMap(arch -> nodeBundles.find(arch).stream()).toList();
    }

    /// Copies the bundles to every manager that is a machine on record, so that any of them can serve them.
    private void shelve(List<NodeSummary> nodes, List<NodeBundle> bundles)
            throws InterruptedException {
        MachineNodes mapping = MachineNodes.of(cluster, nodes);
        List<Machine> managers =
                nodes.stream()
                        .filter(NodeSummary::manager)
                        .flatMap(node -> mapping.findMachine(node).stream())
                        .toList();
        SshClient client = ssh.client(managers);
        Stream<Fanout.Job<Boolean>> jobs =
                managers.stream()
                        .map(machine ->
                                new Fanout.Job<>(
                                        machine.name(), () -> put(client, machine, bundles)));
        List<Outcome<Boolean>> outcomes = new Fanout(4).run(jobs.toList());
        boolean any = outcomes.stream().anyMatch(each -> each instanceof Outcome.Done<Boolean>);
        for (Outcome<Boolean> outcome : outcomes) {
            if (outcome instanceof Outcome.Failed<Boolean>(var name, var problem)) {
                if (!any) {
                    throw problem;
                }
                progress.note(name + " cannot serve node bundles: " + problem.getMessage());
            }
        }
    }

    private boolean put(SshClient client, Machine machine, List<NodeBundle> bundles)
            throws InterruptedException {
        progress.note("staging the node bundle on " + machine.name());
        try (var session = client.connect(ClusterSsh.target(machine))) {
            session.requireRoot();
            for (NodeBundle bundle : bundles) {
                BundleCache.put(session, bundle);
            }
            return true;
        }
    }
}

package belt.operations.machines.node;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.core.Words;
import belt.core.spot.SpotLabels;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.machines.creation.Stage;
import belt.operations.machines.creation.StageLog;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.cluster.HelloSource;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.TranslatedServers;
import belt.operations.workspace.invocation.Risk;
import belt.pki.OperatorCa;
import belt.pki.Pem;
import belt.provider.IpAddress;
import belt.provider.Machine;
import belt.provision.EngineOptions;
import belt.provision.NodeAddresses;
import belt.provision.NodeProvisioner;
import belt.provision.NodeSpec;
import belt.provision.NodeStage;
import belt.provision.SysctlProfile;
import belt.provision.WantedNetwork;
import belt.provision.facts.FactsReader;
import belt.provision.facts.HostFacts;
import belt.provision.image.ImageArchive;
import belt.provision.step.BundleCarrier;
import belt.provision.step.Plan;
import belt.provision.step.StepEvent;
import belt.provision.step.StepRunner;
import belt.provision.system.NodePaths;
import belt.provision.system.SystemRelease;
import belt.templates.NodeFileRenderer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Turns machines into nodes: engine, certificates, bundle, kernel settings, beltd. Running it again does what is left.
public final class NodeProvisioning {
    /// The prefix of labels that are for belt and not for the node.
    private static final String OWN = "belt.";

    private final ClusterContext clusterContext;
    private final Progress progress;
    private final NodeBundles bundles;
    private boolean freshCertificates;
    private boolean hello;
    private boolean keepVersions;
    private boolean restart;
    private boolean serversRun;
    private Optional<SystemRelease> system = Optional.empty();
    private Map<String, SystemRelease> systems = Map.of();
    private EngineOptions engineOptions = EngineOptions.NONE;
    private StageLog log = StageLog.none();

    public NodeProvisioning(ClusterContext clusterContext, Progress progress) {
        this.clusterContext = clusterContext;
        this.progress = progress;
        this.bundles = NodeBundles.of(clusterContext.environment());
    }

    /// Gives each machine a new server certificate, however young the present one is.
    public NodeProvisioning withFreshCertificates() {
        freshCertificates = true;
        return keepingVersions(true);
    }

    /// Leaves each node the version of beltd that it has.
    public NodeProvisioning keepingVersions(boolean wanted) {
        keepVersions = wanted;
        return this;
    }

    /// Restarts beltd also where nothing of it changes.
    public NodeProvisioning restarting(boolean wanted) {
        restart = wanted;
        return this;
    }

    /// Uses the packages of this system, whatever the machines say of themselves; they keep the choice.
    public NodeProvisioning withSystem(SystemRelease chosen) {
        system = Optional.of(chosen);
        return this;
    }

    /// As {@link #withSystem}, for some machines by their names.
    public NodeProvisioning withSystems(Map<String, SystemRelease> chosen) {
        systems = Map.copyOf(chosen);
        return this;
    }

    /// Gives the engines settings and a proxy, which they keep.
    public NodeProvisioning withEngine(EngineOptions options) {
        engineOptions = options;
        return this;
    }

    /// Gives machines of every provider the image `hello`.
    public NodeProvisioning withHello(boolean wanted) {
        hello = wanted;
        return this;
    }

    /// Does not wait for own servers to start: one that does not answer more likely has a wrong address.
    public NodeProvisioning withRunningServers() {
        serversRun = true;
        return this;
    }

    /// Writes down how far each machine is.
    public NodeProvisioning withLog(StageLog where) {
        log = where;
        return this;
    }

    /// What provisioning would do on each machine. Changes nothing; images are not compared.
    ///
    /// @return one outcome a machine
    public List<Outcome<Plan>> pending(Collection<Machine> machines) throws InterruptedException {
        var keys = new WorkspaceWiring(clusterContext).keys();
        OperatorCa ca = keys.operatorCa();
        var requests = new ArrayList<NodeProvisioner.NodeRequest>();
        int nodes = clusterContext.cluster().inventory().machines().size();
        Function<Machine, WantedNetwork> networks = networks(machines);
        for (Machine machine : machines) {
            WantedNetwork network = networks.apply(machine);
            NodeSpec spec =
                    spec(
                            machine,
                            network,
                            List.of(),
                            nodes,
                            facts -> renewal(machine, network, facts, keys, ca));
            requests.add(new NodeProvisioner.NodeRequest(ClusterSsh.target(machine), spec));
        }
        return provisioner()
                .plans(
                        new AccessWiring(clusterContext).ssh().reader(machines),
                        requests,
                        clusterContext.limits().parallel());
    }

    private NodeProvisioner provisioner() {
        return new NodeProvisioner(
                new FactsReader(clusterContext.environment().clock()),
                new NodeFileRenderer(),
                new StepRunner(BundleCarrier.upload()));
    }

    /// @return one outcome a machine
    public List<Outcome<NodeProvisioner.Provisioned>> provision(Collection<Machine> machines)
            throws InterruptedException {
        var keys = new WorkspaceWiring(clusterContext).keys();
        OperatorCa ca = keys.operatorCa();
        keys.ensureClientCertificate(System.getProperty("user.name", "operator"));
        var specs = new ArrayList<NodeProvisioner.NodeRequest>();
        List<ImageArchive> images = images(machines);
        int nodes =
                Math.max(machines.size(), clusterContext.cluster().inventory().machines().size());
        Function<Machine, WantedNetwork> networks = networks(machines);
        for (Machine machine : machines) {
            WantedNetwork network = networks.apply(machine);
            specs.add(
                    new NodeProvisioner.NodeRequest(
                            ClusterSsh.target(machine),
                            spec(
                                    machine,
                                    network,
                                    images,
                                    nodes,
                                    facts -> certificate(machine, network, facts, keys, ca)),
                            !(serversRun && Nodes.isExternal(machine))));
        }
        var limits =
                new NodeProvisioner.Limits(
                        clusterContext.limits().parallel(),
                        clusterContext.limits().timeout(),
                        Duration.ofSeconds(20),
                        clusterContext.interrupts());
        var byName = new HashMap<String, Machine>();
        machines.forEach(machine -> byName.put(machine.name(), machine));
        List<Outcome<NodeProvisioner.Provisioned>> outcomes =
                provisioner()
                        .provision(
                                new AccessWiring(clusterContext).ssh().client(machines),
                                specs,
                                limits,
                                listener(byName));
        new ManagerNews(clusterContext).after(outcomes);
        return outcomes;
    }

    private Function<Machine, WantedNetwork> networks(Collection<Machine> machines) {
        ClusterSites sites = ClusterSites.of(clusterContext.cluster());
        var names = new HashSet<>(sites.names());
        machines.forEach(machine -> names.add(sites.network(machine).site()));
        return machine ->
                new WantedNetwork(
                        ClusterSsh.target(machine).host(),
                        sites.network(machine),
                        names.size() > 1);
    }

    private synchronized void ended(
            Outcome<NodeProvisioner.Provisioned> outcome, Map<String, Machine> byName) {
        switch (outcome) {
            case Outcome.Done<NodeProvisioner.Provisioned>(var node, var done) -> {
                Machine machine = Objects.requireNonNull(byName.get(node));
                Nodes.markProvisioned(clusterContext.cluster(), machine);
                remember(machine, done.addresses());
                progress.done(node, done.changed() ? "node is ready" : "nothing to do");
                done.warnings().forEach(text -> clusterContext.out().warn(node + ": " + text));
                done.notes().forEach(note -> clusterContext.out().detail(node + ": " + note));
            }
            case Outcome.Failed<NodeProvisioner.Provisioned>(var node, var problem) -> {
                log.failed(node, problem);
                progress.failed(node, String.valueOf(problem.getMessage()));
            }
        }
    }

    private void remember(Machine machine, NodeAddresses addresses) {
        new TranslatedServers(clusterContext.cluster())
                .record(
                        machine,
                        Optional.of(addresses.cluster()).filter(_ -> addresses.translated()));
        if (!addresses.site().isEmpty() && !Nodes.isExternal(machine)) {
            ClusterSites.mark(
                    clusterContext
                            .cluster()); // a folder that belt adopt has made anew lacks the mark
        }
    }

    private NodeProvisioner.Listener listener(Map<String, Machine> byName) {
        return new NodeProvisioner.Listener(
                waiting -> {
                    // the reason of one attempt is shown until the next one has its own
                    if (waiting.attempt() == 1 || waiting.reason().isPresent()) {
                        progress.step(
                                waiting.target().node(),
                                "waiting for SSH"
                                        + waiting.reason().map(why -> " (" + why + ")").orElse(""));
                    }
                },
                progress::step,
                event -> {
                    if (event.state() == StepEvent.State.STARTED && event.number() == 1) {
                        progress.state(
                                event.node(), "setting up: " + Words.count(event.of(), "step"));
                    }
                    if (event.state() == StepEvent.State.STARTED
                            || event.state() == StepEvent.State.PROGRESS) {
                        progress.step(
                                event.node(),
                                event.step().summary()
                                        + " ("
                                        + event.number()
                                        + " of "
                                        + event.of()
                                        + ")");
                    }
                },
                (node, stage) -> log.reached(node, stage(stage)),
                outcome -> ended(outcome, byName));
    }

    private static Stage stage(NodeStage reached) {
        return switch (reached) {
            case SSH_READY -> Stage.SSH_READY;
            case BOOT_DONE -> Stage.BOOT_DONE;
            case TUNED -> Stage.TUNED;
            case ENGINE_READY -> Stage.ENGINE_READY;
            case READY -> Stage.READY;
        };
    }

    /// Those of a machine's labels that are the node's too, `key=value`.
    public static List<String> nodeLabels(Map<String, String> labels) {
        return labels.entrySet().stream()
                .filter(each -> !each.getKey().startsWith(OWN))
                .map(each -> each.getKey() + "=" + each.getValue())
                .sorted()
                .toList();
    }

    /// With the one by which a spot instance asks for its notice; at another provider it can only be a copy.
    static List<String> nodeLabels(Machine machine) {
        var labels = new ArrayList<>(nodeLabels(machine.labels()));
        String notices = machine.labels().get(SpotLabels.NOTICES);
        if (notices != null && machine.provider().equals("aws")) {
            labels.add(SpotLabels.NOTICES + "=" + notices);
        }
        return labels;
    }

    private NodeSpec spec(
            Machine machine,
            WantedNetwork network,
            List<ImageArchive> images,
            int nodes,
            NodeSpec.TlsSource certificate) {
        boolean engine =
                !MachineLabels.NO_ENGINE.equals(machine.labels().get(MachineLabels.ENGINE));
        List<String> labels = nodeLabels(machine);
        return new NodeSpec(
                machine.name(),
                network,
                labels,
                new NodeSpec.Software(
                        system.or(() -> Optional.ofNullable(systems.get(machine.name())))
                                .or(() ->
                                        Optional.ofNullable(
                                                        machine.labels().get(MachineLabels.SYSTEM))
                                                .map(SystemRelease::parse)),
                        engine
                                ? new NodeSpec.EngineSpec.FromDistribution(engineOptions)
                                : new NodeSpec.EngineSpec.None(),
                        keepVersions ? bundles.keepingInstalled() : bundles,
                        NodeSpec.Supervision.AUTO,
                        getsHello(machine) ? images : List.of(),
                        restart),
                SysctlProfile.ofCluster(nodes),
                certificate);
    }

    /// As {@link #renewal}; the certificate that the machine has from then on is recorded.
    private Optional<NodeSpec.TlsMaterial> certificate(
            Machine machine,
            WantedNetwork network,
            HostFacts facts,
            ClusterKeys keys,
            OperatorCa ca) {
        Optional<NodeSpec.TlsMaterial> made = renewal(machine, network, facts, keys, ca);
        made.map(NodeSpec.TlsMaterial::serverPem)
                .or(() -> facts.content(NodePaths.TLS_SERVER))
                .ifPresent(
                        pem -> clusterContext.cluster().keepServerCertificate(machine.name(), pem));
        return made;
    }

    /// A new server certificate, unless the present one is belt's, names the addresses, and is young.
    private Optional<NodeSpec.TlsMaterial> renewal(
            Machine machine,
            WantedNetwork network,
            HostFacts facts,
            ClusterKeys keys,
            OperatorCa ca) {
        boolean sameCa =
                facts.content(NodePaths.TLS_CA)
                        .map(pem -> pem.strip().equals(ca.rootPem().strip()))
                        .orElse(false);
        if (!sameCa
                && Nodes.isExternal(machine)
                && facts.content(NodePaths.TLS_CA).isPresent()
                && !clusterContext.prompt().accepts(Risk.DATA_LOSS)) {
            throw OtherCluster.refusal(
                    clusterContext.workspace(),
                    machine,
                    facts.content(NodePaths.TLS_CA).orElseThrow());
        }
        Set<String> addresses = addresses(machine, network, facts);
        boolean good =
                !freshCertificates
                        && sameCa
                        && facts.content(NodePaths.TLS_SERVER)
                                .map(pem -> fits(pem, addresses, keys))
                                .orElse(false);
        if (good) {
            return Optional.empty();
        }
        var pair = OperatorCa.newKeyPair();
        var names = new ArrayList<>(addresses);
        names.add("localhost");
        names.add("127.0.0.1");
        for (String name : machine.labels().getOrDefault(MachineLabels.TLS_SAN, "").split(",")) {
            if (!name.isEmpty()) {
                names.add(name);
            }
        }
        var issued = ca.server(pair.getPublic(), machine.name(), names);
        return Optional.of(
                new NodeSpec.TlsMaterial(ca.rootPem(), issued.pem(), Pem.of(pair.getPrivate())));
    }

    /// Where the operator and other nodes reach a machine's API.
    private static Set<String> addresses(Machine machine, WantedNetwork network, HostFacts facts) {
        var all = new LinkedHashSet<>(machine.addresses());
        NodeAddresses own = NodeAddresses.of(machine.name(), network, facts);
        Stream.of(own.cluster(), own.publicAddress())
                .filter(each -> IpAddress.find(each).isPresent())
                .forEach(all::add);
        return all;
    }

    private static boolean fits(String pem, Set<String> addresses, ClusterKeys keys) {
        try {
            X509Certificate certificate = Pem.certificates(pem).getFirst();
            var names = certificate.getSubjectAlternativeNames();
            return keys.fresh(certificate)
                    && names != null
                    && addresses.stream()
                            .allMatch(address ->
                                    names.stream()
                                            .map(name -> String.valueOf(name.get(1)))
                                            .anyMatch(name ->
                                                    address.equals(name)
                                                            || IpAddress.same(address, name)));
        } catch (BeltException | java.security.cert.CertificateParsingException e) {
            return false;
        }
    }

    private boolean getsHello(Machine machine) {
        return HelloSource.isFor(machine) && (hello || machine.provider().equals("local"));
    }

    /// The image `hello`; none where it cannot be made.
    private List<ImageArchive> images(Collection<Machine> machines) {
        if (machines.stream().noneMatch(this::getsHello)) {
            return List.of();
        }
        Optional<ImageArchive> hello = HelloSource.write(clusterContext.cluster().folder());
        if (hello.isEmpty()) {
            clusterContext
                    .out()
                    .warn(
                            "the machines get no image hello: it is made of the package "
                                    + HelloSource.PACKAGE
                                    + ", which this host lacks");
        }
        return hello.stream().toList();
    }
}

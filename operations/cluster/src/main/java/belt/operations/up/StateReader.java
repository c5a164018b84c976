package belt.operations.up;

import belt.client.ClusterClient;
import belt.client.NodeQuery;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.SessionClient;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.model.Role;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.machines.creation.ClusterLedger;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.Stage;
import belt.operations.membership.tracking.OperationRecords;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.HelloSource;
import belt.operations.workspace.cluster.MachineHostKeys;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.cluster.MachineListing;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import belt.provision.image.HelloImage;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the current state.
///
/// @param sshCheck is started for the workers that will probably be repaired, as soon as they are known
record StateReader(
        ClusterState cluster,
        MachineListing listing,
        Apis apis,
        EarlySshCheck sshCheck,
        InstantSource clock) {
    private static final int MAX_PARALLEL = 32;
    private static final Duration IMAGE_TIMEOUT = Duration.ofSeconds(3);

    /// Providers need several requests to list more machines than this.
    private static final int LONG_LISTING = 100;

    /// @param file determines what has to be read
    /// @param hello whether a service runs the image `hello`
    /// @param save whether the inventory may be brought up to date: only with the lock
    public CurrentState currentState(ClusterFile file, boolean hello, boolean save)
            throws InterruptedException {
        Observed observed = observe(file, save);
        List<Machine> machines = observed.machines();
        MachineSurvey survey = observed.survey();
        List<Apis.Reached> answering = survey.reached();
        Set<String> upgrading = upgrading(survey.nodes());
        List<String> names =
                Stream.concat(survey.working().stream().map(Machine::name), upgrading.stream())
                        .distinct()
                        .toList();
        Optional<ClusterClient> manager = survey.manager();
        if (save && manager.isPresent()) {
            recordMissingIds(survey.nodes(), answering);
            endJoinedOrders(survey.nodes(), machines);
            new MachineHostKeys(cluster).pinReported(machines, survey.nodes()::findOfMachine);
        }
        return new CurrentState(
                machines.stream().collect(Collectors.toMap(Machine::name, machine -> machine)),
                made(file, machines),
                names,
                hello ? withoutHello(file, survey) : List.of(),
                nodes(survey.nodes(), answering, upgrading),
                manager.map(StateReader::services).orElse(Map.of()));
    }

    private record Observed(List<Machine> machines, MachineSurvey survey) {}

    /// A large cluster is surveyed while its providers list it. That survey counts if they confirm the inventory.
    private Observed observe(ClusterFile file, boolean save) throws InterruptedException {
        List<Machine> recorded = cluster.inventory().read().machines();
        var early = new FutureTask<>(() -> survey(file, recorded, save));
        boolean overlap = recorded.size() > LONG_LISTING;
        if (overlap) {
            Thread.ofVirtual().name("survey").start(early);
        }
        try {
            List<Machine> machines = withoutFailedOrders(listing.look(save));
            Optional<MachineSurvey> found = overlap ? findResult(early) : Optional.empty();
            return new Observed(
                    machines,
                    found.isPresent() && locations(machines).equals(locations(recorded))
                            ? found.get()
                            : survey(file, machines, save));
        } finally {
            early.cancel(true);
        }
    }

    private static Optional<MachineSurvey> findResult(FutureTask<MachineSurvey> survey)
            throws InterruptedException {
        try {
            return Optional.of(survey.get());
        } catch (ExecutionException _) {
            return Optional.empty(); // the next survey reports a failure that lasts
        }
    }

    private static List<?> locations(List<Machine> machines) {
        return machines.stream()
                .map(each -> List.of(each.id(), each.state(), each.addresses(), each.network()))
                .toList();
    }

    private MachineSurvey survey(ClusterFile file, List<Machine> machines, boolean save)
            throws InterruptedException {
        List<Machine> active =
                machines.stream()
                        .filter(machine -> machine.state() == MachineState.ACTIVE)
                        .toList();
        return MachineSurvey.of(cluster, apis, file, active, save, sshCheck);
    }

    /// Leaves out cloud machines that `up` ordered, and that failed or disappeared before they ever ran. They count as missing, and
    /// are cleaned up with their unfinished order.
    private List<Machine> withoutFailedOrders(MachineListing.Look look) {
        Set<String> starting =
                Creation.unfinished(ClusterLedger.of(cluster, clock), clock).stream()
                        .filter(creation -> "up".equals(creation.beginning().get("command")))
                        .flatMap(creation -> creation.items().stream())
                        .filter(item -> !item.stage().isAtLeast(Stage.ADDRESSED))
                        .map(item -> item.batch() + "/" + item.name())
                        .collect(Collectors.toSet());
        var machines = new ArrayList<>(look.machines());
        machines.removeIf(each ->
                starting.contains(each.batch() + "/" + each.name())
                        && (each.state() == MachineState.FAILED || look.vanished().contains(each))
                        && !MachineListing.isInstant(each.provider())
                        && !Files.exists(cluster.serverCertificate(each.name())));
        return machines;
    }

    /// Workers with tickets also join after an interruption, and then leave no step that would end their order.
    private void endJoinedOrders(MachineNodes nodes, List<Machine> machines) {
        for (Creation creation : Creation.unfinished(ClusterLedger.of(cluster, clock), clock)) {
            if (creation.leavesStragglers()
                    && creation.unanswered().isEmpty()
                    && creation.names().stream()
                            .allMatch(name -> nodes.findOfMachine(name).isPresent())) {
                TicketOrders.pinHostKeys(cluster, creation, machines);
                creation.end("done");
                cluster.noteMadeByUp(clock);
            }
        }
    }

    /// A machine without a recorded node id is matched by name. The id is recorded once the machine confirms it.
    private void recordMissingIds(MachineNodes mapping, List<Apis.Reached> answering)
            throws InterruptedException {
        Map<String, String> known =
                cluster.inventory()
                        .nodeIds()
                        .of(answering.stream().map(Apis.Reached::machine).toList());
        var jobs = new ArrayList<Fanout.Job<Boolean>>();
        var confirmed = new ConcurrentHashMap<Machine, String>();
        for (Apis.Reached each : answering) {
            String name = each.machine().name();
            String id = mapping.findOfMachine(name).map(NodeSummary::id).orElse("");
            if (!id.isEmpty() && !id.equals(known.get(name))) {
                jobs.add(
                        new Fanout.Job<>(
                                name,
                                () -> {
                                    if (id.equals(each.client().system().node().id())) {
                                        confirmed.put(each.machine(), id);
                                    }
                                    return true;
                                }));
            }
        }
        new Fanout(MAX_PARALLEL).run(jobs);
        apis.recordNodes(confirmed);
    }

    /// The names of machines that `up` made: those of the file, which it may finish, and others whose creation the journal
    /// ascribes to it.
    private Set<String> made(ClusterFile file, List<Machine> machines) {
        var named = new HashSet<>(file.names());
        List<Machine> others =
                machines.stream().filter(machine -> !named.contains(machine.name())).toList();
        if (others.isEmpty()) {
            return Set.of();
        }
        Set<String> ids = cluster.madeByUp(clock);
        return others.stream()
                .filter(machine ->
                        ids.contains(machine.id())
                                || machine.labels().containsKey(MachineLabels.AUTOSCALED))
                .map(Machine::name)
                .collect(Collectors.toSet());
    }

    /// The nodes in the current wave of a running upgrade. They count as they will be afterward, so they are neither repaired nor activated.
    private Set<String> upgrading(MachineNodes mapping) throws InterruptedException {
        Set<String> marked =
                mapping.all().stream()
                        .filter(NodeSummary::isInterrupted)
                        .map(mapping::nameOf)
                        .collect(Collectors.toSet());
        return marked.isEmpty()
                        || new OperationRecords(apis).findUpgrade(clock.instant()).isPresent()
                ? marked
                : Set.of();
    }

    /// Names of machines whose engine lacks the image `hello`. Machines that cannot tell are left out.
    private List<String> withoutHello(ClusterFile file, MachineSurvey survey)
            throws InterruptedException {
        Set<String> named = Set.copyOf(file.names());
        List<Machine> machines =
                survey.working().stream()
                        .filter(each -> HelloSource.isFor(each) && named.contains(each.name()))
                        .toList();
        NodeQuery<String> query = NodeQuery.imageId(HelloImage.REFERENCE);
        var questions = new HashMap<String, SessionClient.Question<String>>();
        for (Machine machine : machines) {
            survey.nodes()
                    .findOfMachine(machine.name())
                    .ifPresent(node ->
                            questions.put(
                                    machine.name(),
                                    new SessionClient.Question<>(node.id(), query)));
        }
        survey.reached().forEach(each -> questions.remove(each.machine().name()));
        var outcomes = new HashMap<String, Outcome<String>>();
        survey.manager()
                .ifPresent(manager ->
                        manager.sessions()
                                .ask(questions, IMAGE_TIMEOUT)
                                .forEach((name, answer) -> outcomes.put(name, answer.outcome())));
        List<Fanout.Job<String>> rest =
                machines.stream()
                        .filter(each -> !outcomes.containsKey(each.name()))
                        .map(each -> new Fanout.Job<>(each.name(), () -> apis.of(each).ask(query)))
                        .toList();
        new Fanout(MAX_PARALLEL)
                .run(rest)
                .forEach(outcome -> outcomes.put(outcome.node(), outcome));
        return machines.stream()
                .map(Machine::name)
                .filter(name ->
                        outcomes.get(name)
                                instanceof Outcome.Failed<String>(_, BeltException.NotFound _))
                .toList();
    }

    /// The record of a machine that has left does not count: the machine has to join again.
    private static Map<String, CurrentState.PresentNode> nodes(
            MachineNodes mapping, List<Apis.Reached> answering, Set<String> upgrading) {
        var nodes = new LinkedHashMap<String, CurrentState.PresentNode>();
        for (NodeSummary node : mapping.byName().values()) {
            boolean busy = upgrading.contains(mapping.nameOf(node));
            nodes.put(
                    mapping.nameOf(node),
                    new CurrentState.PresentNode(
                            node.id(),
                            node.role() == Role.MANAGER,
                            busy || node.ready(),
                            busy ? node.availabilityAfterDrain() : node.availability(),
                            node.spec().settings(),
                            node.isInDrain()));
        }
        answering.stream()
                .filter(each -> each.standing().inactive())
                .forEach(each -> nodes.remove(each.machine().name()));
        return nodes;
    }

    private static Map<String, CurrentState.PresentService> services(ClusterClient manager) {
        var services = new HashMap<String, CurrentState.PresentService>();
        List<ServiceSummary> all = manager.services().list();
        var networks = new HashMap<String, String>();
        if (all.stream().anyMatch(each -> !each.spec().task().networks().isEmpty())) {
            manager.networks().list().forEach(each -> networks.put(each.id(), each.name()));
        }
        for (ServiceSummary service : all) {
            services.put(
                    service.name(),
                    new CurrentState.PresentService(
                            service.id(),
                            service.spec().withNetworkNames(networks),
                            service.running(),
                            service.running() + service.missing()));
        }
        return services;
    }
}

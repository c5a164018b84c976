package belt.operations.diagnosis.doctor;

import belt.client.PublishedPort;
import belt.client.ServiceForwarding;
import belt.client.ServiceForwarding.OnNetwork;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.access.api.Apis;
import belt.operations.diagnosis.doctor.PacketWay.Place;
import belt.operations.diagnosis.doctor.PacketWay.Question;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Asks the nodes on a packet's way to a service.
public final class WayFinder {
    /// Of more tasks only some are followed.
    private static final int MAX_TASKS = 8;

    private final ClusterState cluster;
    private final Apis apis;
    private final Examination examination;
    private final Reporter out;
    private final Apis.Reached manager;

    /// @throws BeltException.Unreachable if no manager answers
    public WayFinder(ClusterState cluster, Apis apis, Examination examination, Reporter out)
            throws InterruptedException {
        this.cluster = cluster;
        this.apis = apis;
        this.examination = examination;
        this.out = out;

        this.manager = apis.manager();
    }

    /// A packet's way.
    ///
    /// @param service where it leads
    /// @param port by which it comes, `8080/tcp`; empty if it comes from a container
    /// @param hops in order
    /// @param others how many tasks were not followed
    public record Way(String service, String port, List<Hop> hops, int others) {
        public Way {
            hops = List.copyOf(hops);
        }

        /// The first hop that the packet does not pass.
        public Optional<Hop> broken() {
            return hops.stream().filter(Hop::broken).findFirst();
        }
    }

    /// The way of a client's packet to a published port.
    ///
    /// @param from the node that the client connects to; empty to choose one
    public Way fromClient(ServiceSummary service, PublishedPort port, String from)
            throws InterruptedException {
        Map<String, Place> tasks = tasks(service);
        String other = port.host() ? firstNode(tasks) : manager.machine().name();
        String start = from.isEmpty() ? other : from;
        return follow(new Question(service.name(), port.key(), start, List.of()), service, tasks);
    }

    /// The way of a packet from any container on a node.
    ///
    /// @param from the node; empty for that of the service's first task
    public Way fromNode(ServiceSummary service, String from) throws InterruptedException {
        Map<String, Place> tasks = tasks(service);
        String start = from.isEmpty() ? firstNode(tasks) : from;
        return follow(new Question(service.name(), "", start, List.of()), service, tasks);
    }

    /// The way of a packet from another service's first task.
    ///
    /// @throws BeltException.NotFound if that has none
    public Way fromService(ServiceSummary service, ServiceSummary client)
            throws InterruptedException {
        Map<String, Place> clients = tasks(client);
        if (clients.isEmpty()) {
            throw new BeltException.NotFound(Cause.NO_TASK, client.name() + " has no running task")
                    .withRemedy("belt why " + client.name());
        }
        String start = firstNode(clients);
        List<String> networks =
                cluster.inventory().machines().stream()
                        .filter(each -> each.name().equals(start))
                        .flatMap(each ->
                                apis
                                        .of(each)
                                        .diagnostics()
                                        .serviceForwarding(client.id(), "")
                                        .networks()
                                        .stream())
                        .map(OnNetwork::id)
                        .toList();
        return follow(new Question(service.name(), "", start, networks), service, tasks(service));
    }

    private String firstNode(Map<String, Place> tasks) {
        return tasks.values().stream()
                .findFirst()
                .map(Place::node)
                .orElse(manager.machine().name());
    }

    /// Running tasks by id; of a large service some.
    private Map<String, Place> tasks(ServiceSummary service) {
        var running = Map.of("desired-state", List.of("running"));
        return places(service, manager.client().tasks().sample(service, running).tasks());
    }

    private Map<String, Place> places(ServiceSummary service, List<TaskSummary> all) {
        var names = new HashMap<String, String>();
        manager.client().nodes().list().forEach(each -> names.put(each.id(), each.hostname()));

        var tasks = new LinkedHashMap<String, Place>();
        for (TaskSummary task : all) {
            String node = names.getOrDefault(task.nodeId(), task.nodeId());
            if (task.running() && !task.stranded()) {
                String which = task.slot() == 0 ? node : Long.toString(task.slot());
                tasks.put(task.id(), new Place(service.name() + "." + which, node));
            }
        }
        return tasks;
    }

    /// The tasks to follow. Of many, the first node may know only a subset.
    private Map<String, Place> choose(
            Question question, ServiceSummary service, Map<String, Place> tasks)
            throws InterruptedException {
        if (tasks.size() <= MAX_TASKS && !service.isLarge()) {
            return tasks;
        }
        List<Machine> first =
                cluster.inventory().machines().stream()
                        .filter(each -> each.name().equals(question.from()))
                        .toList();
        List<String> targets =
                first.isEmpty()
                        ? List.of()
                        : forwarding(first, service, question.port()).values().stream()
                                .flatMap(each -> question.targets(each).stream())
                                .toList();
        var some = new LinkedHashMap<String, Place>();
        tasks.entrySet().stream()
                .limit(MAX_TASKS)
                .forEach(each -> some.put(each.getKey(), each.getValue()));
        if (targets.isEmpty() || targets.containsAll(some.keySet())) {
            return some;
        }
        List<String> ids = targets.stream().limit(MAX_TASKS).toList();
        return places(
                service,
                manager.client().tasks().list(Map.of("service", List.of(service.id()), "id", ids)));
    }

    private Way follow(Question question, ServiceSummary service, Map<String, Place> tasks)
            throws InterruptedException {
        Map<String, Place> some = choose(question, service, tasks);
        List<String> names =
                Stream.concat(Stream.of(question.from()), some.values().stream().map(Place::node))
                        .distinct()
                        .toList();
        List<Machine> all = cluster.inventory().machines();
        // a published port needs another node as its client
        Stream<Machine> client =
                all.stream()
                        .filter(each ->
                                names.size() == 1
                                        && !question.port().isEmpty()
                                        && !names.contains(each.name())
                                        && each.state() != MachineState.STOPPED)
                        .limit(1);
        List<Machine> machines =
                Stream.concat(all.stream().filter(each -> names.contains(each.name())), client)
                        .toList();
        Diagnosis diagnosis = examination.runInTurn(machines);
        long running = service.isLarge() ? service.running() : tasks.size();
        var way =
                new PacketWay(
                        question,
                        running,
                        some,
                        forwarding(machines, service, question.port()),
                        diagnosis);
        return new Way(service.name(), question.port(), way.hops(), (int) running - some.size());
    }

    private Map<String, ServiceForwarding> forwarding(
            List<Machine> machines, ServiceSummary service, String port)
            throws InterruptedException {
        List<Fanout.Job<ServiceForwarding>> jobs =
                machines.stream()
                        .map(each ->
                                new Fanout.Job<>(
                                        each.name(),
                                        () ->
                                                apis.of(each)
                                                        .diagnostics()
                                                        .serviceForwarding(service.id(), port)))
                        .toList();
        var nodes = new HashMap<String, ServiceForwarding>();
        for (Outcome<ServiceForwarding> outcome : new Fanout(jobs.size()).run(jobs)) {
            switch (outcome) {
                case Outcome.Done<ServiceForwarding>(var node, var said) -> nodes.put(node, said);
                case Outcome.Failed<ServiceForwarding>(var node, var problem) ->
                        out.detail(node + ": " + problem.getMessage());
            }
        }
        return nodes;
    }
}

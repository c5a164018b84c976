package belt.overlay.diagnosis;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.probe.RequestProbe.Endpoint;
import belt.core.probe.RequestProbe.Endpoints;
import belt.core.probe.RequestProbe.Evidence;
import belt.core.probe.RequestProbe.Round;
import belt.core.probe.Sighting;
import belt.core.probe.Sighting.Layer;
import belt.core.probe.TestRequest;
import belt.core.probe.TestRequest.Kind;
import belt.core.probe.TestRequest.Result;
import belt.linux.CaptureSocket;
import belt.linux.Command;
import belt.linux.NetNamespace;
import belt.model.Protocol;
import belt.net.probe.PayloadExchange;
import belt.overlay.host.Host;
import belt.overlay.kernel.Destinations;
import belt.overlay.kernel.Destinations.OnNetwork;
import java.io.IOException;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The listeners, captures and client sockets of one round of test requests. {@link NodeRequestProbe} serializes all calls except
/// {@link #drain}.
final class RequestSession {
    static final Duration LIFETIME = Duration.ofSeconds(60);

    private static final Logger LOG = LoggerFactory.getLogger(RequestSession.class);
    private static final int MAX_NETWORKS = 16;
    private static final int MAX_SERVICES = 16;
    private static final int MAX_TASKS = 32;
    private static final int PARALLEL_CLEANUPS = 8;
    private static final Pattern LINK = Pattern.compile("(?m)^(\\d+): ([^:@]+)");
    private static final String REMOVE_REDIRECT =
            "add table ip belt_probe; delete table ip belt_probe\n";

    /// Takes test requests for a published port away from the application. The timeout disables it even if beltd is killed.
    private static final String REDIRECT =
            """
            table ip belt_probe {
                set active { type inet_proto; flags timeout; elements = { tcp timeout %ds }; }
                chain requests {
                    type nat hook prerouting priority -110
                    ip protocol @active ip dscp %d tcp sport >= %d redirect to :%d
                }
            }
            """
                    .formatted(
                            LIFETIME.toSeconds(),
                            TestRequest.DSCP,
                            TestRequest.FIRST_ID,
                            TestRequest.TASK_PORT);

    private final Host host;
    private final Round round;
    private final PayloadExchange exchange;
    private final Deadline end = Deadline.in(LIFETIME);
    private final Map<String, NetNamespace> sources = new HashMap<>();
    private final List<Endpoint> listeners = new ArrayList<>();
    private final List<RequestCapture> captures = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> sockets = new ArrayList<>();
    private final List<AutoCloseable> cleanups = new ArrayList<>();
    private final Set<Integer> allowedPorts =
            new HashSet<>(Set.of(TestRequest.NODE_PORT, TestRequest.TASK_PORT));
    private @Nullable RequestTrace trace;

    RequestSession(Host host, Round round) {
        this.host = host;
        this.round = round;
        this.exchange = new PayloadExchange(round.run());
    }

    int run() {
        return round.run();
    }

    Deadline end() {
        return end;
    }

    Endpoints open(Destinations destinations) throws InterruptedException {
        NetNamespace node =
                Objects.requireNonNullElse(
                        host.network(), NetNamespace.of(ProcessHandle.current().pid()));
        sources.put("", node);
        capture(node, Layer.NODE, "");
        attempt(
                "listen on the node",
                () -> {
                    listen(node, TestRequest.NODE_PORT);
                    listeners.add(new Endpoint(Kind.NODE, "", host.address(), true));
                });
        openTunnel();
        if (!destinations.ingress().isEmpty()) {
            capture(host.namespace(host.place(destinations.ingress())), Layer.NETWORK, "ingress");
        }
        List<OnNetwork> networks =
                destinations.networks().stream()
                        .sorted(Comparator.comparing(each -> !each.ingress()))
                        .limit(MAX_NETWORKS)
                        .toList();
        var services = new ArrayList<Endpoint>();
        for (OnNetwork network : networks) {
            if (!network.ingress()) {
                capture(host.namespace(host.place(network.id())), Layer.NETWORK, network.name());
            }
            network.services().stream()
                    .filter(each -> !each.virtualAddress().isEmpty())
                    .limit(MAX_SERVICES)
                    .forEach(each ->
                            services.add(
                                    new Endpoint(
                                            Kind.VIRTUAL,
                                            network.name(),
                                            each.virtualAddress(),
                                            false)));
        }
        openTasks(networks);
        if (!round.traced().isEmpty()) {
            attempt(
                    "trace the firewall",
                    () -> {
                        var started = new RequestTrace(host, LIFETIME);
                        cleanups.add(started::remove);
                        started.start(round.traced(), round.port());
                        trace = started;
                    });
        }
        List<Integer> ports =
                destinations.ports().stream()
                        .filter(each -> each.protocol() == Protocol.TCP && each.keepsMarks())
                        .map(Destinations.Port::published)
                        .toList();
        allowedPorts.addAll(ports);
        return new Endpoints(List.copyOf(listeners), services, ports);
    }

    private void openTunnel() throws InterruptedException {
        List<ProbeOrder.Peer> peers =
                round.peers().entrySet().stream()
                        .map(each -> new ProbeOrder.Peer(each.getKey(), each.getValue()))
                        .toList();
        ProbeTunnel tunnel =
                ProbeTunnel.open(
                        host,
                        ProbeTunnel.Use.REQUESTS,
                        new ProbeOrder(
                                round.run(),
                                round.self(),
                                round.port(),
                                round.mtu(),
                                LIFETIME,
                                peers,
                                List.of()));
        cleanups.add(tunnel::remove);
        if (tunnel.state() == ProbeReport.Tunnel.OPEN) {
            attempt(
                    "listen in the tunnel",
                    () -> {
                        NetNamespace inside = host.namespace(tunnel.place());
                        String address = ProbeTunnel.address(round.self());
                        listen(inside, TestRequest.TASK_PORT);
                        capture(inside, Layer.TUNNEL, address);
                        sources.put(address, inside);
                        listeners.add(new Endpoint(Kind.TUNNEL, "", address, false));
                    });
        }
    }

    private void openTasks(List<OnNetwork> networks) throws InterruptedException {
        Set<String> addresses =
                networks.stream()
                        .flatMap(each -> tasksOf(each).stream())
                        .collect(Collectors.toSet());
        Map<String, TaskProcess> processes =
                host.in(Host.NODE, () -> TaskProcess.byAddress(addresses));
        var listening = new HashSet<TaskProcess>();
        // The networks take turns, so that each gets a listener before the limit is reached.
        for (int index = 0; index < MAX_TASKS; index++) {
            for (OnNetwork network : networks) {
                List<String> tasks = tasksOf(network);
                String address = index < tasks.size() ? tasks.get(index) : "";
                TaskProcess task = processes.get(address);
                if (task != null && (listening.contains(task) || listening.size() < MAX_TASKS)) {
                    attempt(
                            "listen in task " + address,
                            () -> openTask(network, address, task, listening));
                }
            }
        }
    }

    private static List<String> tasksOf(OnNetwork network) {
        return Stream.concat(network.tasks().stream(), network.passiveTasks().stream()).toList();
    }

    private void openTask(
            OnNetwork network, String address, TaskProcess task, Set<TaskProcess> listening)
            throws IOException, InterruptedException {
        NetNamespace inside = task.namespace();
        if (!listening.contains(task)) {
            listen(inside, TestRequest.TASK_PORT);
            capture(inside, Layer.TASK, address);
            listening.add(task);
        }
        if (network.passiveTasks().contains(address)) {
            // Without a network, the task is no client and is reached only by its virtual address.
            listeners.add(new Endpoint(Kind.VIRTUAL, "", address, false));
            return;
        }
        if (network.ingress()) {
            Command nft = Command.of("nft", "-f", "-").in(inside);
            cleanups.add(() -> nft.withStdin(REMOVE_REDIRECT).run());
            nft.withStdin(REMOVE_REDIRECT + REDIRECT).output();
        }
        sources.put(address, inside);
        listeners.add(
                new Endpoint(
                        network.ingress() ? Kind.PUBLISHED : Kind.TASK,
                        network.name(),
                        address,
                        task.hasDefaultRoute()));
    }

    private void listen(NetNamespace namespace, int port) throws IOException, InterruptedException {
        var listener =
                new RequestListener(
                        namespace.call(
                                () -> ServerSocketChannel.open(StandardProtocolFamily.INET)));
        sockets.add(listener);
        listener.start(port, exchange, end);
    }

    private void capture(NetNamespace namespace, Layer layer, String place)
            throws InterruptedException {
        // Only a traced round is reported in detail.
        String links =
                round.traced().isEmpty()
                        ? ""
                        : Command.of("ip", "-o", "link").in(namespace).run().out();
        Map<Integer, String> devices =
                LINK.matcher(links)
                        .results()
                        .collect(
                                Collectors.toMap(
                                        each -> Integer.valueOf(each.group(1)),
                                        each -> each.group(2),
                                        (first, _) -> first));
        var capture =
                new RequestCapture(
                        namespace.call(() -> new CaptureSocket(TestRequest.FIRST_ID)),
                        layer,
                        place,
                        devices);
        captures.add(capture);
        cleanups.add(capture);
    }

    private interface Preparation {
        void run() throws IOException, InterruptedException;
    }

    /// A task may end at any time, and another program may have a port.
    private static void attempt(String what, Preparation preparation) throws InterruptedException {
        try {
            preparation.run();
        } catch (IOException | BeltException e) {
            LOG.info("test requests: cannot {}: {}", what, e.getMessage());
        }
    }

    List<Result> send(List<TestRequest> requests, Duration timeout) throws InterruptedException {
        var clients = new HashMap<TestRequest, Socket>();
        for (TestRequest request : requests) {
            NetNamespace source = sources.get(request.source());
            if (source != null && allowedPorts.contains(request.port())) {
                attempt(
                        "open a socket",
                        () -> {
                            Socket socket = source.call(PayloadExchange::open);
                            sockets.add(socket);
                            clients.put(request, socket);
                        });
            }
        }
        List<Fanout.Job<Result>> jobs =
                requests.stream()
                        .map(request ->
                                new Fanout.Job<>(
                                        request.address(),
                                        () -> {
                                            Socket socket = clients.get(request);
                                            return socket == null
                                                    ? Result.NOT_SENT
                                                    : exchange.request(socket, request, timeout);
                                        }))
                        .toList();
        return new Fanout(Math.max(1, jobs.size()))
                .run(jobs).stream()
                        .map(each ->
                                each instanceof Outcome.Done<Result>(_, var result)
                                        ? result
                                        : Result.NOT_SENT)
                        .toList();
    }

    void drain() {
        captures.forEach(RequestCapture::drain);
    }

    Evidence evidence() throws InterruptedException {
        List<Sighting> sightings =
                captures.stream().flatMap(each -> each.sightings().stream()).toList();
        return trace == null ? new Evidence(sightings, "", "", "") : trace.finish(sightings);
    }

    /// Sockets are closed first, while their resets still have a path.
    void close() throws InterruptedException {
        for (List<AutoCloseable> group : List.of(sockets, cleanups)) {
            List<Fanout.Job<Boolean>> jobs =
                    group.stream()
                            .map(each ->
                                    new Fanout.Job<>(
                                            "cleanup",
                                            () -> {
                                                each.close();
                                                return true;
                                            }))
                            .toList();
            for (Outcome<Boolean> outcome : new Fanout(PARALLEL_CLEANUPS).run(jobs)) {
                if (outcome instanceof Outcome.Failed<Boolean>(_, var problem)) {
                    LOG.warn("cleanup after test requests failed: {}", problem.getMessage());
                }
            }
        }
    }
}

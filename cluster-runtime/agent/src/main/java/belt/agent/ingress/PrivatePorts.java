package belt.agent.ingress;

import belt.agent.problem.AgentProblem;
import belt.agent.timer.Timer;
import belt.core.BeltException;
import belt.model.ContainerStatus;
import belt.model.PrivatePort;
import belt.model.Protocol;
import belt.model.ServiceId;
import belt.model.TaskId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Listens on the private ports of this node's tasks. The tasks of one service share a port, so updates can overlap.
///
/// These are ordinary sockets. The engine's port bindings would also add forwarding rules, through which older engines admit other
/// machines of the local network. The object's monitor guards the listeners.
public final class PrivatePorts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PrivatePorts.class);

    private record Key(InetSocketAddress address, Protocol protocol, ServiceId service) {}

    private record Target(Supplier<Optional<ContainerStatus>> container, int port) {}

    private record Binding(Listener listener, Map<TaskId, Target> tasks) {}

    private final Timer timer;
    private final RelayLimit limit = RelayLimit.ofHeap();
    private final Map<Key, Binding> bindings = new HashMap<>();
    private boolean closed;

    public PrivatePorts(Timer timer) {
        this.timer = timer;
    }

    /// Binds a task's ports. Idempotent.
    ///
    /// @param container empty while the task is not running
    /// @throws BeltException.Conflict if a port is in use, or the node does not have its address
    public synchronized void open(
            ServiceId service,
            TaskId task,
            List<PrivatePort> ports,
            Supplier<Optional<ContainerStatus>> container) {
        for (PrivatePort port : ports) {
            if (!closed && port.published() != 0) {
                bindings.computeIfAbsent(
                                new Key(port.socketAddress(), port.protocol(), service),
                                _ -> bind(port))
                        .tasks()
                        .put(task, new Target(container, port.target()));
            }
        }
    }

    private Binding bind(PrivatePort port) {
        var tasks = new ConcurrentHashMap<TaskId, Target>();
        var destination = new LocalTasks(tasks);
        Listener listener =
                port.protocol() == Protocol.UDP
                        ? new UdpListener(port.socketAddress(), destination, limit.flows())
                        : new TcpListener(port.socketAddress(), destination, timer, limit);
        try {
            listener.open();
        } catch (IOException e) {
            throw new BeltException.Conflict(
                    AgentProblem.PORT_TAKEN,
                    "cannot bind " + port + " on this node: " + e.getMessage());
        }
        return new Binding(listener, tasks);
    }

    /// Closes the ports that only this task used.
    public synchronized void release(TaskId task) {
        for (var all = bindings.values().iterator(); all.hasNext(); ) {
            Binding binding = all.next();
            if (binding.tasks().remove(task) == null) {
                continue;
            }
            if (binding.tasks().isEmpty()) {
                binding.listener().close();
                all.remove();
            } else if (binding.listener() instanceof UdpListener udp) {
                udp.closeFlows();
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        bindings.values().forEach(binding -> binding.listener().close());
        bindings.clear();
    }

    private record LocalTasks(Map<TaskId, Target> tasks) implements Destination {
        private interface Opener<T> {
            T open(TaskSockets task, int port) throws IOException, InterruptedException;
        }

        @Override
        public Optional<Socket> connect() throws InterruptedException {
            return openAny(TaskSockets::connect);
        }

        @Override
        public Optional<Flow> openFlow() throws InterruptedException {
            return openAny(TaskSockets::openFlow).map(socket -> new Flow(socket, () -> {}));
        }

        private <T> Optional<T> openAny(Opener<T> opener) throws InterruptedException {
            var targets = new ArrayList<>(tasks.values());
            Collections.shuffle(targets);
            for (Target target : targets) {
                Optional<ContainerStatus> container = target.container().get();
                if (container.isEmpty()) {
                    continue;
                }
                try {
                    TaskSockets task = TaskSockets.of(container.get());
                    if (!task.sharesNodeNetwork()) {
                        return Optional.of(opener.open(task, target.port()));
                    }
                } catch (IOException e) {
                    LOG.debug(
                            "connection to private port {} failed: {}",
                            target.port(),
                            e.getMessage());
                }
            }
            return Optional.empty();
        }
    }
}

package belt.agent.exec;

import belt.agent.task.TaskWork;
import belt.model.PublishMode;
import belt.overlay.kernel.TaskNetworks;
import belt.overlay.kernel.TaskNetworks.HostPort;
import belt.overlay.kernel.TaskNetworks.Joined;
import belt.overlay.kernel.TaskNetworks.Place;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The network of a process: a namespace of its own if its task has addresses on the cluster's networks, else the
/// node's.
///
/// @param networks null if processes always use the node's network
/// @param ports for those that do
record ExecNetwork(@Nullable TaskNetworks networks, ProcessPorts ports) {

    boolean isOwn(TaskWork work) {
        return networks != null && !work.task().attachments().isEmpty();
    }

    void takeNameServers(TaskWork work) {
        if (networks != null && isOwn(work)) {
            networks.nameServers(
                    work.id().value(),
                    work.task().attachments().getFirst().network(),
                    work.spec().task().container().dns().nameservers());
        }
    }

    /// Chooses the task's ports on the node.
    ExecPorts choosePorts(TaskWork work) {
        return isOwn(work) ? ExecPorts.chooseOnNode(work) : ExecPorts.choose(work, ports);
    }

    /// The ports on which the process has to listen.
    ExecPorts listeningPorts(TaskWork work, ExecPorts onNode) {
        return isOwn(work) ? ExecPorts.inside(work) : onNode;
    }

    /// Creates the task's network namespace; empty if it needs none.
    Optional<Joined> join(TaskWork work, ExecPorts onNode) throws InterruptedException {
        if (networks == null || !isOwn(work)) {
            return Optional.empty();
        }
        List<HostPort> forwarded =
                onNode.ports().stream()
                        .filter(port -> port.mode() == PublishMode.HOST)
                        .map(port -> new HostPort(port.protocol(), port.published(), port.target()))
                        .toList();
        return Optional.of(
                networks.join(new Place(work.id().value(), work.task().attachments(), forwarded)));
    }

    /// Removes a task's namespace, if it has one.
    void leave(String task) throws InterruptedException {
        if (networks != null) {
            networks.leave(task);
        }
    }
}

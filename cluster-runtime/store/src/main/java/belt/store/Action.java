package belt.store;

import belt.core.Bytes;
import belt.model.AttachedContainer;
import belt.model.Cluster;
import belt.model.ContainerStatus;
import belt.model.JoinTicket;
import belt.model.ManagerPeer;
import belt.model.Network;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.PastChange;
import belt.model.PortConfig;
import belt.model.Role;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.UpdateStatus;
import belt.model.VolumeClaim;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One change of the replicated state. Small by design: tasks are named by their numbers, specs by their
/// versions. The log holds the position of each case in this list: new cases are only added at its end.
public sealed interface Action {
    /// Means "do not check the version".
    long ANY_VERSION = -1;

    /// Creates (expected version 0) or replaces the cluster object.
    record PutCluster(Cluster cluster, long expectedVersion) implements Action {}

    /// Creates a node (expected version 0), or replaces it entirely. The store assigns the number.
    record PutNode(Node node, long expectedVersion) implements Action {}

    /// Replaces the spec of a node.
    record SetNodeSpec(NodeId id, NodeSpec spec, long expectedVersion) implements Action {}

    /// Sets the current role of a node; `manager` is null unless it is a member of the Raft group.
    record SetNodeRole(NodeId id, Role role, @Nullable ManagerPeer manager) implements Action {}

    /// Stores the description that a node sent when it connected, and its address. Proposed only when it differs from
    /// the stored one.
    record DescribeNode(NodeId id, NodeDescription description, String address) implements Action {}

    /// Marks a node as down, or as no longer down.
    record SetNodeDown(NodeId id, boolean down, String message) implements Action {}

    /// Removes a node; its tasks become ORPHANED.
    record RemoveNode(NodeId id) implements Action {}

    /// Creates (expected version 0) or replaces a service. A changed spec gets a new spec version.
    record PutService(Service service, long expectedVersion) implements Action {}

    /// Sets the progress of a service's update, without a version check.
    record SetUpdateStatus(ServiceId id, @Nullable UpdateStatus status) implements Action {}

    /// Removes a service; its tasks are desired REMOVE from then on.
    record RemoveService(ServiceId id) implements Action {}

    /// Stores tasks together with their nodes: created, allocated and assigned in one step. Tasks whose node or spec
    /// version no longer exists are skipped.
    ///
    /// @param serviceId their service
    /// @param specVersion the spec from which they are created
    /// @param jobIteration the run of the job
    /// @param tasks the tasks
    record AssignTasks(
            ServiceId serviceId, long specVersion, long jobIteration, List<NewTask> tasks)
            implements Action {
        public AssignTasks {
            tasks = List.copyOf(tasks);
        }
    }

    /// @param nodeNumber {@link Node#number()}
    /// @param desired usually RUNNING; READY for a replacement that is not to start yet
    record NewTask(TaskId id, long slot, long nodeNumber, TaskState desired) {}

    /// Observed states that are replicated: RUNNING and the terminal ones. A state that is not after the stored one is
    /// ignored.
    record ReportTasks(List<TaskReport> reports) implements Action {
        public ReportTasks {
            reports = List.copyOf(reports);
        }
    }

    /// @param number {@link belt.model.Task#number()}
    /// @param message empty for the state's own message
    /// @param error empty if none
    record TaskReport(
            long number,
            TaskState state,
            Instant at,
            String message,
            String error,
            @Nullable ContainerStatus container,
            List<PortConfig> ports) {
        public TaskReport {
            ports = List.copyOf(ports);
        }
    }

    /// Raises the desired state of tasks; lowering is ignored.
    record DesireTasks(List<Long> numbers, TaskState desired) implements Action {
        public DesireTasks {
            numbers = List.copyOf(numbers);
        }
    }

    /// Deletes task records.
    record RemoveTasks(List<Long> numbers) implements Action {
        public RemoveTasks {
            numbers = List.copyOf(numbers);
        }
    }

    /// Creates or replaces a join ticket; its uses are kept. Tickets that expired long ago are removed with it.
    record PutTicket(JoinTicket ticket) implements Action {}

    /// Records that a machine joined with a ticket: a conflict unless the ticket is valid for this name and was not
    /// used for it yet.
    ///
    /// @param ticket the ticket's id
    record UseTicket(String ticket, JoinTicket.Use use) implements Action {}

    /// Removes a ticket: no machine can join with it any more.
    record RemoveTicket(String id) implements Action {}

    /// Creates (expected version 0) or replaces a secret or config.
    record PutFile(StoredFile file, long expectedVersion) implements Action {}

    /// Removes a secret or config: a conflict while a service's present spec refers to it.
    record RemoveFile(String id) implements Action {}

    /// Changes nothing, but is a conflict unless these secrets and configs exist: part of the transaction that stores
    /// the service that refers to them.
    record RequireFiles(List<String> ids) implements Action {
        public RequireFiles {
            ids = List.copyOf(ids);
        }
    }

    /// Creates (expected version 0) or replaces a network: a conflict if its name, its segment or an address of its subnets
    /// belongs to another one. Subnets and segment of a network never change.
    record PutNetwork(Network network, long expectedVersion) implements Action {}

    /// Removes a network: a conflict while something uses it ({@link NetworkUse}).
    record RemoveNetwork(String id) implements Action {}

    /// Changes nothing, but is a conflict unless these networks exist: part of the transaction that stores the service
    /// that refers to them.
    record RequireNetworks(List<String> ids) implements Action {
        public RequireNetworks {
            ids = List.copyOf(ids);
        }
    }

    /// Allocates addresses on a network to a standalone container: the requested ones, or free ones if it requests
    /// none. A conflict if none are free. Repeating an attachment only updates its container and names.
    record AttachContainer(AttachedContainer container) implements Action {}

    /// Releases the addresses of standalone containers.
    ///
    /// @param ids the ids of the attachments; unknown ones are ignored
    record DetachContainers(List<String> ids) implements Action {
        public DetachContainers {
            ids = List.copyOf(ids);
        }
    }

    /// Adds a change to the cluster's history: part of the transaction that makes it. The store assigns number and time.
    record RecordChange(PastChange change) implements Action {}

    /// Creates a claim, or changes nothing if the volume is claimed on that node: part of the transaction that places a task. A conflict if
    /// it is claimed elsewhere or being moved, or the node is gone.
    record ClaimVolume(String volume, NodeId node) implements Action {}

    /// Creates (expected version 0) or replaces a claim.
    record PutClaim(VolumeClaim claim, long expectedVersion) implements Action {}

    record RemoveClaim(String volume, long expectedVersion) implements Action {}

    /// Creates (expected version 0) or replaces a resource.
    record PutResource(StoredResource resource, long expectedVersion) implements Action {}

    record RemoveResource(String kind, String name, long expectedVersion) implements Action {}

    /// Replaces the secrets that hold belt's own state by resources with the same id, metadata and encrypted content. Conflicts unless it lists
    /// all such secrets at their current versions.
    record MigrateSecrets(List<MigratedSecret> secrets) implements Action {
        public MigrateSecrets {
            secrets = List.copyOf(secrets);
        }
    }

    /// Omits the content, because a whole mirror does not fit in one log entry.
    record MigratedSecret(String id, long version, String kind, String name, Bytes payload) {}

    /// Replaces the ciphertext of a file with one of the same content. The file keeps its version, and watchers are not notified.
    record ResealFile(String id, long expectedVersion, Bytes sealed) implements Action {}

    /// The same for a resource.
    record ResealResource(String kind, String name, long expectedVersion, Bytes sealed)
            implements Action {}
}

package belt.store;

import belt.model.AttachedContainer;
import belt.model.Cluster;
import belt.model.ClusterRestore;
import belt.model.FileKind;
import belt.model.JoinTicket;
import belt.model.LocalVolume;
import belt.model.Network;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.PastChange;
import belt.model.ResourceType;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.state.ProjectPreview;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The tables as they are at one moment, to be used only inside {@link Store#read}. The collections are the live ones:
/// copy what must outlive the call. The objects are immutable and may be kept.
public interface View {
    /// The cluster; null before it was initialised.
    @Nullable Cluster cluster();

    Collection<Node> nodes();

    /// The nodes with the role of a manager, and those that are still members of the Raft group.
    Collection<Node> managers();

    Optional<Node> node(NodeId id);

    /// How many nodes have been removed since the cluster was created.
    long removedNodes();

    /// The node with this {@link Node#number()}.
    Optional<Node> nodeByNumber(long number);

    Collection<Service> services();

    Optional<Service> service(ServiceId id);

    /// By name, without regard to case.
    Optional<Service> serviceByName(String name);

    /// The spec of a service at a version; kept while it is current, previous, or a task refers to it.
    Optional<ServiceSpec> spec(ServiceId id, long specVersion);

    Collection<Task> tasks();

    Optional<Task> task(TaskId id);

    /// The task with this {@link Task#number()}.
    Optional<Task> taskByNumber(long number);

    Collection<Task> tasksOf(ServiceId service);

    Collection<Task> tasksOn(NodeId node);

    /// Whether a task is kept on a node that is down, so that its running state is only the last one reported.
    default boolean isStranded(Task task) {
        return task.state() == TaskState.RUNNING
                && task.desired() == TaskState.RUNNING
                && Optional.ofNullable(task.nodeId())
                        .flatMap(this::node)
                        .filter(node -> node.status().state() == NodeState.DOWN)
                        .isPresent();
    }

    /// How many tasks are observed in a state. Like the next two, it looks at no task.
    int count(TaskState state);

    int countOf(ServiceId service, TaskState state);

    int countOn(NodeId node, TaskState state);

    Collection<JoinTicket> tickets();

    /// @param id the digest of its token
    Optional<JoinTicket> ticket(String id);

    /// All secrets and configs.
    Collection<StoredFile> files();

    /// The secret or config with this id.
    Optional<StoredFile> file(String id);

    /// By name, without regard to case.
    Optional<StoredFile> fileByName(FileKind kind, String name);

    /// The services whose present spec refers to a secret or config.
    Collection<Service> usersOf(String file);

    /// All networks of the cluster, without the addresses allocated last.
    Collection<Network> networks();

    Optional<Network> network(String id);

    /// By name, without regard to case.
    Optional<Network> networkByName(String name);

    /// The network that carries published ports.
    Optional<Network> ingress();

    /// Whether an address can be allocated on a network now.
    boolean hasFreeAddress(String network);

    /// How many more tasks or services can get their addresses on a network.
    int freeAddresses(String network);

    /// The standalone containers on the cluster's networks.
    Collection<AttachedContainer> attachedContainers();

    /// @param id of the attachment
    Optional<AttachedContainer> attachedContainer(String id);

    /// In the order of their volumes' names.
    Collection<VolumeClaim> claims();

    Optional<VolumeClaim> claim(String volume);

    /// What nodes, including removed ones, last reported under a volume's name.
    Map<NodeId, LocalVolume> copies(String volume);

    /// Sorted by name.
    Collection<StoredResource> resources(ResourceType<?> kind);

    /// The resources of all kinds that have secret content.
    List<StoredResource> sealedResources();

    Optional<StoredResource> resource(ResourceType<?> kind, String name);

    /// The payload of a resource.
    default <T extends Record> Optional<T> find(ResourceType<T> kind, String name) {
        return resource(kind, name).map(kind::decode);
    }

    /// Empty unless the cluster was restored from a backup.
    default Optional<ClusterRestore> restore() {
        return find(ClusterRestore.KIND, ClusterRestore.NAME);
    }

    /// The preview that has a stack's name.
    default Optional<ProjectPreview> preview(String stack) {
        return find(ProjectPreview.KIND, stack)
                .filter(preview -> preview.state() != ProjectPreview.State.REMOVED);
    }

    /// Those whose names are reserved.
    default List<ProjectPreview> previews() {
        return resources(ProjectPreview.KIND).stream()
                .flatMap(stored -> preview(stored.name()).stream())
                .toList();
    }

    /// The latest changes that somebody asked for, the oldest first.
    Collection<PastChange> history();

    /// The version of the last transaction.
    long version();
}

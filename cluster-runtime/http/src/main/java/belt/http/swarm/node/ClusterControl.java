package belt.http.swarm.node;

import belt.core.Bytes;
import belt.core.Secret;
import belt.model.AccessEvent;
import belt.model.AttachedContainer;
import belt.model.Balance;
import belt.model.ClaimChange;
import belt.model.ClusterSpec;
import belt.model.ClusterUsage;
import belt.model.FileSpec;
import belt.model.JoinTicket;
import belt.model.MirrorLease;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.NodeFit;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeVolumes;
import belt.model.OperatorCertificate;
import belt.model.RelayedQuery;
import belt.model.ResourceChange;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.SigningCa;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.Usage;
import belt.model.backup.HandoverRequest;
import belt.model.backup.VolumeHandover;
import belt.model.deploy.Report;
import belt.model.deploy.WaitRequest;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.drain.DrainRequest;
import belt.model.health.ClusterProblem;
import belt.model.health.ServiceVerdict;
import belt.model.preview.ConfirmedDeployment;
import belt.model.preview.Finding;
import belt.model.preview.Preview;
import belt.model.preview.Proposal;
import belt.model.state.PreviewRequest;
import belt.model.upgrade.UpgradeRequest;
import belt.store.View;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Changes the cluster's state, on its leader. Requests are already validated on their own; checks that need the state
/// (versions, names in use, quorum) are made by the implementation, which throws a {@link belt.core.BeltException}
/// whose message is the text for the client. Calls block until the change is committed and can be read from the store.
public interface ClusterControl {
    /// Stores a new service.
    ServiceId createService(ServiceSpec spec);

    /// Replaces a service's spec.
    ///
    /// @param version the version that the client saw
    void updateService(ServiceId id, long version, ServiceSpec spec);

    /// Restores a service's previous spec.
    ///
    /// @param version the version that the client saw
    void rollbackService(ServiceId id, long version);

    /// Replaces only the registry login of a service.
    void storeServiceLogin(ServiceId id, long version, Secret login);

    /// Removes a service; its tasks stop later.
    void removeService(ServiceId id);

    /// Whether a task matches its service's current spec, so that an update keeps it.
    boolean isUpToDate(View view, Service service, Task task);

    /// What the scheduler says about each node for a service's tasks, the nearest miss first.
    List<NodeFit> placement(Service service);

    /// The moves that would even the tasks out.
    ///
    /// @param services all if empty
    Balance balance(Set<ServiceId> services);

    /// What a change would do to tasks and their data. Changes nothing.
    ///
    /// @param trusted whether the client's role may deploy
    Preview preview(Proposal proposal, boolean trusted) throws InterruptedException;

    /// What a write puts at risk, as a preview names it.
    List<Finding> risks(Proposal write) throws InterruptedException;

    /// Replaces some tasks by the rules of their service's updates.
    ///
    /// @param targets the nodes that they are to go to, if those can take them then
    void moveTasks(ServiceId service, Map<TaskId, NodeId> targets);

    /// Has the nodes measure what the running tasks of some services use; takes a second or more.
    ///
    /// @param byTask for each task, and not the sum for each service
    List<Usage> usage(Collection<ServiceId> services, boolean byTask) throws InterruptedException;

    /// Has the nodes measure services and themselves. It waits at most two seconds longer than the window.
    ///
    /// @param machines the nodes to measure, each with its volumes
    /// @param window zero to measure only disks
    ClusterUsage usage(
            Collection<ServiceId> services, Map<NodeId, List<String>> machines, Duration window)
            throws InterruptedException;

    /// Why a service that is scaled by its load has its replicas; empty for other services.
    Optional<String> findScalingState(ServiceId service);

    /// Asks nodes what is on their disks now; omits those that do not answer.
    ///
    /// @param survey a request with the same number also gets the answers that came too late for this one
    Map<NodeId, NodeVolumes> surveyVolumes(Set<NodeId> nodes, long survey)
            throws InterruptedException;

    /// Has a node get the images of a spec, and waits a few seconds for them. A repeated call joins the running pull.
    ///
    /// @return whether the node has them
    /// @throws belt.spec.ApiError if the pull has failed
    boolean prepareImages(NodeId node, ServiceSpec spec);

    /// Sends queries to nodes, all at once.
    ///
    /// @return the replies by the index of their query
    Map<Integer, RelayedQuery.Reply> queryNodes(List<RelayedQuery> queries, Duration timeout)
            throws InterruptedException;

    /// Whether the node has lost its session. It remains ready until its heartbeats are overdue.
    boolean isDisconnected(NodeId node);

    /// How many nodes of a large cluster are still connecting to the managers.
    int connectingNodes();

    /// Resumes what a trial restore has suspended; has no effect on other clusters.
    void endTrial();

    /// The cluster's current problems.
    List<ClusterProblem> problems();

    /// The verdicts behind the latest {@link #problems}.
    Map<ServiceId, ServiceVerdict> verdicts();

    /// Sends a test alert, and returns each receiver's error by name; empty for a success.
    Map<String, String> testAlerts();

    /// Encrypts all secrets, configs and resources with a new key.
    void rotateDataKey();

    /// Adds the rotation of a key to the history.
    void recordRotation(String key);

    /// Records that the current request's deployment has failed.
    void recordFailure();

    /// Judges a deployment, and stores it unless a finding stands against it. Has no effect if a deployment has its ID.
    ConfirmedDeployment.Receipt submit(ConfirmedDeployment deployment) throws InterruptedException;

    /// Whether a stack has changed since a deployment was planned.
    boolean isOutdated(String stack, DeploymentRequest.@Nullable Basis basis);

    /// @return false if the deployment has ended or does not exist
    boolean cancelDeployment(String id);

    /// Empty if the deployment does not exist, or this manager no longer leads.
    Optional<Report> findReport(String deployment);

    /// Begins a wait. Each call of the result looks at the services again.
    Supplier<Report> await(WaitRequest request);

    /// Replaces a node's spec.
    ///
    /// @param version the version that the client saw
    void updateNode(NodeId id, long version, NodeSpec spec);

    /// Removes a node from the cluster.
    ///
    /// @param force even if it is READY
    void removeNode(NodeId id, boolean force);

    /// Has no effect if a drain of this name exists.
    void startDrain(DrainRequest request);

    /// Ends a drain, and restores the availability of its nodes.
    void cancelDrain(String name);

    /// Ends the maintenance of nodes.
    void releaseNodes(Set<NodeId> nodes);

    /// Has no effect if an upgrade of this name exists.
    void startUpgrade(UpgradeRequest request);

    /// Keeps further workers from installing an upgrade's bundles.
    void cancelUpgrade(String name);

    /// Accepts a waiting node; has no effect on an accepted one.
    void acceptNode(NodeId id);

    /// Creates a join ticket, or changes it; its recorded uses are kept.
    void putTicket(JoinTicket ticket);

    /// Changes claims in one transaction.
    ///
    /// @return the new version of all of them
    long putClaims(List<ClaimChange> changes);

    void removeClaim(String volume, long version);

    /// Has no effect if the request is repeated.
    void submitHandover(HandoverRequest request);

    void signalHandover(String id, VolumeHandover.Signal signal);

    /// Has no effect if the request is repeated.
    void openPreview(PreviewRequest request);

    /// @param id that of its request
    void extendPreview(String id, Duration lifetime);

    /// Has no effect if the removal has begun, or no preview has this request's ID.
    void removePreview(String id);

    /// Revokes a join ticket; has no effect if there is none.
    void removeTicket(String id);

    /// Adds an operator's certificate; has no effect if it is known.
    void addOperator(OperatorCertificate certificate);

    /// Revokes an operator's certificate: every node refuses it from then on.
    ///
    /// @param serial its serial number
    void revokeOperator(String serial);

    /// Records that the current author receives a backup or the cluster's keys.
    ///
    /// @param serial of the author's certificate; empty for none
    void recordDownload(AccessEvent event, String serial);

    /// Stores a secret or config.
    ///
    /// @return its id
    String createFile(FileSpec spec);

    /// Replaces the labels of a secret or config.
    ///
    /// @param version the version that the client saw
    void relabelFile(String id, long version, Map<String, String> labels);

    /// Removes a secret or config that no service uses.
    void removeFile(String id);

    /// The content of a secret or config.
    Bytes fileContent(StoredFile file);

    /// Grants the lease on the cluster's machines, unless somebody else has it.
    ///
    /// @param former a holder that is known to have ended; empty for none
    /// @return the lease that holds now
    MirrorLease leaseMirror(MirrorLease wanted, String former);

    /// Renews that lease, and replaces parts of the mirror; one without content is removed.
    ///
    /// @param time zero gives the lease back
    /// @return the version of what was written
    long writeMirror(String holder, Duration time, Map<String, Bytes> parts);

    /// Stores a network.
    ///
    /// @return the network with its subnets
    Network createNetwork(NetworkSpec spec);

    /// Removes an unused network.
    void removeNetwork(String id);

    /// Assigns addresses on a network to a container without a service.
    ///
    /// @param wanted with the requested addresses, or none
    /// @return with the assigned addresses
    AttachedContainer attachContainer(AttachedContainer wanted);

    /// Releases the addresses of such containers.
    ///
    /// @param ids of the attachments
    void detachContainers(List<String> ids);

    /// Secrets that a request replaces.
    ///
    /// @param worker the workers' join token
    /// @param manager the managers' join token
    /// @param unlockKey the key of locked managers
    /// @param ca the CA to use from now on
    record Rotation(boolean worker, boolean manager, boolean unlockKey, SigningCa ca) {
        public static final Rotation NONE = new Rotation(false, false, false, SigningCa.NONE);
    }

    /// Replaces the cluster's spec, and on request rotates secrets.
    ///
    /// @param version the version that the client saw
    void updateCluster(long version, ClusterSpec spec, Rotation rotation);

    /// Creates, replaces or removes a resource.
    void changeResource(ResourceChange change);

    /// The decrypted secret content of a resource.
    Bytes resourceSecret(StoredResource resource);

    /// The voting managers, each with whether the leader heard from it recently.
    Map<NodeId, Boolean> managers();
}

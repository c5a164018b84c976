package belt.model.deploy.request;

import belt.core.Secret;
import belt.model.ClaimChange;
import belt.model.FileSpec;
import belt.model.NetworkSpec;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.deploy.AdoptionOrder;
import belt.model.deploy.Expectation;
import belt.model.state.ImageTags;
import belt.model.state.StackReleases;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// One step of a {@link DeploymentRequest}. Specs refer to networks, secrets and configs by name. New steps are added at the end.
public sealed interface DeploymentStep {
    /// After a later failure, the objects that earlier steps have created stay.
    default boolean keepsCreated() {
        return switch (this) {
            case Await _, RemoveFile _, RemoveNetwork _, SkipUnlessReplaced _, KeepCreated _ ->
                    true;
            default -> false;
        };
    }

    /// The service that it creates or updates.
    default Optional<ServiceSpec> deployed() {
        return switch (this) {
            case CreateService(var spec) -> Optional.of(spec);
            case UpdateService(_, var spec) -> Optional.of(spec);
            default -> Optional.empty();
        };
    }

    /// This step with another spec for the service that it creates or updates.
    default DeploymentStep changeSpec(UnaryOperator<ServiceSpec> change) {
        return switch (this) {
            case CreateService(var spec) -> new CreateService(change.apply(spec));
            case UpdateService(var id, var spec) -> new UpdateService(id, change.apply(spec));
            default -> this;
        };
    }

    record CreateService(ServiceSpec spec) implements DeploymentStep {}

    /// @param spec without a registry login, the service keeps the one that it has
    record UpdateService(ServiceId id, ServiceSpec spec) implements DeploymentStep {}

    record RemoveService(ServiceId id) implements DeploymentStep {}

    /// Frees ports of the routing mesh, such as `8080/tcp`, for another service.
    record ReleasePorts(ServiceId id, List<String> ports) implements DeploymentStep {}

    record RestartService(ServiceId id) implements DeploymentStep {}

    /// Starts a job again if its last run has failed.
    record RerunJob(ServiceId id) implements DeploymentStep {}

    /// @param required false if a failure causes only a warning
    record Await(List<Expectation> expectations, boolean required) implements DeploymentStep {}

    /// Skips some steps unless the containers of one of these services have been replaced.
    ///
    /// @param before their specs before the deployment
    record SkipUnlessReplaced(List<ServiceSpec> before, int steps) implements DeploymentStep {}

    record KeepCreated() implements DeploymentStep {}

    record CreateNetwork(NetworkSpec spec) implements DeploymentStep {}

    /// Waits while tasks still use the network.
    record RemoveNetwork(String id) implements DeploymentStep {}

    /// Replaces a network with one of the same name. Its services stop, and wait on an interim network.
    ///
    /// @param before restores the old network after a failure
    /// @param users the names of its services, in groups that stop one after another
    record ReplaceNetwork(
            String id, NetworkSpec before, NetworkSpec interim, NetworkSpec spec, List<Group> users)
            implements DeploymentStep {
        public record Group(List<String> services) {}

        public List<String> services() {
            return users.stream().flatMap(group -> group.services().stream()).toList();
        }
    }

    record CreateFile(FileSpec spec) implements DeploymentStep {}

    record RelabelFile(String id, Map<String, String> labels) implements DeploymentStep {}

    record RemoveFile(String id) implements DeploymentStep {}

    /// Has no effect if the volume is claimed.
    ///
    /// @param adopt see {@link ClaimChange#adopt}
    record ReserveClaim(String volume, NodeId node, boolean adopt) implements DeploymentStep {}

    /// Has no effect if a service lists the volume.
    record ReleaseClaim(String volume) implements DeploymentStep {}

    /// Assigns claims to another node without their data. Volumes that have moved in the meantime stay where they are.
    record ReassignClaims(List<String> volumes, NodeId from, NodeId to) implements DeploymentStep {}

    /// @param releases null deletes them
    record StoreReleases(@Nullable StackReleases releases) implements DeploymentStep {}

    /// Marks the stack's latest deployment as finished if it has this ID.
    record FinishRelease(String deployment) implements DeploymentStep {}

    record StoreTags(List<ImageTags.Entry> tags) implements DeploymentStep {}

    /// Steps that replace the containers of Docker Compose. A failure between the first one and the commit restores those containers.
    record BeginAdoption(NodeId node, List<String> running, List<String> claims)
            implements DeploymentStep {}

    record OrderNode(AdoptionOrder order) implements DeploymentStep {}

    /// @param running the services that must be running
    record CommitAdoption(List<String> running) implements DeploymentStep {}

    /// Removes the old containers.
    record FinishAdoption() implements DeploymentStep {}

    /// Has no effect unless the stack has an adoption that is not committed.
    record UndoAdoption() implements DeploymentStep {}

    /// Asks the leader for a node that suits all services of a new volume. It stores a {@link ReserveClaim} instead, if there is one.
    record PlaceClaim(String volume) implements DeploymentStep {}

    /// Gives an image that a manager keeps another name. A failure causes only a warning.
    ///
    /// @param reference the name, pinned
    record NameImage(String reference) implements DeploymentStep {}

    /// Gives a stored secret of the deployment's stack a value. Has no effect if it has that value.
    record SetSecret(String name, Secret value) implements DeploymentStep {}

    /// Refused while a service uses the stored secret.
    record RemoveSecret(String name) implements DeploymentStep {}

    /// Replaces the tasks of a service if one of them may have an earlier value of these stored secrets.
    record RenewSecrets(ServiceId id, List<String> names) implements DeploymentStep {}

    /// Has the nodes of claimed volumes make retained copies of them. Has no effect if the deployment has a snapshot.
    record TakeSnapshot(List<String> volumes) implements DeploymentStep {}

    /// Stops the stack's services, and returns volumes to their snapshots. The replaced data is retained, and the services stay stopped.
    ///
    /// @param release the target of the rollback
    /// @param first see {@link belt.model.state.ReturnPoint#first}
    /// @param parts empty if an earlier attempt has returned all volumes
    /// @param wasFinished whether the stack had a complete release before the rollback
    record ReturnData(long release, long first, List<Part> parts, boolean wasFinished)
            implements DeploymentStep {
        /// @param snapshot the name of a {@link belt.model.state.DataSnapshot}
        public record Part(String snapshot, String volume) {}
    }
}

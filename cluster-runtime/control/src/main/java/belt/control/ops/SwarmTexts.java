package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.core.ByteSize;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.Network;
import belt.model.Node;
import belt.model.StoredFile;
import belt.store.NetworkUse;
import java.util.List;

/// Swarm's own texts for requests that the leader rejects (swarm-semantics §8). Clients match them.
final class SwarmTexts {
    private SwarmTexts() {}

    static BeltException outOfSequence() {
        return new BeltException.Conflict(
                ControlProblem.OUT_OF_SEQUENCE,
                "rpc error: code = Unknown desc = update out of sequence");
    }

    static BeltException nameTaken(String name) {
        return new BeltException.Conflict(
                ControlProblem.NAME_TAKEN,
                "rpc error: code = AlreadyExists desc = name conflicts with an existing object: service "
                        + name
                        + " already exists");
    }

    static BeltException serviceNotFound(String id) {
        return new BeltException.NotFound(ControlProblem.NOT_FOUND, "service " + id + " not found");
    }

    static BeltException nodeNotFound(String id) {
        return new BeltException.NotFound(ControlProblem.NOT_FOUND, "node " + id + " not found");
    }

    static BeltException unsupported(String text) {
        return new BeltException.InvalidInput(
                ControlProblem.UNSUPPORTED, "rpc error: code = Unimplemented desc = " + text);
    }

    static BeltException tooManyTasks(String message) {
        return new BeltException.InvalidInput(
                ControlProblem.TOO_MANY_TASKS,
                "rpc error: code = ResourceExhausted desc = " + message);
    }

    static BeltException filesTooLarge(FileSpec file, ByteSize free, ByteSize capacity) {
        return new BeltException.InvalidInput(
                ControlProblem.FILES_TOO_LARGE,
                ("rpc error: code = ResourceExhausted desc = the managers have memory for %s of secrets and"
                                + " configs, of which %s is free: %s %s needs %s")
                        .formatted(
                                capacity,
                                free,
                                file.kind(),
                                file.name(),
                                new ByteSize(file.content().length())));
    }

    static BeltException noPreviousSpec(String id) {
        return new BeltException.InvalidInput(
                ControlProblem.NO_PREVIOUS_SPEC,
                "rpc error: code = FailedPrecondition desc = service "
                        + id
                        + " does not have a previous spec");
    }

    static BeltException lastManager() {
        return new BeltException.InvalidInput(
                ControlProblem.LAST_MANAGER,
                "rpc error: code = FailedPrecondition desc = attempting to demote the last manager of the swarm");
    }

    static BeltException quorum() {
        return new BeltException.InvalidInput(
                ControlProblem.QUORUM,
                "rpc error: code = FailedPrecondition desc = can't remove member from the raft: this would result in a"
                        + " loss of quorum");
    }

    static BeltException stillManager(String id) {
        return new BeltException.InvalidInput(
                ControlProblem.STILL_MANAGER,
                "rpc error: code = FailedPrecondition desc = node "
                        + id
                        + " is a cluster manager and is a member of the raft cluster. It must be demoted to worker"
                        + " before removal");
    }

    static BeltException waitsForApproval(String name) {
        return new BeltException.InvalidInput(
                        ControlProblem.NODE_PENDING,
                        "rpc error: code = FailedPrecondition desc = node "
                                + name
                                + " is not a member yet: it is waiting for approval")
                .withRemedy("belt node accept " + name);
    }

    static BeltException notDown(Node node) {
        return new BeltException.InvalidInput(
                ControlProblem.NODE_NOT_DOWN,
                "rpc error: code = FailedPrecondition desc = node "
                        + node.id()
                        + " is not down and can't be removed"
                        + (node.description().engine().isDead() ? ": only its engine is" : ""));
    }

    static BeltException fileNameTaken(FileKind kind, String name) {
        return new BeltException.Conflict(
                ControlProblem.FILE_NAME_TAKEN,
                "rpc error: code = AlreadyExists desc = " + kind + " " + name + " already exists");
    }

    static BeltException fileNotFound(String id) {
        return new BeltException.NotFound(
                ControlProblem.NOT_FOUND, "secret or config " + id + " not found");
    }

    static BeltException filesNotFound(FileKind kind, List<String> names) {
        return new BeltException.InvalidInput(
                ControlProblem.FILE_MISSING,
                "rpc error: code = InvalidArgument desc = "
                        + kind
                        + (names.size() == 1 ? "" : "s")
                        + " not found: "
                        + String.join(", ", names));
    }

    static BeltException fileInUse(StoredFile file, List<String> services) {
        return new BeltException.InvalidInput(
                ControlProblem.FILE_IN_USE,
                "rpc error: code = InvalidArgument desc = "
                        + file.kind()
                        + " '"
                        + file.name()
                        + "' is in use by the following service"
                        + (services.size() == 1 ? "" : "s")
                        + ": "
                        + String.join(", ", services));
    }

    static BeltException managerTooOld(String kind, String since, Node node) {
        return new BeltException.InvalidInput(
                ControlProblem.MANAGER_TOO_OLD,
                "rpc error: code = FailedPrecondition desc = manager "
                        + node.description().hostname()
                        + " cannot store a "
                        + kind
                        + ": its beltd is too old for "
                        + since);
    }

    static BeltException logNotEncrypted() {
        return new BeltException.InvalidInput(
                ControlProblem.LOG_NOT_ENCRYPTED,
                "rpc error: code = FailedPrecondition desc = managers cannot be locked: an older version"
                        + " created this cluster's Raft log without encryption");
    }

    static BeltException operatorNotFound(String serial) {
        return new BeltException.NotFound(
                ControlProblem.NOT_FOUND, "operator's certificate " + serial + " not found");
    }

    static BeltException networkNotFound(String name) {
        return new BeltException.NotFound(
                ControlProblem.NETWORK_MISSING, "network " + name + " not found");
    }

    static BeltException networkNameTaken(String name) {
        return new BeltException.Conflict(
                ControlProblem.NETWORK_NAME_TAKEN, "network with name " + name + " already exists");
    }

    static BeltException predefinedNetwork(String name, String done) {
        return new BeltException.Refused(
                ControlProblem.PREDEFINED_NETWORK,
                name + " is a pre-defined network and cannot be " + done);
    }

    static BeltException secondIngress(String id) {
        return new BeltException.Conflict(
                ControlProblem.NETWORK_NAME_TAKEN,
                "rpc error: code = AlreadyExists desc = ingress network ("
                        + id
                        + ") is already present");
    }

    static BeltException explicitIngress(String name) {
        return new BeltException.InvalidInput(
                ControlProblem.INVALID_SPEC,
                "rpc error: code = InvalidArgument desc = Service cannot be explicitly attached to the ingress network \""
                        + name
                        + "\"");
    }

    static BeltException noIngress() {
        return new BeltException.InvalidInput(
                        ControlProblem.NETWORK_MISSING,
                        "rpc error: code = FailedPrecondition desc = service needs ingress network, but no ingress"
                                + " network is present")
                .withRemedy("belt docker network create --driver overlay --ingress ingress");
    }

    static BeltException networkFull(String name) {
        return new BeltException.InvalidInput(
                ControlProblem.NETWORK_FULL,
                "rpc error: code = FailedPrecondition desc = network "
                        + name
                        + " has no free address");
    }

    static BeltException networkInUse(Network network, NetworkUse use) {
        String user =
                switch (use) {
                    case NetworkUse.ByService(var service) ->
                            "service " + service.id() + " (" + service.spec().name() + ")";
                    case NetworkUse.ByTask(var task) -> "task " + task.id();
                    case NetworkUse.ByContainer(var container) ->
                            "container " + container.container();
                };
        return new BeltException.InvalidInput(
                ControlProblem.NETWORK_IN_USE,
                "rpc error: code = FailedPrecondition desc = "
                        + (network.spec().ingress()
                                ? "ingress network cannot be removed because "
                                        + user
                                        + " depends on it"
                                : "network " + network.id() + " is in use by " + user));
    }

    static BeltException notAttachable(String network) {
        return new BeltException.Refused(
                ControlProblem.NOT_ATTACHABLE,
                "Could not attach to network "
                        + network
                        + ": rpc error: code = PermissionDenied desc = network "
                        + network
                        + " not manually attachable");
    }

    static BeltException notEncrypting(String network) {
        return new BeltException.InvalidInput(
                ControlProblem.NO_WIREGUARD,
                "rpc error: code = FailedPrecondition desc = network "
                        + network
                        + " is encrypted: packages wireguard-tools and wireguard-go missing on this"
                        + " node");
    }

    static BeltException notAttached(String why) {
        return new BeltException.InvalidInput(
                ControlProblem.NETWORK_FULL, "rpc error: code = FailedPrecondition desc = " + why);
    }

    static BeltException managerWithoutNetworks(Node node) {
        return new BeltException.InvalidInput(
                ControlProblem.MANAGER_TOO_OLD,
                "rpc error: code = FailedPrecondition desc = manager "
                        + node.description().hostname()
                        + " cannot store a network: its beltd runs without the cluster's networks");
    }

    static BeltException noPromotion(String why) {
        return new BeltException.InvalidInput(
                ControlProblem.MANAGER_TOO_OLD,
                "rpc error: code = FailedPrecondition desc = " + why);
    }

    static BeltException noPublicAddress(String node) {
        return new BeltException.InvalidInput(
                ControlProblem.MANAGER_UNREACHABLE,
                "rpc error: code = FailedPrecondition desc = node "
                        + node
                        + " cannot become a manager: it has no public address, so the cluster's other sites cannot reach it");
    }

    static BeltException noCluster() {
        return new BeltException.Unreachable(
                ControlProblem.NO_CLUSTER,
                "This node is not a swarm manager. Manager is being prepared or has trouble connecting to the cluster.");
    }
}

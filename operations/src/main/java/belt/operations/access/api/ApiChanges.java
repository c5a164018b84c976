package belt.operations.access.api;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.DiskClient;
import belt.client.JsonObject;
import belt.client.NodeSummary;
import belt.client.OperatorSummary;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.client.link.Upload;
import belt.client.mirror.LeaseAnswer;
import belt.core.Bytes;
import belt.core.Secret;
import belt.model.ClaimChange;
import belt.model.image.ClusterImage;
import belt.operations.workspace.state.Access;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Every change that operations make over a node's API. No other class calls the client's changing methods
/// (ArchitectureTest), so that an invocation that only plans can read everything and change nothing.
///
/// @param client the API
/// @param access whether anything may be changed
public record ApiChanges(ClusterClient client, Access access) {
    /// As {@link ClusterClient#initCluster}.
    public String initCluster(String advertise, List<String> pool, int maskLength) {
        return changing("make a cluster").initCluster(advertise, pool, maskLength);
    }

    /// As {@link ClusterClient#restore}.
    public String restore(byte[] backup, boolean trial) {
        return changing("continue a cluster from a backup").restore(backup, trial);
    }

    /// As {@link ClusterClient#endTrial}.
    public void endTrial() {
        changing("resume a trial restore").endTrial();
    }

    /// As {@link ClusterClient#join}.
    public void join(List<String> managers, Secret token, String advertise) {
        changing("let it join a cluster").join(managers, token, advertise);
    }

    /// As {@link ClusterClient#suggestManagers}.
    public void suggestManagers(List<String> managers) {
        changing("tell it the managers' addresses").suggestManagers(managers);
    }

    /// As {@link ClusterClient#leave}.
    public void leave(boolean force) {
        changing("let it leave its cluster").leave(force);
    }

    /// As {@link ClusterClient#rotateCa}.
    public void rotateCa(Map<String, Object> given) {
        changing("replace the cluster's CA").rotateCa(given);
    }

    /// As {@link ClusterClient#changeCluster}.
    public void changeCluster(UnaryOperator<JsonObject> change) {
        changing("change the cluster").changeCluster(change);
    }

    /// As {@link ClusterClient#setClusterLabel}.
    public void setClusterLabel(String name, String value) {
        changing("change the cluster").setClusterLabel(name, value);
    }

    /// As {@link ClusterClient#putTicket}.
    public void putTicket(
            String id, String role, String batch, List<String> names, Duration valid) {
        changing("make a join ticket").putTicket(id, role, batch, names, valid);
    }

    /// As {@link ClusterClient#removeTicket}.
    public void removeTicket(String id) {
        changing("take a join ticket back").removeTicket(id);
    }

    /// As {@link ClusterClient#accept}.
    public void accept(String node) {
        changing("accept node " + node).accept(node);
    }

    /// As {@link ClusterClient#addOperator}.
    public void addOperator(OperatorSummary operator) {
        changing("give operator " + operator.name() + " access").addOperator(operator);
    }

    /// As {@link ClusterClient#revokeOperator}.
    public void revokeOperator(String serial) {
        changing("revoke an operator's certificate").revokeOperator(serial);
    }

    /// As {@link ClusterClient#leaseMirror}.
    public LeaseAnswer leaseMirror(
            String holder, String former, String who, String command, Duration time) {
        return changing("take the lease on the machines")
                .leaseMirror(holder, former, who, command, time);
    }

    /// As {@link ClusterClient#writeMirror}.
    public long writeMirror(String holder, Duration time, Map<String, Bytes> parts) {
        return changing("write the mirror").writeMirror(holder, time, parts);
    }

    /// As {@link ClusterClient#changeNode}.
    public NodeSummary changeNode(String name, UnaryOperator<JsonObject> change) {
        return changing("change node " + name).changeNode(name, change);
    }

    /// As {@link ClusterClient#removeNode}.
    public void removeNode(String name, boolean force) {
        changing("remove node " + name).removeNode(name, force);
    }

    /// As {@link ClusterClient#createService(JsonObject)}.
    public String createService(JsonObject spec) {
        return changing("create a service").createService(spec);
    }

    /// As {@link ClusterClient#changeService}.
    public ServiceSummary changeService(String name, UnaryOperator<JsonObject> change) {
        return changing("change service " + name).changeService(name, change);
    }

    /// As {@link ClusterClient#rollbackService}.
    public void rollbackService(ServiceSummary seen) {
        changing("roll service " + seen.name() + " back").rollbackService(seen);
    }

    /// As {@link ClusterClient#removeService}.
    public void removeService(String name) {
        changing("remove service " + name).removeService(name);
    }

    /// As {@link ClusterClient#createService(JsonObject, Secret)}.
    public String createService(JsonObject spec, Secret login) {
        return changing("create a service").createService(spec, login);
    }

    /// As {@link ClusterClient#changeService(String, UnaryOperator, Secret)}.
    public void changeService(String name, UnaryOperator<JsonObject> change, Secret login) {
        changing("change service " + name).changeService(name, change, login);
    }

    /// As {@link ClusterClient#buildImage}.
    public String buildImage(Map<String, String> options, Upload context, Consumer<String> output) {
        return changing("build an image").buildImage(options, context, output);
    }

    /// As {@link ClusterClient#loadImage}.
    public String loadImage(Upload archive, Consumer<String> output) {
        return changing("store an image").loadImage(archive, output);
    }

    /// As {@link ClusterClient#pullImage}.
    public String pullImage(String image, Secret login, Consumer<String> output) {
        return changing("pull image " + image).pullImage(image, login, output);
    }

    /// As {@link ClusterClient#untagImage}.
    public void untagImage(String name) {
        changing("remove image " + name).untagImage(name);
    }

    /// As {@link ClusterClient#tagImage}.
    public void tagImage(ClusterImage image, Consumer<String> output) {
        changing("name image " + image.name()).tagImage(image, output);
    }

    /// As {@link ClusterClient#createNetwork}.
    public String createNetwork(JsonObject body) {
        return changing("create a network").createNetwork(body);
    }

    /// As {@link ClusterClient#removeNetwork}.
    public void removeNetwork(String id) {
        changing("remove network " + id).removeNetwork(id);
    }

    /// As {@link ClusterClient#createFile}.
    public String createFile(SharedFile.Kind kind, JsonObject spec) {
        return changing("create a " + kind.word()).createFile(kind, spec);
    }

    /// As {@link ClusterClient#updateFile}.
    public void updateFile(SharedFile seen, JsonObject spec) {
        changing("label " + seen.kind().word() + " " + seen.name()).updateFile(seen, spec);
    }

    /// As {@link ClusterClient#removeFile}.
    public void removeFile(SharedFile.Kind kind, String id) {
        changing("remove " + kind.word() + " " + id).removeFile(kind, id);
    }

    /// As {@link ClusterClient#putClaim}.
    public ClaimSummary putClaim(ClaimSummary seen, NodeSummary node, boolean moving) {
        return changing("claim volume " + seen.volume()).putClaim(seen, node, moving);
    }

    /// As {@link ClusterClient#putClaims}.
    public long putClaims(List<ClaimChange> changes) {
        return changing("claim volume " + changes.getFirst().volume()).putClaims(changes);
    }

    /// As {@link ClusterClient#moveTasks}.
    public void moveTasks(String service, Map<String, String> targets) {
        changing("move tasks of service " + service).moveTasks(service, targets);
    }

    /// As {@link ClusterClient#removeClaim}.
    public void removeClaim(ClaimSummary seen) {
        changing("release volume " + seen.volume()).removeClaim(seen);
    }

    /// As {@link ClusterClient#disk}, for changes to the copies of a volume.
    public DiskClient disk(String volume) {
        return changing("change the copies of volume " + volume).disk();
    }

    /// As {@link ClusterClient#createVolume}.
    public JsonObject createVolume(String name, Map<String, String> labels) {
        return changing("create volume " + name).createVolume(name, labels);
    }

    /// As {@link ClusterClient#removeVolume}.
    public void removeVolume(String name) {
        changing("remove volume " + name).removeVolume(name);
    }

    /// As {@link ClusterClient#repairNetworks}.
    public long repairNetworks() {
        return changing("restore a node's networks").repairNetworks();
    }

    private ClusterClient changing(String deed) {
        access.require(deed + " at " + client.place());
        return client;
    }
}

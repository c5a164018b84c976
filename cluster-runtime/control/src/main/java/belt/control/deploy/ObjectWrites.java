package belt.control.deploy;

import belt.control.allocator.IngressNetwork;
import belt.control.image.ImagePlatforms;
import belt.control.ops.ClaimOps;
import belt.control.ops.FileOps;
import belt.control.ops.NetworkOps;
import belt.control.ops.ServiceOps;
import belt.control.problem.ControlProblem;
import belt.control.wait.Failed;
import belt.core.BeltException;
import belt.core.Secret;
import belt.core.Words;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.PortConfig;
import belt.model.PublishMode;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.StoredFile;
import belt.model.VolumeClaim;
import belt.model.deploy.Failure;
import belt.store.NetworkUse;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.SystemState;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The leader's operations as deployments use them. Each call is one transaction of the given proposer.
public record ObjectWrites(Store store, ServiceOps services, ImagePlatforms platforms) {
    public void create(Proposer log, ServiceSpec spec) {
        services.through(log).create(platforms.forCreation(withFileIds(spec)));
    }

    public void update(Proposer log, ServiceId id, ServiceSpec spec) {
        ServiceSpec complete = withFileIds(spec);
        change(
                log,
                require(id),
                live ->
                        complete.deployedOver(live)
                                .withRegistryAuth(
                                        spec.registryAuth() == null
                                                ? live.registryAuth()
                                                : spec.registryAuth()));
    }

    /// @throws StateWriter.Stale if the service has changed since it was read, so that the step is repeated
    public void change(Proposer log, Service seen, UnaryOperator<ServiceSpec> edit) {
        unlessStale(() ->
                services.through(log)
                        .update(
                                seen.id(),
                                seen.meta().version(),
                                platforms.forUpdate(seen.spec(), edit.apply(seen.spec()))));
    }

    void renewSecrets(Proposer log, Service seen) {
        unlessStale(() -> services.through(log).renewSecrets(seen.id(), seen.meta().version()));
    }

    private static void unlessStale(Runnable write) {
        try {
            write.run();
        } catch (BeltException.Conflict e) {
            throw e.code() == ControlProblem.OUT_OF_SEQUENCE ? new StateWriter.Stale() : e;
        }
    }

    /// @param ports of the routing mesh, such as `8080/tcp`
    public void releasePorts(Proposer log, ServiceId id, List<String> ports) {
        change(
                log,
                require(id),
                spec ->
                        spec.withPorts(
                                spec.ports().stream().filter(port -> stays(port, ports)).toList()));
    }

    private static boolean stays(PortConfig port, List<String> released) {
        return port.mode() == PublishMode.HOST
                || !released.contains(port.published() + "/" + Words.lower(port.protocol()));
    }

    public void setSecret(Proposer log, String project, String name, Secret value) {
        if (!services.through(log).secrets().set(project, name, value)) {
            throw new StateWriter.Stale();
        }
    }

    public void removeSecret(Proposer log, String project, String name) {
        if (!services.through(log).secrets().remove(project, name)) {
            throw new StateWriter.Stale();
        }
    }

    Service require(ServiceId id) {
        return store.read(view -> view.service(id))
                .orElseThrow(() ->
                        new Failed(
                                new Failure(
                                        Failure.Kind.NOT_FOUND,
                                        "service " + id + " was removed during the deployment")));
    }

    Optional<Service> findService(String name) {
        return store.read(view -> view.serviceByName(name));
    }

    Optional<Network> findNetwork(String name) {
        return store.read(view -> view.networkByName(name));
    }

    /// A file that does not exist gets no ID, and is reported when the service is stored.
    private ServiceSpec withFileIds(ServiceSpec spec) {
        if (spec.container().files().findAny().isEmpty()) {
            return spec;
        }
        List<StoredFile> files = store.read(SystemState::files);
        return spec.withFileIds((kind, name) ->
                files.stream()
                        .filter(file -> file.kind() == kind && file.name().equals(name))
                        .map(StoredFile::id)
                        .findFirst()
                        .orElse(""));
    }

    void removeService(Proposer log, ServiceId id) {
        services.through(log).remove(id);
    }

    /// @return false if it has to wait: the ingress network comes first, in a transaction of its own
    boolean createNetwork(Proposer log, NetworkSpec spec) {
        if (store.read(IngressNetwork::missing).isPresent()) {
            return false;
        }
        new NetworkOps(store, log).create(spec);
        return true;
    }

    /// @param overdue whether to fail, with the reason, if the network is still in use
    /// @return false if it has to wait
    boolean removeNetwork(Proposer log, Network network, boolean overdue) {
        if (!overdue && store.read(view -> NetworkUse.of(view, network)).isPresent()) {
            return false;
        }
        new NetworkOps(store, log).remove(network.id());
        return true;
    }

    public FileOps files(Proposer log) {
        return new FileOps(store, log);
    }

    ClaimOps claims(Proposer log) {
        return new ClaimOps(store, log);
    }

    /// The claim of a volume that no service lists. The others are released when their services are updated.
    Optional<VolumeClaim> findUnlistedClaim(String volume) {
        return store.read(view ->
                view.claim(volume)
                        .filter(_ ->
                                view.services().stream()
                                        .noneMatch(each ->
                                                new ServiceVolumes(each.spec()).lists(volume))));
    }
}

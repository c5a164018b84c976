package belt.control.deploy;

import belt.model.Network;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.request.DeploymentStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Replaces a network with one of the same name. Its services are stopped, and wait on an interim network, so that they keep their
/// identities, logins and routes. Each call makes one transaction, which it derives from the networks and services that exist.
///
/// @param patience tells when a network has been in use for too long
record NetworkReplacement(
        ObjectWrites objects,
        StateWriter writer,
        DeploymentStep.ReplaceNetwork step,
        StepClock patience) {
    /// @param deployed the services that later steps start, in the order of their dependencies
    /// @return false if it has to wait
    boolean proceed(Set<String> deployed) {
        Network old = objects.store().read(view -> view.network(step.id())).orElse(null);
        Network interim = objects.findNetwork(step.interim().name()).orElse(null);
        if (old == null) {
            return moveBack(
                    interim,
                    step.spec(),
                    name -> !deployed.contains(name),
                    writer.state().advanced());
        }
        if (interim == null) {
            return objects.createNetwork(writer.staying(), step.interim());
        }
        var stops = new ServiceStops(objects, writer);
        for (DeploymentStep.ReplaceNetwork.Group group : step.users()) {
            List<Service> services = find(group.services());
            Optional<Service> running =
                    services.stream().filter(each -> !each.spec().stopped()).findFirst();
            if (running.isPresent()) {
                stops.stop(running.get());
                return true;
            }
            for (Service service : services) {
                if (!stops.isIdle(service)) {
                    patience.requireTime(service.spec().name() + " has stopped");
                    return false;
                }
            }
        }
        return moveOne(old, interim) || patience.removeNetwork(objects, writer.staying(), old);
    }

    /// Returns the services to the old network, and starts them again.
    ///
    /// @param restored the state to store at the end
    boolean restore(DeploymentState restored) {
        return moveBack(
                objects.findNetwork(step.interim().name()).orElse(null),
                step.before(),
                _ -> true,
                restored);
    }

    /// @param spec creates the network if none has its name
    private boolean moveBack(
            @Nullable Network interim,
            NetworkSpec spec,
            Predicate<String> starts,
            DeploymentState done) {
        Network target = objects.findNetwork(spec.name()).orElse(null);
        if (target == null) {
            return objects.createNetwork(writer.staying(), spec);
        }
        if ((interim != null && moveOne(interim, target)) || startOne(objects, writer, starts)) {
            return true;
        }
        if (interim != null) {
            return patience.removeNetwork(objects, writer.storing(done), interim);
        }
        writer.store(done);
        return true;
    }

    /// Starts one of the services that were stopped here; false if none is left.
    static boolean startOne(ObjectWrites objects, StateWriter writer, Predicate<String> selected) {
        Optional<Service> stopped =
                writer.state().traces().stopped().reversed().stream()
                        .filter(selected)
                        .flatMap(name -> objects.findService(name).stream())
                        .filter(each -> each.spec().stopped())
                        .findFirst();
        stopped.ifPresent(service ->
                objects.change(
                        writer.staying(),
                        service,
                        spec -> spec.withRunState(spec.runState().start())));
        return stopped.isPresent();
    }

    private List<Service> find(List<String> names) {
        return names.stream().flatMap(name -> objects.findService(name).stream()).toList();
    }

    private boolean moveOne(Network from, Network to) {
        Optional<Service> left =
                find(step.services()).stream()
                        .filter(each ->
                                each.spec().task().networks().stream()
                                        .anyMatch(network -> network.target().equals(from.id())))
                        .findFirst();
        left.ifPresent(service ->
                objects.change(writer.staying(), service, spec -> moved(spec, from.id(), to.id())));
        return left.isPresent();
    }

    private static ServiceSpec moved(ServiceSpec spec, String from, String to) {
        var networks = new ArrayList<>(spec.task().networks());
        networks.replaceAll(each ->
                each.target().equals(from)
                        ? new NetworkAttachmentConfig(to, each.aliases(), each.driverOptions())
                        : each);
        return spec.withTask(spec.task().withNetworks(networks));
    }
}

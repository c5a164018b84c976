package belt.operations.up;

import belt.client.ClusterClient;
import belt.client.PublishedPort;
import belt.client.ResourceClient;
import belt.model.state.ProxySettings;
import belt.operations.access.api.Apis;
import belt.operations.applications.service.ResourceKind;
import belt.operations.up.clusterfile.ClusterFile;
import java.util.List;

/// Changes the services of a cluster file. Each change can be repeated, and goes to any manager that responds.
public final class ClusterChanges {
    private final Apis apis;

    public ClusterChanges(Apis apis) {
        this.apis = apis;
    }

    ClusterClient manager() throws InterruptedException {
        return apis.manager().client();
    }

    void configureProxy(ProxySettings settings) throws InterruptedException {
        ResourceClient resources = manager().resources();
        resources.requireSupport(ProxySettings.KIND, "proxy settings");
        resources.put(ProxySettings.KIND, ProxySettings.NAME, settings);
    }

    void createService(ClusterFile.Service wanted) throws InterruptedException {
        ClusterClient manager = manager();
        if (manager.services().find(wanted.name()).isEmpty()) {
            manager.services()
                    .create(ResourceKind.withFileIds(manager, ServiceMarks.marked(wanted)));
        }
    }

    void updateService(String id, ClusterFile.Service wanted) throws InterruptedException {
        ClusterClient manager = manager();
        manager.services()
                .change(
                        id,
                        spec ->
                                ResourceKind.withFileIds(
                                        manager, ServiceMarks.merged(spec, wanted).spec()));
    }

    /// @param ports as {@link PublishedPort#key} writes them
    void releasePorts(String id, List<String> ports) throws InterruptedException {
        manager().services().change(id, spec -> PortOwners.without(spec, ports));
    }

    void removeService(String id) throws InterruptedException {
        manager().services().remove(id);
    }
}

package belt.control.ops;

import belt.model.PortUse;
import belt.model.Service;
import belt.model.StoredResource;
import belt.store.Action;
import belt.store.View;
import java.util.LinkedHashMap;
import java.util.List;

/// Records which service last used each port that the cluster can allocate.
final class PortUses {
    private PortUses() {}

    /// @param versions the versions of a service before and after a change; an older manager may have stored the first without a record
    static List<Action> record(View view, List<Service> versions) {
        var uses = new LinkedHashMap<String, PortUse>();
        for (Service service : versions) {
            service.ports().stream()
                    .filter(port ->
                            port.published() >= PortUse.FIRST && port.published() <= PortUse.LAST)
                    .forEach(port ->
                            uses.put(
                                    PortUse.name(port),
                                    new PortUse(service.spec().name(), port.target())));
        }
        if (uses.isEmpty() || !view.supportsResources()) {
            return List.of();
        }
        return uses.entrySet().stream()
                .map(use -> PortUse.KIND.encode(use.getKey(), use.getValue()))
                .filter(use -> !isStored(view, use))
                .<Action>map(use -> new Action.PutResource(use, Action.ANY_VERSION))
                .toList();
    }

    private static boolean isStored(View view, StoredResource use) {
        return view.resource(PortUse.KIND, use.name())
                .filter(stored -> stored.payload().equals(use.payload()))
                .isPresent();
    }
}

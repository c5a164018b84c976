package belt.control.ops;

import belt.model.PortConfig;
import belt.model.PortUse;
import belt.model.Service;
import belt.model.StoredResource;
import belt.store.Action;
import belt.store.View;
import java.util.LinkedHashMap;
import java.util.List;

/// Records which service last used each port that the cluster can allocate.
public final class PortUses {
    private PortUses() {}

    public static List<Action> record(View view, Service service) {
        var uses = new LinkedHashMap<String, PortUse>();
        service.ports().stream()
                .filter(PortUses::isAllocatable)
                .forEach(port ->
                        uses.put(
                                PortUse.name(port),
                                new PortUse(service.spec().name(), port.target())));
        return uses.entrySet().stream()
                .map(use -> PortUse.KIND.encode(use.getKey(), use.getValue()))
                .filter(use -> !isStored(view, use))
                .<Action>map(use -> new Action.PutResource(use, Action.ANY_VERSION))
                .toList();
    }

    public static boolean isAllocatable(PortConfig port) {
        return port.published() >= PortUse.FIRST && port.published() <= PortUse.LAST;
    }

    private static boolean isStored(View view, StoredResource use) {
        return view.resource(PortUse.KIND, use.name())
                .filter(stored -> stored.payload().equals(use.payload()))
                .isPresent();
    }
}

package belt.control.migration;

import belt.control.ops.PortUses;
import belt.model.PortUse;
import belt.store.Action;
import belt.store.View;
import java.util.List;
import java.util.stream.Stream;

/// Records the allocated ports of the services that 0.3.0 and earlier stored.
final class PortHistory {
    private PortHistory() {}

    static Stream<List<Action>> transactions(View view) {
        return view.services().stream()
                .filter(service ->
                        service.ports().stream()
                                .anyMatch(port ->
                                        PortUses.isAllocatable(port)
                                                && view.resource(PortUse.KIND, PortUse.name(port))
                                                        .isEmpty()))
                .map(service -> PortUses.record(view, service));
    }
}

package belt.operations.applications.relocation;

import belt.client.ServiceSummary;
import belt.model.ServiceSpec;
import belt.model.placement.Demand;
import belt.model.placement.Requirements;
import java.util.Comparator;

/// A service as it will be after a change.
///
/// @param present as it is now
record PlannedService(
        ServiceSummary present, ServiceSpec spec, Requirements requirements, Demand demand) {
    static final Comparator<PlannedService> PACKING_ORDER =
            Comparator.comparingLong(
                            (PlannedService each) -> -each.demand.resources().memoryBytes())
                    .thenComparing(PlannedService::name);

    static PlannedService of(ServiceSummary present, ServiceSpec spec) {
        return new PlannedService(
                present, spec, Requirements.of(spec), Demand.of(present.id(), spec));
    }

    String id() {
        return present.id();
    }

    String name() {
        return present.name();
    }

    boolean permits(PlannedNode node) {
        return requirements.permits(node.candidate());
    }

    boolean matchesConstraints(PlannedNode node) {
        return requirements.matchesConstraints(node.candidate());
    }

    boolean neverRestarts() {
        return present.spec().replicated() && present.spec().task().restart().isNever();
    }
}

package belt.operations.applications.stack.snapshot;

import belt.model.NetworkAttachmentConfig;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.operations.applications.stack.StackSpec;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Decides which claimed volumes a risky step puts at risk.
///
/// @param services the stack's services as the plan leaves them
/// @param claims the volumes that could be copied
record AffectedVolumes(StackSpec stack, Collection<ServiceSpec> services, List<String> claims) {
    /// Whether a step affects no volume, whichever are claimed.
    static boolean isHarmless(RiskyStep step, Collection<ServiceSpec> services) {
        return Stream.concat(
                        Stream.of(step.service()),
                        services.stream().filter(_ -> step.isMigration()))
                .map(ServiceVolumes::new)
                .noneMatch(volumes ->
                        volumes.used().stream().anyMatch(name -> mayWrite(volumes, name)));
    }

    private static boolean mayWrite(ServiceVolumes volumes, String name) {
        return volumes.writes(name) || ProjectMount.isNodePath(name);
    }

    /// A migration reaches its database over the network, and need not name it in `depends_on`. So it affects every service that it
    /// can reach, except those that wait for it: they are the application.
    List<String> by(RiskyStep step) {
        ServiceSpec own = step.service();
        Set<String> needed = stack.withDependencies(List.of(own.name()));
        Stream<ServiceSpec> reached =
                services.stream()
                        .filter(each -> step.isMigration() && !each.job())
                        .filter(each ->
                                needed.contains(each.name())
                                        || (!Collections.disjoint(networks(own), networks(each))
                                                && !stack.withDependencies(List.of(each.name()))
                                                        .contains(own.name())));
        return Stream.concat(Stream.of(own), reached)
                .flatMap(each -> writtenBy(each).stream())
                .distinct()
                .toList();
    }

    private static List<String> networks(ServiceSpec spec) {
        return spec.task().networks().stream().map(NetworkAttachmentConfig::target).toList();
    }

    private List<String> writtenBy(ServiceSpec spec) {
        var volumes = new ServiceVolumes(spec);
        return claims.stream()
                .filter(claim -> volumes.needs(claim) && mayWrite(volumes, claim))
                .toList();
    }

    /// The volumes that are consistent only together with this one, because a service writes to both. Sorted, and including it.
    List<String> groupOf(String volume) {
        var group = new TreeSet<>(List.of(volume));
        for (boolean grew = true; grew; ) {
            grew = false;
            for (ServiceSpec service : services) {
                List<String> written = service.job() ? List.of() : writtenBy(service);
                grew |= !Collections.disjoint(written, group) && group.addAll(written);
            }
        }
        return List.copyOf(group);
    }
}

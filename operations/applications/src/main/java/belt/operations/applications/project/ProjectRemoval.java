package belt.operations.applications.project;

import belt.client.ServiceSummary;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.route.ProxyLabels;
import belt.operations.applications.service.BackupSpecs;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.plan.ReleaseStep;
import belt.operations.applications.stack.plan.StackPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;

/// What `compose down` removes.
///
/// @param kept the project's services that stay
/// @param remaining all services of the cluster that stay
public record ProjectRemoval(
        StackPlan plan,
        List<ServiceSummary> removed,
        List<String> kept,
        List<ServiceSpec> remaining) {
    /// Backup jobs go with the last service. Networks stay while they are used, and secrets and configs while the releases stay.
    ///
    /// @param keepReleases false to delete the releases with the last service
    public static ProjectRemoval of(
            String project,
            LiveStack live,
            Predicate<ServiceSummary> selected,
            boolean keepReleases) {
        LiveStack own = live.of(project);
        Predicate<ServiceSummary> backup = each -> BackupSpecs.findVolume(each.spec()).isPresent();
        List<ServiceSummary> kept =
                own.services().stream().filter(backup.or(selected).negate()).toList();
        boolean last = kept.stream().allMatch(each -> OneOff.isOne(each.spec()));
        boolean forget = kept.isEmpty() && !keepReleases;
        List<ServiceSummary> removed =
                own.services().stream()
                        .filter(each -> backup.test(each) ? last : !kept.contains(each))
                        .toList();
        var used = new HashSet<String>();
        var remaining = new ArrayList<ServiceSpec>();
        for (ServiceSummary service : live.services()) {
            // The proxy leaves a network with the last service that it routes to.
            if (!removed.contains(service) && !ProxyLabels.isProxy(service.labels())) {
                service.spec().task().networks().forEach(network -> used.add(network.target()));
                service.spec().container().files().forEach(file -> used.add(file.id()));
                remaining.add(service.spec());
            }
        }
        var objects =
                new LiveStack(
                        own.networks().stream().filter(each -> !used.contains(each.id())).toList(),
                        own.files().stream()
                                .filter(each -> forget && !used.contains(each.id()))
                                .toList(),
                        // dependents were created last
                        removed.stream()
                                .sorted(Comparator.comparing(ServiceSummary::createdAt).reversed())
                                .toList());
        var save = new ReleaseStep.SaveRelease();
        return new ProjectRemoval(
                StackPlan.removal(
                        project,
                        objects,
                        forget ? List.of(save, new ReleaseStep.ForgetReleases()) : List.of(save)),
                objects.services(),
                kept.stream().map(ServiceSummary::name).toList(),
                remaining);
    }

    public boolean isMounted(String volume) {
        return remaining.stream().anyMatch(spec -> new ServiceVolumes(spec).mounts(volume));
    }

    /// @param image without a digest
    public boolean isUsed(String image) {
        return remaining.stream().anyMatch(spec -> (spec.image() + "@").startsWith(image + "@"));
    }
}

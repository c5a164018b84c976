package belt.operations.applications.stack.release;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.model.DataChange;
import belt.model.Dialect;
import belt.model.ServiceSpec;
import belt.model.TypedResource;
import belt.model.image.ClusterImage;
import belt.model.image.ImageName;
import belt.model.state.ProjectPreview;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import belt.operations.applications.service.BackupSpecs;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.KnownImages;
import belt.operations.applications.stack.plan.ReleaseState;
import belt.operations.applications.stack.plan.ReleaseStep;
import belt.operations.applications.stack.plan.ServiceStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackStep;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the earlier services that the new services of a deployment or rollback continue, so that the leader can compare their mounts. This
/// takes the project's files, its profiles, and its directory on this computer.
public final class Predecessors {
    private final Set<String> removed = new HashSet<>();

    private Predecessors(List<StackPlan> plans) {
        plans.forEach(plan -> removed.addAll(plan.removed()));
    }

    /// @param plans all plans of the command
    /// @return by the name of the new service
    public static Map<String, ServiceSpec> of(ClusterClient manager, List<StackPlan> plans) {
        var search = new Predecessors(plans);
        var found = new HashMap<String, ServiceSpec>();
        plans.forEach(plan -> found.putAll(search.find(manager, plan)));
        return found;
    }

    private Map<String, ServiceSpec> find(ClusterClient manager, StackPlan plan) {
        List<ServiceSpec> deployed =
                plan.steps().stream()
                        .filter(step -> !(step instanceof ServiceStep.UpdateService))
                        .flatMap(step -> step.deployed().stream())
                        .filter(spec ->
                                !ReleaseState.isOneOff(spec)
                                        && BackupSpecs.findVolume(spec).isEmpty())
                        .toList();
        if (deployed.isEmpty()) {
            return Map.of();
        }
        for (StackStep step : plan.steps()) {
            if (step instanceof ReleaseStep.RestoreRelease rollback) {
                return findIn(
                        rollback.seen().history(),
                        deployed,
                        rollback.seen().stored().findPrevious().orElseThrow().specs().toList(),
                        Set.of());
            }
            if (step instanceof ReleaseStep.RecordRelease release) {
                List<Release> history = release.seen().longHistory();
                return history.stream().flatMap(Release::specs).findAny().isEmpty()
                                && deployed.getFirst().dialect().has(Dialect.Rule.RENAMED_PROJECTS)
                        ? findInFormerProject(manager, release)
                        : findIn(
                                history,
                                deployed,
                                release.stack().services().values(),
                                release.project().inactive());
            }
        }
        return Map.of();
    }

    /// A service continues its namesake, or else a service with the same image and a common mount point that is no longer defined.
    private static Map<String, ServiceSpec> findIn(
            List<Release> history,
            List<ServiceSpec> deployed,
            Collection<ServiceSpec> defined,
            Set<String> inactive) {
        var found = new HashMap<String, ServiceSpec>();
        var later = new ArrayList<ServiceSpec>();
        for (Release release : history) {
            Predicate<ServiceSpec> isNew =
                    spec -> StackSpec.find(release.specs(), spec.name()).isEmpty();
            List<ServiceSpec> added = defined.stream().filter(isNew).toList();
            List<ServiceSpec> successors = later.stream().filter(isNew).toList();
            release.specs().forEach(later::add);
            List<ServiceSpec> abandoned =
                    release.specs()
                            .filter(old ->
                                    !inactive.contains(old.name())
                                            && StackSpec.find(defined.stream(), old.name())
                                                    .isEmpty())
                            .filter(old ->
                                    successors.stream().noneMatch(spec -> resembles(old, spec)))
                            .filter(old ->
                                    added.stream()
                                            .noneMatch(spec ->
                                                    DataChange.between(old, spec).isEmpty()))
                            .toList();
            for (ServiceSpec spec : deployed) {
                StackSpec.find(release.specs(), spec.name())
                        .or(() ->
                                abandoned.stream().filter(old -> resembles(old, spec)).findFirst())
                        .ifPresent(old -> found.putIfAbsent(spec.name(), old));
            }
        }
        return found;
    }

    /// The names of built images contain the name of their service, so they cannot be compared.
    private static boolean hasSameImage(ServiceSpec old, ServiceSpec spec) {
        return ImageName.repository(KnownImages.tag(old))
                        .equals(ImageName.repository(KnownImages.tag(spec)))
                || Stream.of(old, spec)
                        .allMatch(each ->
                                ClusterImage.find(each.image())
                                        .filter(ClusterImage::isBuild)
                                        .isPresent());
    }

    private static boolean resembles(ServiceSpec old, ServiceSpec spec) {
        return hasSameImage(old, spec)
                && (!old.container().imageVolumes().isEmpty()
                        || DataChange.targets(old)
                                .anyMatch(DataChange.targets(spec).toList()::contains));
    }

    /// The services of the most recent project that this new one appears to continue, by their new names.
    private Map<String, ServiceSpec> findInFormerProject(
            ClusterClient manager, ReleaseStep.RecordRelease step) {
        List<String> previews =
                manager.projectPreviews().list().stream().map(ProjectPreview::stack).toList();
        if (previews.contains(step.stack().name())) {
            return Map.of();
        }
        List<ServiceSummary> services = manager.services().list();
        for (TypedResource<StackReleases> other :
                manager.resources().list(StackReleases.KIND).stream()
                        .filter(each -> !previews.contains(each.name()))
                        .sorted(
                                Comparator.comparingLong(each ->
                                        each.value().isExpired() ? 0 : -each.meta().version()))
                        .toList()) {
            List<ServiceSpec> live =
                    services.stream()
                            .map(ServiceSummary::spec)
                            .filter(spec ->
                                    LiveStack.belongs(spec.labels(), other.name())
                                            && !ReleaseState.isOneOff(spec))
                            .toList();
            StackReleases releases = other.value();
            var matches = new HashMap<String, ServiceSpec>();
            Stream.concat(
                            releases.isExpired()
                                    ? releases.remembered().stream()
                                    : releases.savedSpecs(),
                            live.stream())
                    .filter(old ->
                            old.name().startsWith(other.name())
                                    && BackupSpecs.findVolume(old).isEmpty())
                    .forEach(old -> {
                        ServiceSpec spec =
                                step.stack()
                                        .services()
                                        .get(
                                                step.stack().name()
                                                        + old.name()
                                                                .substring(other.name().length()));
                        if (spec != null && hasSameImage(old, spec)) {
                            matches.put(spec.name(), old);
                        }
                    });
            boolean running =
                    matches.values().stream()
                            .anyMatch(old -> live.contains(old) && !removed.contains(old.name()));
            boolean complete =
                    step.stack().services().values().stream()
                            .allMatch(spec ->
                                    matches.containsKey(spec.name())
                                            || BackupSpecs.findVolume(spec).isPresent());
            if (!matches.isEmpty()
                    && isRenamed(releases.origin(), step.project().origin(), running, complete)) {
                return matches;
            }
        }
        return Map.of();
    }

    /// Using `-p` beside a running project makes a second instance, and so does copying its directory. So do two values of `-p`, with which
    /// scripts start one instance after another.
    ///
    /// @param running whether the former project's services keep running
    /// @param complete whether it has all services of the new one
    private static boolean isRenamed(
            StackReleases.Origin former,
            StackReleases.Origin now,
            boolean running,
            boolean complete) {
        if (running
                ? former.nameOverridden() || now.nameOverridden()
                : former.nameOverridden() && now.nameOverridden()) {
            return false;
        }
        Path before = Path.of(former.directory());
        Path after = Path.of(now.directory());
        boolean gone = former.directory().isEmpty() || Files.notExists(before);
        return before.equals(after)
                || (complete
                        && gone
                        && (!running || Objects.equals(before.getParent(), after.getParent())));
    }
}

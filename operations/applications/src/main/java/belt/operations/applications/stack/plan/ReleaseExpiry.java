package belt.operations.applications.stack.plan;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.model.DataChange;
import belt.model.FileKind;
import belt.model.ServiceSpec;
import belt.model.TypedResource;
import belt.model.image.AdoptedTag;
import belt.model.state.StackReleases;
import belt.operations.applications.service.BackupSpecs;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.image.KnownImages;
import belt.operations.workspace.invocation.Reporter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Limits what removed projects leave in the store. The most recent ones keep their releases, secrets and configs. Older ones keep only
/// the record of their images and mounts.
record ReleaseExpiry(ClusterClient manager, Reporter out) {
    private static final int MAX_PROJECTS = 20;
    private static final int MAX_RELEASE_BYTES = 4 << 20;
    private static final int MAX_EXPIRED_PROJECTS = 1000;
    private static final int MAX_EXPIRED_BYTES = 2 << 20;

    /// Makes room for one more removed project. After a failure, the next removal continues.
    void run() {
        try {
            List<TypedResource<StackReleases>> all = manager.resources().list(StackReleases.KIND);
            Set<String> deployed =
                    manager.services().list().stream()
                            .map(ServiceSummary::spec)
                            .filter(spec -> !ReleaseState.isOneOff(spec))
                            .map(KnownImages::project)
                            .collect(Collectors.toSet());
            List<TypedResource<StackReleases>> removed =
                    all.stream()
                            .filter(each -> !deployed.contains(each.name()))
                            .filter(each -> !hasAdoptedImage(each.value()))
                            .sorted(Comparator.comparingLong(each -> -each.meta().version()))
                            .toList();
            for (TypedResource<StackReleases> project :
                    excess(
                            removed.stream().filter(each -> !each.value().isExpired()).toList(),
                            MAX_PROJECTS - 1,
                            MAX_RELEASE_BYTES)) {
                if (project.value().currentSaved()) {
                    removeFiles(project, all);
                }
                replace(project, project.value().expired());
                out.detail("deleted the releases of the removed project " + project.name());
            }
            forget(removed.stream().filter(each -> each.value().isExpired()).toList());
        } catch (BeltException e) {
            out.warnOnce("cannot delete the releases of removed projects: " + e.getMessage());
        }
    }

    /// Only its releases keep an adopted image. Without them, the next deployment would pull the tag's current version.
    private static boolean hasAdoptedImage(StackReleases releases) {
        return releases.remembered().stream()
                .map(ServiceSpec::image)
                .anyMatch(AdoptedTag::isAdopted);
    }

    /// Projects that still have a claimed volume are forgotten last.
    private void forget(List<TypedResource<StackReleases>> expired) {
        if (excess(expired, MAX_EXPIRED_PROJECTS, MAX_EXPIRED_BYTES).isEmpty()) {
            return;
        }
        Set<String> claimed =
                manager.volumes().claims().stream()
                        .map(ClaimSummary::volume)
                        .collect(Collectors.toSet());
        Comparator<TypedResource<StackReleases>> dataFirst =
                Comparator.comparing(each ->
                        each.value().remembered().stream()
                                .flatMap(DataChange::sources)
                                .noneMatch(claimed::contains));
        excess(expired.stream().sorted(dataFirst).toList(), MAX_EXPIRED_PROJECTS, MAX_EXPIRED_BYTES)
                .forEach(project -> replace(project, Optional.empty()));
    }

    private static List<TypedResource<StackReleases>> excess(
            List<TypedResource<StackReleases>> projects, int maxCount, int maxBytes) {
        long bytes = 0;
        for (int i = 0; i < projects.size(); i++) {
            bytes += StackReleases.KIND.encode("", projects.get(i).value()).payload().length();
            if (i == maxCount || bytes > maxBytes) {
                return projects.subList(i, projects.size());
            }
        }
        return List.of();
    }

    /// Has no effect if the project was deployed in the meantime.
    private void replace(TypedResource<StackReleases> seen, Optional<StackReleases> next) {
        manager.resources()
                .change(
                        StackReleases.KIND,
                        seen.name(),
                        stored -> stored.equals(Optional.of(seen.value())) ? next : stored);
    }

    /// Keeps what others use, and every version of a backup's password.
    private void removeFiles(
            TypedResource<StackReleases> project, List<TypedResource<StackReleases>> all) {
        LiveStack live = LiveStack.of(manager);
        List<ServiceSpec> users =
                Stream.concat(
                                live.services().stream().map(ServiceSummary::spec),
                                all.stream()
                                        .filter(other -> !other.name().equals(project.name()))
                                        .flatMap(other -> other.value().specs()))
                        .toList();
        List<SharedFile> passwords =
                project.value()
                        .specs()
                        .flatMap(spec -> BackupSpecs.findPassword(spec).stream())
                        .flatMap(name -> live.file(FileKind.SECRET, name).stream())
                        .toList();
        for (SharedFile file : live.of(project.name()).files()) {
            if (users.stream().noneMatch(spec -> FileVersions.uses(spec, file.spec()))
                    && passwords.stream()
                            .noneMatch(password ->
                                    FileVersions.isSameFamily(password.spec(), file.spec()))) {
                manager.files().remove(file.kind(), file.id());
            }
        }
    }
}

package belt.cli.command.compose;

import belt.client.ServiceSummary;
import belt.model.ServiceVolumes;
import belt.model.state.ProjectPreview;
import belt.model.state.ProjectPreview.Seed;
import java.util.List;
import java.util.stream.Stream;

/// Finds the volumes of the source whose data a preview runs without. All results are names in the source.
///
/// @param preview has its data
record PreviewData(ProjectPreview preview) {
    /// Those without a backup. The leader knows only the claimed ones.
    ///
    /// @param services the cluster's
    List<String> empty(List<ServiceSummary> services) {
        List<ServiceVolumes> users = volumes(preview.source(), services);
        Stream<String> unclaimed =
                users.stream()
                        .flatMap(user -> user.mounts().stream())
                        .filter(ServiceVolumes.VolumeMount::writable)
                        .map(ServiceVolumes.VolumeMount::volume)
                        .filter(name -> users.stream().noneMatch(user -> user.lists(name)))
                        .filter(name ->
                                preview.seeds().stream()
                                        .noneMatch(seed ->
                                                ServiceVolumes.matches(name, seed.source())));
        return Stream.concat(
                        preview.seeds().stream().filter(Seed::isEmpty).map(Seed::source), unclaimed)
                .distinct()
                .toList();
    }

    /// Those whose copies no service of the preview mounts. Its files can name another volume than the source has, as after a rename.
    ///
    /// @param services the cluster's
    List<String> unmounted(List<ServiceSummary> services) {
        List<ServiceVolumes> users = volumes(preview.stack(), services);
        return preview.seeds().stream()
                .filter(seed -> !seed.isEmpty())
                .filter(seed -> users.stream().noneMatch(user -> user.mounts(seed.volume())))
                .map(Seed::source)
                .toList();
    }

    private static List<ServiceVolumes> volumes(String project, List<ServiceSummary> services) {
        return services.stream()
                .map(ServiceSummary::spec)
                .filter(spec -> spec.project().equals(project) && spec.backup().isEmpty())
                .map(ServiceVolumes::new)
                .toList();
    }
}

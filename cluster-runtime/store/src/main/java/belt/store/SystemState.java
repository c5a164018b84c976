package belt.store;

import belt.model.Cluster;
import belt.model.FileKind;
import belt.model.ResourceType;
import belt.model.Role;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.state.MigrationMarker;
import belt.model.state.legacy.LegacyForms;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads belt's own state, whether or not it has been migrated to resources, and presents it as secrets and labels for Docker's API.
public final class SystemState {
    private SystemState() {}

    public static boolean isMigrated(View view) {
        return view.resource(MigrationMarker.KIND, MigrationMarker.NAME).isPresent();
    }

    /// Whether all managers can use the migrated state. That includes nodes that are being promoted, and managers that are demoted for an
    /// upgrade: if it fails, they return with their old version.
    public static boolean canMigrate(View view) {
        return !view.managers().isEmpty()
                && view.supportsResources()
                && view.managers().stream()
                        .allMatch(node -> node.description().knowsStateResources())
                && view.nodes().stream()
                        .filter(node ->
                                node.spec().role() == Role.MANAGER
                                        || node.spec().operations().upgrade() != null)
                        .allMatch(node -> node.description().knowsStateResources());
    }

    /// Whether clients can use resources now. A cluster with nothing to migrate keeps its older log format until the first write.
    public static boolean servesResources(View view) {
        return isMigrated(view) || (!hasLegacyState(view) && canMigrate(view));
    }

    public static boolean hasLegacyState(View view) {
        Cluster cluster = view.cluster();
        return cluster != null
                && (view.files().stream()
                                .anyMatch(file -> LegacyForms.findSecretForm(file).isPresent())
                        || LegacyForms.LABELS.stream()
                                .anyMatch(form ->
                                        !form.toResources(cluster.spec().labels()).isEmpty()));
    }

    /// The resources that are still stored as secrets.
    public static List<StoredResource> legacySecrets(View view) {
        return view.files().stream()
                .flatMap(file ->
                        LegacyForms.findSecretForm(file)
                                .map(form -> form.toResource(file))
                                .stream())
                .toList();
    }

    /// The resources of a kind, including those that are still stored as secrets.
    public static List<StoredResource> list(View view, ResourceType<?> type) {
        return isInSecrets(view, type)
                ? legacySecrets(view).stream()
                        .filter(each -> each.kind().equals(type.name()))
                        .toList()
                : List.copyOf(view.resources(type));
    }

    public static Optional<StoredResource> find(View view, ResourceType<?> type, String name) {
        return isInSecrets(view, type)
                ? list(view, type).stream().filter(each -> each.name().equals(name)).findFirst()
                : view.resource(type, name);
    }

    /// 0 if the resource does not exist.
    public static long version(View view, ResourceType<?> type, String name) {
        return find(view, type, name).map(each -> each.meta().version()).orElse(0L);
    }

    private static boolean isInSecrets(View view, ResourceType<?> type) {
        return !isMigrated(view) && LegacyForms.findSecretForm(type).isPresent();
    }

    /// All secrets and configs, and the resources that have the form of a secret.
    public static List<StoredFile> files(View view) {
        return Stream.concat(
                        view.files().stream(),
                        LegacyForms.SECRETS.stream()
                                .flatMap(form ->
                                        view.resources(form.type()).stream().map(form::toSecret)))
                .toList();
    }

    /// One of {@link #files}.
    public static Optional<StoredFile> findFile(View view, String id) {
        return view.file(id)
                .or(() ->
                        LegacyForms.SECRETS.stream()
                                .flatMap(form ->
                                        view.resources(form.type()).stream()
                                                .filter(each -> each.secretId().equals(id))
                                                .map(form::toSecret))
                                .findFirst());
    }

    /// Whether a service may receive the content of one of {@link #files}.
    public static boolean mayMount(ServiceSpec service, StoredFile file) {
        return LegacyForms.mayMount(service.name(), file.kind(), file.name(), file.labels());
    }

    /// A secret or config by name, unless it holds belt's own state.
    public static Optional<StoredFile> findUserFile(View view, FileKind kind, String name) {
        return view.fileByName(kind, name)
                .filter(file -> LegacyForms.findSecretForm(file).isEmpty());
    }
}

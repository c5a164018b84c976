package belt.store;

import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.state.MigrationMarker;
import belt.model.state.SecretForm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Presents belt's own state as secrets, for tasks and for Docker's API.
public final class SystemState {
    private SystemState() {}

    public static boolean isMigrated(View view) {
        return view.resource(MigrationMarker.KIND, MigrationMarker.NAME).isPresent();
    }

    /// All secrets and configs, and the resources that have the form of a secret.
    public static List<StoredFile> files(View view) {
        return Stream.concat(
                        view.files().stream(),
                        Stream.of(SecretForm.values())
                                .flatMap(form ->
                                        view.resources(form.type()).stream().map(form::toSecret)))
                .toList();
    }

    /// One of {@link #files}.
    public static Optional<StoredFile> findFile(View view, String id) {
        return view.file(id)
                .or(() ->
                        Stream.of(SecretForm.values())
                                .flatMap(form ->
                                        view.resources(form.type()).stream()
                                                .filter(each -> each.secretId().equals(id))
                                                .map(form::toSecret))
                                .findFirst());
    }

    /// Whether a service may receive the content of one of {@link #files}.
    public static boolean mayMount(ServiceSpec service, StoredFile file) {
        return SecretForm.find(file)
                .map(form -> form.type().access().mountedBy().equals(service.name()))
                .orElse(true);
    }
}

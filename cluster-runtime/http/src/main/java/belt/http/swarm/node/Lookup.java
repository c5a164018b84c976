package belt.http.swarm.node;

import belt.model.FileKind;
import belt.model.Network;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.StoredFile;
import belt.model.Task;
import belt.model.TaskId;
import belt.spec.ApiError;
import belt.store.View;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Finds objects as Docker does: by full id, then by case-insensitive name, then by id prefix.
public final class Lookup {
    private Lookup() {}

    /// @throws ApiError 404 if there is none, 400 if it is ambiguous
    public static Service service(View view, String text) {
        Optional<Service> found =
                view.service(new ServiceId(text)).or(() -> view.serviceByName(text));
        return found.orElseGet(
                () -> only("service", text, view.services(), each -> each.id().value()));
    }

    /// @throws ApiError 404 if there is none, 400 if it is ambiguous
    public static Node node(View view, String text) {
        Optional<Node> found = view.node(new NodeId(text));
        if (found.isPresent()) {
            return found.get();
        }
        List<Node> named =
                view.nodes().stream()
                        .filter(each ->
                                each.description().hostname().equalsIgnoreCase(text)
                                        || each.spec().name().equalsIgnoreCase(text))
                        .toList();
        if (named.size() > 1) {
            throw ambiguous("node", text, named.size());
        }
        return named.isEmpty()
                ? only("node", text, view.nodes(), each -> each.id().value())
                : named.getFirst();
    }

    /// @throws ApiError 404 if there is none, 400 if it is ambiguous
    public static Task task(View view, String text) {
        Optional<Task> found = view.task(new TaskId(text));
        return found.orElseGet(() -> {
            List<Task> named =
                    view.tasks().stream().filter(each -> name(view, each).equals(text)).toList();
            return named.size() == 1
                    ? named.getFirst()
                    : only("task", text, view.tasks(), each -> each.id().value());
        });
    }

    /// @throws ApiError 404 if there is none, 400 if it is ambiguous
    public static StoredFile file(List<StoredFile> all, FileKind kind, String text) {
        return all.stream()
                .filter(each -> each.id().equals(text))
                .findFirst()
                .or(() ->
                        all.stream().filter(each -> each.name().equalsIgnoreCase(text)).findFirst())
                .orElseGet(() -> only(kind.toString(), text, all, StoredFile::id));
    }

    /// @throws ApiError 404 if there is none, 400 if it is ambiguous
    public static Network network(View view, String text) {
        return view.network(text)
                .or(() -> view.networkByName(text))
                .orElseGet(() -> only("network", text, view.networks(), Network::id));
    }

    /// `web.1.<task id>`.
    public static String name(View view, Task task) {
        String service =
                view.service(task.serviceId())
                        .map(each -> each.spec().name())
                        .orElse(task.serviceId().value());
        return task.slotName(service) + "." + task.id();
    }

    private static <T> T only(String kind, String text, Collection<T> all, Function<T, String> id) {
        List<T> found =
                text.isEmpty()
                        ? List.of()
                        : all.stream().filter(each -> id.apply(each).startsWith(text)).toList();
        if (found.isEmpty()) {
            throw ApiError.notFound(kind + " " + text + " not found");
        }
        if (found.size() > 1) {
            throw ambiguous(kind, text, found.size());
        }
        return found.getFirst();
    }

    private static ApiError ambiguous(String kind, String text, int count) {
        return ApiError.badRequest(
                kind + " " + text + " is ambiguous (" + count + " matches found)");
    }
}

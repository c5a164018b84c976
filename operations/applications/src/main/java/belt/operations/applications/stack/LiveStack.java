package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.NetworkSummary;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.core.StackLabel;
import belt.model.FileKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The objects of a cluster that matter to a stack.
///
/// @param files secrets, then configs
public record LiveStack(
        List<NetworkSummary> networks, List<SharedFile> files, List<ServiceSummary> services) {
    /// The objects of a cluster that does not exist yet.
    public static final LiveStack NOTHING = new LiveStack(List.of(), List.of(), List.of());

    public LiveStack {
        networks = List.copyOf(networks);
        files = List.copyOf(files);
        services = List.copyOf(services);
    }

    /// All objects, of any stack or none.
    public static LiveStack of(ClusterClient manager) {
        return new LiveStack(
                manager.networks().list(),
                Stream.of(SharedFile.Kind.values())
                        .flatMap(kind -> manager.files().list(kind).stream())
                        .toList(),
                manager.services().list());
    }

    /// Only what belongs to a stack.
    public LiveStack of(String stack) {
        return labelled(labels -> belongs(labels, stack));
    }

    public LiveStack labelled(Predicate<Map<String, String>> test) {
        return new LiveStack(
                networks.stream().filter(each -> test.test(each.labels())).toList(),
                files.stream().filter(each -> test.test(each.labels())).toList(),
                services.stream().filter(each -> test.test(each.labels())).toList());
    }

    /// Without the networks, secrets and configs that have these ids.
    public LiveStack without(Set<String> ids) {
        return new LiveStack(
                networks.stream().filter(each -> !ids.contains(each.id())).toList(),
                files.stream().filter(each -> !ids.contains(each.id())).toList(),
                services);
    }

    public LiveStack withoutServices(Predicate<ServiceSummary> ignored) {
        return new LiveStack(networks, files, services.stream().filter(ignored.negate()).toList());
    }

    public Optional<NetworkSummary> network(String name) {
        return networks.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /// Network names by id.
    public Map<String, String> networkNames() {
        return networks.stream()
                .collect(
                        Collectors.toMap(
                                NetworkSummary::id, NetworkSummary::name, (first, _) -> first));
    }

    public Stream<SharedFile> files(FileKind kind) {
        return files.stream().filter(each -> each.spec().kind() == kind);
    }

    public Optional<SharedFile> file(FileKind kind, String name) {
        return files(kind).filter(each -> each.name().equals(name)).findFirst();
    }

    public Optional<ServiceSummary> service(String name) {
        return services.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    public boolean isEmpty() {
        return networks.isEmpty() && services.isEmpty() && files.isEmpty();
    }

    public static boolean belongs(Map<String, String> labels, String stack) {
        return stack.equals(labels.get(StackLabel.NAME));
    }
}

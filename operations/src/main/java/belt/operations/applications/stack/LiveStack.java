package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.NetworkSummary;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.client.SharedFile.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The objects of a cluster that matter to a stack.
///
/// @param networks all networks, of any stack or none
/// @param files all secrets and configs, by kind
/// @param services all services
public record LiveStack(
        List<NetworkSummary> networks,
        Map<Kind, List<SharedFile>> files,
        List<ServiceSummary> services) {
    /// The objects of a cluster that does not exist yet.
    public static final LiveStack NOTHING =
            new LiveStack(
                    List.of(), Map.of(Kind.SECRET, List.of(), Kind.CONFIG, List.of()), List.of());

    public LiveStack {
        networks = List.copyOf(networks);
        files = Map.copyOf(files);
        services = List.copyOf(services);
    }

    public static LiveStack of(ClusterClient manager) {
        return new LiveStack(
                manager.networks().list(),
                Map.of(
                        Kind.SECRET,
                        manager.files().list(Kind.SECRET),
                        Kind.CONFIG,
                        manager.files().list(Kind.CONFIG)),
                manager.services().list());
    }

    Optional<NetworkSummary> network(String name) {
        return networks.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    Optional<SharedFile> file(Kind kind, String name) {
        return all(kind).stream().filter(each -> each.name().equals(name)).findFirst();
    }

    Optional<ServiceSummary> service(String name) {
        return services.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    private List<SharedFile> all(Kind kind) {
        return files.getOrDefault(kind, List.of());
    }

    /// Only what belongs to a stack.
    public LiveStack of(String stack) {
        return new LiveStack(
                networks.stream().filter(each -> belongs(each.labels(), stack)).toList(),
                Map.of(
                        Kind.SECRET,
                        files(Kind.SECRET, stack),
                        Kind.CONFIG,
                        files(Kind.CONFIG, stack)),
                services.stream().filter(each -> belongs(each.labels(), stack)).toList());
    }

    /// Without networks, secrets and configs with these ids.
    LiveStack without(Set<String> ids) {
        var others = new HashMap<Kind, List<SharedFile>>();
        files.forEach((kind, all) ->
                others.put(kind, all.stream().filter(each -> !ids.contains(each.id())).toList()));
        return new LiveStack(
                networks.stream().filter(each -> !ids.contains(each.id())).toList(),
                others,
                services);
    }

    private List<SharedFile> files(Kind kind, String stack) {
        return all(kind).stream().filter(each -> belongs(each.labels(), stack)).toList();
    }

    public boolean isEmpty() {
        return networks.isEmpty()
                && services.isEmpty()
                && files.values().stream().allMatch(List::isEmpty);
    }

    static boolean belongs(Map<String, String> labels, String stack) {
        return stack.equals(labels.get(StackSpec.LABEL));
    }
}

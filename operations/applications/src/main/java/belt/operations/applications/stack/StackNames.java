package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.StackLabel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The stacks of a cluster, which exist only as labels of their services.
public final class StackNames {
    private StackNames() {}

    /// Each stack with the number of its services.
    public static Map<String, Long> all(ClusterClient client) {
        return client.services().list().stream()
                .map(service -> Optional.ofNullable(service.labels().get(StackLabel.NAME)))
                .flatMap(Optional::stream)
                .collect(Collectors.groupingBy(name -> name, TreeMap::new, Collectors.counting()));
    }

    /// A stack's services.
    ///
    /// @throws BeltException.NotFound naming the nearest stacks
    public static List<ServiceSummary> services(ClusterClient client, String stack) {
        List<ServiceSummary> services =
                client.services().list().stream()
                        .filter(service -> LiveStack.belongs(service.labels(), stack))
                        .toList();
        if (services.isEmpty()) {
            throw unknown(client, stack);
        }
        return services;
    }

    public static BeltException unknown(ClusterClient client, String stack) {
        var problem =
                new BeltException.NotFound(StackProblem.NOTHING, "nothing found in stack " + stack);
        String hint = Nearest.hint(stack, all(client).keySet());
        return (hint.isEmpty() ? problem : problem.withDetail(hint)).withRemedy("belt stack ls");
    }
}

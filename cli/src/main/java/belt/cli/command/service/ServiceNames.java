package belt.cli.command.service;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Nearest;
import java.util.List;

/// The service that a command names.
public final class ServiceNames {
    private ServiceNames() {}

    /// @throws BeltException.NotFound naming the nearest services
    public static ServiceSummary require(ClusterClient client, String name) {
        try {
            return client.services().require(name);
        } catch (BeltException.NotFound e) {
            throw hinted(e, client, name);
        }
    }

    /// The problem that there is no such service, with the names of the nearest.
    static BeltException hinted(BeltException.NotFound problem, ClusterClient client, String name) {
        List<String> names = client.services().list().stream().map(ServiceSummary::name).toList();
        List<String> inProjects =
                names.stream().filter(each -> each.endsWith("_" + name)).sorted().limit(3).toList();
        String hint =
                inProjects.isEmpty()
                        ? Nearest.hint(name, names)
                        : "did you mean " + String.join(" or ", inProjects) + "?";
        return (hint.isEmpty() ? problem : problem.withDetail(hint)).withRemedy("belt service ls");
    }
}

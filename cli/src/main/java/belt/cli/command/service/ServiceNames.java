package belt.cli.command.service;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Nearest;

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
        String hint =
                Nearest.hint(
                        name, client.services().list().stream().map(ServiceSummary::name).toList());
        return (hint.isEmpty() ? problem : problem.withDetail(hint)).withRemedy("belt service ls");
    }
}

package belt.operations.access.api;

import belt.client.ClientProblem;
import belt.client.NodeSummary;
import belt.client.link.Link;
import belt.client.link.Route;
import belt.core.BeltException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;

/// The route of a pipeline to a worker's API.
///
/// @param host the address that the worker's certificate must contain
/// @param fallback tried if the manager does not reach the worker
record ManagerRelay(Apis apis, NodeSummary node, String host, Optional<Route> fallback)
        implements Route {
    @Override
    public Link open(Direct direct) throws IOException {
        try {
            return apis.recentManager().relayTo(node.id(), host);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while connecting to " + node.hostname());
        } catch (BeltException refusal) {
            try {
                return fallback.orElseThrow(() -> explain(refusal)).open(direct);
            } catch (IOException e) {
                refusal.addSuppressed(e);
                throw explain(refusal);
            }
        }
    }

    private BeltException explain(BeltException refusal) {
        if (refusal instanceof BeltException.MissingCredentials) {
            return refusal;
        }
        var problem =
                new BeltException.Unreachable(
                        ClientProblem.UNREACHABLE,
                        "cannot reach "
                                + node.hostname()
                                + " through a manager: "
                                + refusal.getMessage(),
                        refusal);
        return problem.withDetail(
                        "an admin must open the worker's API port to the managers; a worker that joined by itself first needs belt repair "
                                + node.hostname())
                .withRemedy("belt firewall apply");
    }
}

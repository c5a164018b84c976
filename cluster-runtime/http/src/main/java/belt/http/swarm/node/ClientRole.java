package belt.http.swarm.node;

import belt.http.server.ClientRights;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.model.ResourceAccess.Level;
import belt.spec.ApiError;
import belt.store.Store;
import java.util.Locale;
import java.util.Optional;

/// A client's role on the leader, for checks that depend on the object of a request and not only on its route.
public record ClientRole(Permission granted) {
    /// The role that is recorded for the client's certificate limits the one that a manager forwards.
    public static ClientRole of(Exchange exchange, Store store) {
        Permission sent = ClientRights.role(exchange);
        String serial = ClientRights.forwarded(exchange);
        return new ClientRole(
                store.read(view -> Optional.ofNullable(view.cluster())).stream()
                        .flatMap(cluster -> cluster.operators().stream())
                        .filter(operator -> operator.serial().equals(serial))
                        .findFirst()
                        .map(operator -> sent.limitedTo(operator.role()))
                        .orElse(sent));
    }

    public boolean has(Level needed) {
        return switch (needed) {
            case READ -> granted != Permission.METRICS;
            case DEPLOY -> granted == Permission.DEPLOY || granted == Permission.ADMIN;
            case ADMIN -> granted == Permission.ADMIN;
            case LEADER -> false;
        };
    }

    /// @param action such as `changing the service belt-proxy`
    /// @throws ApiError 403
    public void require(Level needed, String action) {
        if (!has(needed)) {
            throw new ApiError(
                    403,
                    needed == Level.LEADER
                            ? action + " is not allowed through the API"
                            : action
                                    + " needs the role "
                                    + needed.name().toLowerCase(Locale.ROOT)
                                    + ", but this operator has the role "
                                    + granted);
        }
    }
}

package belt.http.server;

import belt.spec.ApiError;
import java.time.InstantSource;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides what a client may do. It is asked for every request: a connection may stay open, and a TLS session be resumed,
/// after the certificate was revoked or has expired.
public final class ClientRights {
    /// Holds the serial number of the operator's certificate in a request that a manager forwards: the leader may know of
    /// a revocation earlier. It counts only from managers, and no client's header of this name is forwarded.
    public static final String OPERATOR = "X-Belt-Operator";

    /// Holds the client's role in a request that a manager or gateway forwards. It can only reduce the sender's own rights.
    public static final String ROLE = "X-Belt-Role";

    private static final String OPERATORS = "belt-operator";
    private static final String MANAGER = "swarm-manager";

    private final Predicate<String> revoked;
    private final InstantSource clock;

    /// @param revoked whether the operator's certificate with this serial number was revoked
    public ClientRights(Predicate<String> revoked, InstantSource clock) {
        this.revoked = revoked;
        this.clock = clock;
    }

    /// @throws ApiError 403 with the operator, its role and what the request needs
    public void require(Exchange exchange, Permission needed) {
        require(exchange.peer(), exchange.header(OPERATOR), needed);
    }

    void require(PeerIdentity peer, @Nullable String forwardedFor, Permission needed) {
        if (!(peer instanceof PeerIdentity.Certificate client)) {
            return; // who may open the socket has the rights of its group
        }
        if (client.unit().equals(MANAGER)) {
            if (forwardedFor != null && revoked.test(forwardedFor)) {
                throw refused("the operator's certificate " + forwardedFor + " was revoked");
            }
            return;
        }
        Permission granted = granted(client);
        String who = "operator " + client.commonName();
        if (revoked.test(serial(client))) {
            throw refused("the certificate of " + who + " was revoked");
        }
        if (clock.instant().isAfter(client.certificate().getNotAfter().toInstant())) {
            throw refused("the certificate of " + who + " has expired");
        }
        if (!granted.includes(needed)) {
            throw refused(
                    who + " has the role " + granted + ", this request needs the role " + needed);
        }
    }

    /// The TLS listener accepts nobody else already; this holds even if that is misconfigured. The API gives root access
    /// to the node, with which workers are not trusted.
    private static Permission granted(PeerIdentity.Certificate client) {
        return Permission.granted(client.unit())
                .filter(_ -> client.organization().equals(OPERATORS))
                .orElseThrow(() ->
                        refused(
                                client.unit().equals("swarm-worker")
                                        ? "worker " + client.commonName() + " may not use the API"
                                        : "certificate of '"
                                                + client.commonName()
                                                + "' is not an operator's"));
    }

    /// The role of the client that sent an accepted request, directly or through managers and gateways.
    public static Permission role(Exchange exchange) {
        Permission own =
                exchange.peer() instanceof PeerIdentity.Certificate client
                                && !client.unit().equals(MANAGER)
                        ? granted(client)
                        : Permission.ADMIN;
        String forwarded = exchange.header(ROLE);
        return forwarded == null ? own : own.limitedTo(forwarded);
    }

    /// False for a client that has no role.
    static boolean has(Exchange exchange, Permission needed) {
        try {
            return role(exchange).includes(needed);
        } catch (ApiError _) {
            return false;
        }
    }

    /// The serial number under which the cluster knows a client's certificate.
    static String serial(PeerIdentity.Certificate client) {
        return client.certificate().getSerialNumber().toString(16);
    }

    /// The value of {@link #OPERATOR} for a request that is forwarded; null if it is no operator's.
    public static @Nullable String forwarded(Exchange exchange) {
        return exchange.peer() instanceof PeerIdentity.Certificate client
                ? client.unit().equals(MANAGER) ? exchange.header(OPERATOR) : serial(client)
                : null;
    }

    private static ApiError refused(String why) {
        return new ApiError(403, why);
    }
}

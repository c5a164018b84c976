package belt.operations.membership.join;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Secret;
import belt.model.NodeSpec;
import belt.operations.machines.creation.FirstBoot;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.pki.JoinToken;
import belt.provider.Batch;
import belt.provision.JoinScript;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Gives each call to the provider a ticket of its own. Tickets are not stored: the secret is derived from the call's
/// token and the key of the cluster's operator CA, so that a call repeated after a crash carries the same one. The
/// cluster receives the ticket's digest, the machines that it admits, and its lifetime before the call is made.
final class TicketBook implements FirstBoot {
    /// Cloud machines boot within minutes, and repeating a call renews its ticket.
    static final Duration VALID = Duration.ofMinutes(30);

    private static final String PURPOSE = "belt join ticket ";

    private final Supplier<ClusterClient> manager;
    private final JoinRole role;
    private final String digest;
    private final Secret key;
    private final Map<String, NodeSpec> specs;

    private TicketBook(
            Supplier<ClusterClient> manager,
            JoinRole role,
            String digest,
            Secret key,
            Map<String, NodeSpec> specs) {
        this.specs = specs;
        this.manager = manager;
        this.role = role;
        this.digest = digest;
        this.key = key;
    }

    /// @param manager a manager's API, found anew each time
    /// @throws BeltException.MissingCredentials if the key of the operator CA is not at hand
    static TicketBook of(
            ClusterKeys keys,
            Supplier<ClusterClient> manager,
            JoinRole role,
            Map<String, NodeSpec> specs) {
        Secret key =
                keys.findCaKey()
                        .orElseThrow(() ->
                                new BeltException.MissingCredentials(
                                        CoreProblem.STATE_DAMAGED,
                                        "cannot create join tickets without the key of the cluster's operator CA"));
        String digest = JoinToken.digestOf(manager.get().cluster().rootPem());
        return new TicketBook(manager, role, digest, key, specs);
    }

    @Override
    public Batch complete(Batch invocation) {
        JoinToken ticket = ticket(invocation.token());
        manager.get()
                .membership()
                .putTicket(
                        ticket.id(),
                        role.word(),
                        invocation.id(),
                        invocation.names(),
                        VALID,
                        specs);
        String text =
                JoinScript.filled(
                        invocation.spec().userData(),
                        invocation.names(),
                        invocation.spec().region(),
                        ticket.text().reveal());
        return invocation.withSpec(invocation.spec().withUserData(text));
    }

    /// Revokes the tickets of calls.
    void revoke(Collection<String> tokens) {
        tokens.forEach(token -> manager.get().membership().removeTicket(ticket(token).id()));
    }

    /// The ticket of a call.
    JoinToken ticket(String token) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(
                    new SecretKeySpec(
                            key.reveal().getBytes(StandardCharsets.US_ASCII), "HmacSHA256"));
            return JoinToken.of(
                    digest, mac.doFinal((PURPOSE + token).getBytes(StandardCharsets.US_ASCII)));
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has HMAC with SHA-256", e);
        }
    }
}

package belt.daemon.trust;

import belt.api.CertificateMessage;
import belt.api.Message;
import belt.api.SessionMessage;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.daemon.config.DaemonProblem;
import belt.http.json.JsonBodies;
import belt.model.state.AccessPolicy;
import belt.pki.CertificateRejected;
import belt.pki.CertificateRequest;
import belt.pki.Challenge;
import belt.pki.Credentials;
import belt.pki.Pem;
import belt.pki.SignedPath;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the cluster's {@link AccessPolicy} to this node. The work runs off the session's thread, under the object's lock.
public final class AccessFollower {
    private static final Logger LOG = LoggerFactory.getLogger(AccessFollower.class);
    private static final Duration RESEND = Duration.ofSeconds(20);

    private final ApiTls tls;
    private final SshAccess ssh;
    private final Predicate<Message> leader;
    private final InstantSource clock;
    private volatile AccessPolicy wanted = AccessPolicy.NONE;
    private volatile AccessPolicy attempted = AccessPolicy.NONE;
    private AccessPolicy.Ssh appliedSsh = AccessPolicy.NONE.ssh();
    private SshKeyState sshKeys = SshKeyState.UNKNOWN;
    private @Nullable CertificateRequest request;
    private Deadline resend = Deadline.in(Duration.ZERO);
    private String refusal = "";

    /// @param leader sends a message; false if there is no session
    public AccessFollower(
            ApiTls tls, SshAccess ssh, Predicate<Message> leader, InstantSource clock) {
        this.tls = tls;
        this.ssh = ssh;
        this.leader = leader;
        this.clock = clock;
    }

    /// @return false if the message is about something else
    public boolean handle(Message message) {
        switch (message) {
            case CertificateMessage.Access(var policy) -> {
                wanted = policy;
                Thread.startVirtualThread(this::retry);
            }
            case CertificateMessage.ApiKeyReply reply ->
                    Thread.startVirtualThread(() -> install(reply));
            case SessionMessage.Query query when query.target().equals(AccessPolicy.STATUS) ->
                    Thread.startVirtualThread(() -> {
                        var _ = leader.test(status(query));
                    });
            default -> {
                return false;
            }
        }
        return true;
    }

    /// Whether a policy has arrived and is still being applied.
    public boolean isBusy() {
        return !wanted.equals(attempted);
    }

    /// Applies whatever is still missing.
    public synchronized void retry() {
        AccessPolicy policy = wanted;
        try {
            followApi(policy.api());
        } catch (BeltException e) {
            LOG.warn("cannot follow the cluster's operator CA: {}", e.getMessage());
        }
        try {
            if (!policy.ssh().equals(appliedSsh)) {
                sshKeys = SshKeyState.UNKNOWN;
                sshKeys = SshKeyState.apply(policy.ssh(), ssh);
                appliedSsh = policy.ssh();
            }
        } catch (BeltException e) {
            LOG.warn("cannot update the SSH keys: {}", e.getMessage());
        }
        attempted = policy;
    }

    /// @return false while a certificate is awaited
    private boolean followApi(AccessPolicy.Api api) {
        if (api.roots().isEmpty() || !tls.exists()) {
            return true;
        }
        ApiTls.Material current = tls.current();
        List<X509Certificate> roots = Pem.certificates(api.roots());
        if (!current.roots().equals(roots)) {
            // The policy of a restored backup must not bring back a replaced CA.
            if (!Pem.certificates(api.roots() + api.former()).containsAll(current.roots())) {
                throw failure("trusts an operator CA that the managers do not know");
            }
            tls.trust(api.roots());
        }
        Credentials own = current.credentials();
        if (api.issuer().isEmpty()
                || SignedPath.isSignedBy(own.certificate(), Pem.certificates(api.issuer()))) {
            return true;
        }
        if (request == null || resend.passed()) {
            request = request == null ? CertificateRequest.create() : request;
            refusal = "";
            boolean sent =
                    leader.test(
                            new CertificateMessage.ApiKeyRequest(
                                    request.pem(),
                                    Pem.of(own.certificate()),
                                    new Challenge(request.pem()).answer(own.key())));
            resend = Deadline.in(sent ? RESEND : Duration.ZERO);
        }
        if (!refusal.isEmpty()) {
            throw failure(refusal);
        }
        return false;
    }

    private synchronized void install(CertificateMessage.ApiKeyReply reply) {
        refusal = reply.error();
        if (request == null || !refusal.isEmpty()) {
            return;
        }
        try {
            var next = Credentials.of(reply.pem(), Pem.of(request.privateKey()));
            SignedPath.require(next.chain(), tls.current().roots(), clock.instant());
            tls.replace(next);
            request = null;
            LOG.info("replaced the API's key and certificate");
        } catch (BeltException | CertificateRejected e) {
            refusal = String.valueOf(e.getMessage());
        }
    }

    private synchronized SessionMessage.QueryReply status(SessionMessage.Query query) {
        AccessPolicy policy = wanted;
        if (!policy.equals(attempted)) {
            return reply(query, 0, "", "");
        }
        try {
            boolean applied = followApi(policy.api());
            String certificate =
                    applied && tls.exists()
                            ? Pem.of(tls.current().credentials().certificate())
                            : "";
            return reply(query, applied ? policy.revision() : 0, certificate, "");
        } catch (BeltException e) {
            return reply(query, policy.revision(), "", String.valueOf(e.getMessage()));
        }
    }

    private SessionMessage.QueryReply reply(
            SessionMessage.Query query, long revision, String certificate, String error) {
        byte[] body =
                JsonBodies.bytes(json ->
                        json.object(status -> {
                            status.number("Revision", revision);
                            status.text("Certificate", certificate);
                            status.text("Error", error);
                            status.text("SshKey", sshKeys.key());
                            status.flag("OldSshKeys", sshKeys.hasOldKeys());
                        }));
        return new SessionMessage.QueryReply(
                query.number(), 200, new String(body, StandardCharsets.UTF_8));
    }

    private static BeltException failure(String reason) {
        return new BeltException.OperationFailed(DaemonProblem.STATE, reason);
    }
}

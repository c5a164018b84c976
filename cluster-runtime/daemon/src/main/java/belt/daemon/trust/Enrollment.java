package belt.daemon.trust;

import belt.api.CertificateMessage;
import belt.api.Message;
import belt.core.BeltException;
import belt.pki.CertificateRequest;
import belt.pki.Pem;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Obtains the first API certificate of a node from the leader. The object's lock guards the fields.
public final class Enrollment {
    private static final Logger LOG = LoggerFactory.getLogger(Enrollment.class);

    /// After this many attempts, the machine is unlikely to appear in the inventory soon.
    private static final int EAGER_ATTEMPTS = 120;

    private final ApiTls tls;
    private final Consumer<Message> leader;
    private final Duration interval;
    private @Nullable CertificateRequest request;
    private int attempts;
    private String refusal = "";

    /// @param interval the usual time between certificate checks
    public Enrollment(ApiTls tls, Consumer<Message> leader, Duration interval) {
        this.tls = tls;
        this.leader = leader;
        this.interval = interval;
    }

    /// Requests the certificate. A node can join before the operator has sent its addresses to the managers.
    ///
    /// @return when to try again
    public synchronized Duration request() {
        request = request == null ? CertificateRequest.create() : request;
        leader.accept(new CertificateMessage.EnrollRequest(request.pem()));
        attempts++;
        return attempts > EAGER_ATTEMPTS
                ? interval.multipliedBy(10)
                : interval.dividedBy(30).multipliedBy(Math.min(attempts, 15));
    }

    public synchronized void received(CertificateMessage.EnrollReply reply) {
        String error = reply.error();
        if (error.isEmpty() && request != null) {
            try {
                tls.create(reply.certificate(), Pem.of(request.privateKey()), reply.root());
            } catch (BeltException e) {
                error = String.valueOf(e.getMessage());
            }
        }
        if (!error.isEmpty() && !error.equals(refusal)) {
            LOG.info("waiting for an API certificate: {}", error);
        }
        refusal = error;
    }
}

package belt.control.https.acme;

import belt.model.state.AcmeFailure;
import java.time.Instant;

/// An attempt to get a certificate has failed. The message is for the operator.
public final class OrderFailed extends Exception {
    private static final long serialVersionUID = 1;

    private final AcmeFailure kind;
    private final Instant notBefore;

    /// @param notBefore the time that the CA has named for the next attempt; long ago if none
    public OrderFailed(AcmeFailure kind, String message, Instant notBefore) {
        super(message);
        this.kind = kind;
        this.notBefore = notBefore;
    }

    public AcmeFailure kind() {
        return kind;
    }

    public Instant notBefore() {
        return notBefore;
    }
}

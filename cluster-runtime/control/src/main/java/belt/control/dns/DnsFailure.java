package belt.control.dns;

import java.io.IOException;
import java.util.Objects;

/// A request to the DNS service has failed. The message is for the operator.
final class DnsFailure extends Exception {
    private static final long serialVersionUID = 1;
    private static final int MAX_MESSAGE = 300;

    private final boolean outage;

    /// @param outage whether requests for other names would fail too
    DnsFailure(String message, boolean outage) {
        super(message);
        this.outage = outage;
    }

    static DnsFailure unreachable(String service, IOException cause) {
        return new DnsFailure(
                service
                        + " cannot be reached: "
                        + Objects.requireNonNullElse(cause.getMessage(), "no connection"),
                true);
    }

    boolean isOutage() {
        return outage;
    }

    /// The message as one short line.
    String reason() {
        String line = String.valueOf(getMessage()).replaceAll("[\\s\\p{Cntrl}]+", " ");
        return line.substring(0, Math.min(line.length(), MAX_MESSAGE));
    }
}

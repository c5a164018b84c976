package belt.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The cluster's record of an operator's certificate for the Docker API. An operator may have several.
///
/// @param serial its serial number, in hexadecimal digits
/// @param name the operator's name in it
/// @param role `admin`, `deploy`, `read` or `metrics`
/// @param made when it was made
/// @param expires when it expires
/// @param revoked when it was revoked; null if it was not
/// @param creator who created it; empty if an older manager stored the record
/// @param creatorSerial the creator's certificate; empty unless the creator is a listed operator
/// @param keysReceived when it was first used to download the cluster's keys or a backup; null if that was never recorded
public record OperatorCertificate(
        String serial,
        String name,
        String role,
        Instant made,
        Instant expires,
        @Nullable Instant revoked,
        String creator,
        String creatorSerial,
        @Nullable Instant keysReceived) {
    /// The name under which the certificate of `belt monitor up` is listed.
    public static final String MONITOR = "belt-monitor";

    /// A certificate whose creator is unknown.
    public OperatorCertificate(
            String serial,
            String name,
            String role,
            Instant made,
            Instant expires,
            @Nullable Instant revoked) {
        this(serial, name, role, made, expires, revoked, "", "", null);
    }

    public boolean isMonitor() {
        return name.equals(MONITOR);
    }

    public OperatorCertificate revokedAt(Instant when) {
        return new OperatorCertificate(
                serial, name, role, made, expires, when, creator, creatorSerial, keysReceived);
    }

    public OperatorCertificate createdBy(String who, String whoseSerial) {
        return new OperatorCertificate(
                serial, name, role, made, expires, revoked, who, whoseSerial, keysReceived);
    }

    public OperatorCertificate withKeysReceived(Instant when) {
        return new OperatorCertificate(
                serial, name, role, made, expires, revoked, creator, creatorSerial, when);
    }
}

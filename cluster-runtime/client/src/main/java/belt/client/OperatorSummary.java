package belt.client;

import belt.core.json.JsonObject;
import belt.model.OperatorCertificate;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An operator's certificate that the cluster knows of.
///
/// @param serial its serial number, in hexadecimal digits
/// @param name the operator
/// @param role `admin`, `deploy`, `read` or `metrics`
/// @param made when it was made
/// @param expires when it expires
/// @param revoked when it was revoked; null if it was not
/// @param creator who created it; empty if unknown
/// @param creatorSerial the creator's certificate; empty unless the creator is a listed operator
/// @param keysReceived when it was first used to download the cluster's keys or a backup; null if that was never recorded
public record OperatorSummary(
        String serial,
        String name,
        String role,
        Instant made,
        Instant expires,
        @Nullable Instant revoked,
        String creator,
        String creatorSerial,
        @Nullable Instant keysReceived) {
    static OperatorSummary of(JsonObject operator) {
        String revoked = operator.text("Revoked");
        return new OperatorSummary(
                operator.text("Serial"),
                operator.text("Name"),
                operator.text("Role"),
                Instant.parse(operator.text("Made")),
                Instant.parse(operator.text("Expires")),
                revoked.isEmpty() ? null : Instant.parse(revoked),
                operator.text("Creator"),
                operator.text("CreatorSerial"),
                operator.has("KeysReceived") ? Instant.parse(operator.text("KeysReceived")) : null);
    }

    public boolean isAdmin() {
        return role.equals("admin");
    }

    public boolean isMonitor() {
        return name.equals(OperatorCertificate.MONITOR);
    }

    public boolean isValid(Instant now) {
        return revoked == null && !now.isAfter(expires);
    }

    /// `valid`, `expired` or `revoked`.
    public String state(Instant now) {
        return revoked != null ? "revoked" : now.isAfter(expires) ? "expired" : "valid";
    }
}

package belt.model;

import java.util.Arrays;
import java.util.Optional;

/// An entry of the cluster's history that grants or ends access. It is stored as an edit without specs, which older managers keep too.
public enum AccessEvent {
    OPERATOR_CREATED("operator-creation"),
    OPERATOR_RENEWED("operator-renewal"),
    OPERATOR_REVOKED("operator-revocation"),
    BACKUP("backup"),
    VOLUME_DOWNLOAD("volume-download"),
    KEY_LOAN("key-loan"),
    KEY_ROTATION("key-rotation");

    private final String kind;

    AccessEvent(String kind) {
        this.kind = kind;
    }

    /// @param operator the operator who gains or loses access, the rotated key, or the downloaded volumes
    public Edit edit(String operator) {
        return new Edit.OfLarge(kind, operator);
    }

    public static Optional<AccessEvent> find(String kind) {
        return Arrays.stream(values()).filter(each -> each.kind.equals(kind)).findFirst();
    }

    public String describe(String operator) {
        return switch (this) {
            case OPERATOR_CREATED -> "operator " + operator + " created";
            case OPERATOR_RENEWED -> "operator " + operator + " renewed";
            case OPERATOR_REVOKED -> "operator " + operator + " revoked";
            case KEY_ROTATION -> "keys rotated: " + operator;
            case BACKUP -> "cluster backup downloaded";
            case VOLUME_DOWNLOAD -> "snapshot of " + operator + " requested for download";
            case KEY_LOAN -> "cluster keys lent to " + operator;
        };
    }
}

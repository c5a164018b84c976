package belt.client;

import belt.core.BeltException;

/// Whether a client may change anything.
///
/// @param command recorded in the cluster's history with each change; empty for none
public record ChangePolicy(boolean allowed, String command) {
    public static final ChangePolicy READ_ONLY = new ChangePolicy(false, "");

    public static ChangePolicy allowedFor(String command) {
        return new ChangePolicy(true, command);
    }

    void requireAllowed(String method, String path, String place) {
        if (!allowed) {
            // The query is left out because it can contain build arguments.
            throw new BeltException.Bug(
                    "a read-only command was about to send %s %s to %s: nothing was changed"
                            .formatted(method, path.replaceFirst("\\?.*", ""), place));
        }
    }
}

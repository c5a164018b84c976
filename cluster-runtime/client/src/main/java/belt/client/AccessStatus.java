package belt.client;

import belt.core.json.JsonObject;

/// How far a node has followed the cluster's access policy.
///
/// @param revision of the policy that the node has applied, or failed to apply
/// @param certificate of the node's API in PEM; empty if it has none
/// @param error empty on success
public record AccessStatus(long revision, String certificate, String error) {
    static AccessStatus of(JsonObject status) {
        return new AccessStatus(
                status.number("Revision"), status.text("Certificate"), status.text("Error"));
    }
}

package belt.client;

import belt.core.json.JsonObject;

/// How far a node has followed the cluster's access policy.
///
/// @param revision of the policy that the node has applied, or failed to apply
/// @param certificate of the node's API in PEM; empty if it has none
/// @param error empty on success
/// @param sshKey the policy's newest SSH key if the node has authorized it and needs no new host key; otherwise empty
/// @param oldSshKeys whether it also authorizes a key that this one replaces
public record AccessStatus(
        long revision, String certificate, String error, String sshKey, boolean oldSshKeys) {
    static AccessStatus of(JsonObject status) {
        return new AccessStatus(
                status.number("Revision"),
                status.text("Certificate"),
                status.text("Error"),
                status.text("SshKey"),
                status.flag("OldSshKeys"));
    }
}

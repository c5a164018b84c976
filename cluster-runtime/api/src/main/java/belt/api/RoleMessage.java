package belt.api;

import belt.model.Role;

/// Promotion, demotion and Raft membership.
public sealed interface RoleMessage extends Message {
    /// ↓ The desired role changed: renew the certificate, then switch to the role.
    record RoleChange(Role role) implements RoleMessage {}

    /// ↑ The Raft server of a promoted node waits with an empty group: add it as a member.
    record RaftJoin(String raftAddress, String clusterAddress, String apiAddress)
            implements RoleMessage {}

    /// ↓ The node is a member now, or an error; `error` is empty on success.
    record RaftJoined(String error) implements RoleMessage {}

    /// ↑ A manager that is to be demoted requests its removal from the Raft group.
    record RaftLeave() implements RoleMessage {}

    /// ↓ The node is no member any more, or an error; `error` is empty on success.
    record RaftLeft(String error) implements RoleMessage {}
}

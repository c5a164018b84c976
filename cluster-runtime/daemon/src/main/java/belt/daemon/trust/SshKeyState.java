package belt.daemon.trust;

import belt.core.shell.AuthorizedKeysEdit;
import belt.core.shell.HostKeyScripts;
import belt.model.state.AccessPolicy;
import java.util.List;
import java.util.stream.Stream;

/// What a machine's accounts authorize after it has applied a policy.
///
/// @param key the policy's newest key; empty if no account has it, or the host key is still that of the first boot
/// @param hasOldKeys whether an account also has a key that it replaces
record SshKeyState(String key, boolean hasOldKeys) {
    static final SshKeyState UNKNOWN = new SshKeyState("", false);

    /// Also finds the keys that an abandoned rotation has added over SSH.
    private static final String ANY_ROTATION = "belt-rotated:";

    /// A new key is authorized only where an old one is, and before that is removed.
    static SshKeyState apply(AccessPolicy.Ssh policy, SshAccess machine) {
        AccessPolicy.Rotation rotation = policy.rotation();
        edit(machine, AuthorizedKeysEdit.REVOKE, policy.revoked(), policy.key(), "belt");
        edit(machine, AuthorizedKeysEdit.ADD, policy.replaced(), policy.key(), "belt");
        edit(machine, AuthorizedKeysEdit.REVOKE, policy.replaced(), policy.key(), "belt");
        edit(machine, AuthorizedKeysEdit.ADD, rotation.old(), rotation.key(), rotation.mark());
        String newest = rotation.key().isEmpty() ? policy.key() : rotation.key();
        if (newest.isEmpty()) {
            return UNKNOWN;
        }
        List<String> old =
                Stream.concat(policy.replaced().stream(), rotation.old().stream()).toList();
        List<String> found =
                machine.edit(AuthorizedKeysEdit.LIST, old, newest, ANY_ROTATION).lines().toList();
        // A first-boot key is derived from the old SSH key, and only a login can pin its successor.
        boolean usable = found.contains("new") && !HostKeyScripts.isFirstBoot(machine.hostKey());
        return new SshKeyState(usable ? newest : "", found.contains("old"));
    }

    private static void edit(
            SshAccess machine, AuthorizedKeysEdit edit, List<String> old, String key, String mark) {
        if (!old.isEmpty()) {
            var _ = machine.edit(edit, old, key, mark);
        }
    }
}

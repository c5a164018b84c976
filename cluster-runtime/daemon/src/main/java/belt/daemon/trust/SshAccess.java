package belt.daemon.trust;

import belt.core.BeltException;
import belt.core.shell.AuthorizedKeysEdit;
import java.util.List;

/// The SSH keys of a machine.
public interface SshAccess {
    /// For a daemon that belt did not install, because the machine's accounts are then not belt's to manage.
    SshAccess NONE = new None();

    /// Applies an edit to all accounts.
    ///
    /// @return what the edit prints
    /// @throws BeltException if it fails
    String edit(AuthorizedKeysEdit edit, List<String> old, String key, String mark);

    /// The line of the public host key; empty if it cannot be read.
    String hostKey();

    record None() implements SshAccess {
        @Override
        public String edit(AuthorizedKeysEdit edit, List<String> old, String key, String mark) {
            return "";
        }

        @Override
        public String hostKey() {
            return "";
        }
    }
}

package belt.core.shell;

import java.util.Collection;
import java.util.Locale;

/// A change to the `authorized_keys` files of all accounts of a machine.
public enum AuthorizedKeysEdit {
    /// Authorizes the new key wherever an old one is authorized, with the same options.
    ADD,
    /// Removes the old keys, and all marked keys except the new one.
    REMOVE,
    /// Removes only the old keys.
    REVOKE,

    /// Changes nothing. Prints `new` for each line with the new key, and `old` for each that {@link #REMOVE} would drop.
    LIST;

    /// The script, which must run as root.
    ///
    /// @param old keys in Base64
    /// @param next the new key's type and Base64
    /// @param mark the comment that is appended to added keys
    public String script(Collection<String> old, String next, String mark) {
        ShellScript edit =
                ShellScript.load(AuthorizedKeysEdit.class, "edit-authorized-keys.sh")
                        .with("mode", name().toLowerCase(Locale.ROOT))
                        .with("old", String.join(" ", old))
                        .with("new", next)
                        .with("mark", mark);
        return ShellScript.load(AuthorizedKeysEdit.class, "for-each-account.sh")
                .with("edit", edit.text())
                .text();
    }
}

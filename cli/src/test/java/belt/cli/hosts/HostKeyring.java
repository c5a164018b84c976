package belt.cli.hosts;

import belt.core.ShellWords;
import belt.core.shell.AuthorizedKeysEdit;
import belt.daemon.trust.SshAccess;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The authorized keys of a {@link Host}. Its SSH server accepts any key until a test gives it some. Thread-safe.
public final class HostKeyring implements SshAccess {
    /// Those of `authorized_keys`, in Base64.
    public final Set<String> file = ConcurrentHashMap.newKeySet();

    /// Those that the SSH server accepts from a place that belt does not edit.
    public final Set<String> elsewhere = ConcurrentHashMap.newKeySet();

    public final AtomicInteger logins = new AtomicInteger();

    /// Whether the SSH server reads the file.
    public volatile boolean readsFile = true;

    /// Never changes, so a replacement yields the same key.
    volatile String hostKey = "";

    boolean accepts(String key) {
        return !isChecked()
                || (readsFile && file.contains(base64(key)))
                || elsewhere.contains(base64(key));
    }

    boolean isChecked() {
        return !file.isEmpty();
    }

    public static String base64(String line) {
        return line.strip().split(" ", -1)[1];
    }

    @Override
    public synchronized String edit(
            AuthorizedKeysEdit edit, List<String> old, String key, String mark) {
        boolean hasOld = old.stream().anyMatch(file::contains);
        if (edit == AuthorizedKeysEdit.LIST) {
            return (hasOld ? "old\n" : "") + (file.contains(base64(key)) ? "new\n" : "");
        }
        if (edit != AuthorizedKeysEdit.ADD) {
            old.forEach(file::remove);
        } else if (hasOld) {
            file.add(base64(key));
        }
        return "";
    }

    @Override
    public String hostKey() {
        return hostKey;
    }

    /// The output of a script about SSH keys; empty for any other script.
    Optional<String> run(String script) {
        if (!script.contains("getent passwd")) {
            return Optional.of(hostKey)
                    .filter(_ -> script.contains("ssh_host_") || script.contains("belt_host_key"));
        }
        String edit = variable("edit", script);
        return Optional.of(
                edit(
                        AuthorizedKeysEdit.valueOf(variable("mode", edit).toUpperCase(Locale.ROOT)),
                        List.of(variable("old", edit).split(" ", -1)),
                        variable("new", edit),
                        ""));
    }

    private static String variable(String name, String script) {
        Matcher value =
                Pattern.compile("(?<![\\w$])" + name + "=((?:'[^']*+'|\\\\'|\"'\"|[^\\s';])++)")
                        .matcher(script);
        if (!value.find()) {
            throw new IllegalArgumentException("the script does not set " + name);
        }
        return ShellWords.split(value.group(1), IllegalArgumentException::new).getFirst();
    }
}

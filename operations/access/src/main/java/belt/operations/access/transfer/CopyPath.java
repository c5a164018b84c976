package belt.operations.access.transfer;

import belt.operations.access.ssh.Login;
import belt.provider.Machine;
import belt.provision.ssh.connect.SshTarget;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One end of a copy: `[[user@]machine:]path`.
///
/// @param machine null for this host
/// @param user another account than the machine's own; empty for that
/// @param path as written; on a machine relative to the account's home
public record CopyPath(@Nullable Machine machine, String user, String path) {
    /// Finds machines by a name or a selector.
    @FunctionalInterface
    public interface Machines {
        /// @throws belt.core.BeltException.NotFound if there is none
        List<Machine> of(String words) throws InterruptedException;
    }

    /// Reads one; several where a selector such as `@all` or `node[1:3]` chooses several machines. A path of this host with a
    /// colon in it is written with a `/` before the colon: `./a:b`.
    public static List<CopyPath> parse(Machines machines, String text) throws InterruptedException {
        int colon = colon(text);
        int slash = text.indexOf('/');
        if (colon < 1 || (slash >= 0 && slash < colon)) {
            return List.of(new CopyPath(null, "", text));
        }
        Login login = Login.parse(text.substring(0, colon));
        String path = text.substring(colon + 1);
        String plain = path.startsWith("~/") ? path.substring(2) : path;
        String inside = plain.isEmpty() || plain.equals("~") ? "." : plain;
        return machines.of(login.machines()).stream()
                .map(machine -> new CopyPath(machine, login.user(), inside))
                .toList();
    }

    /// The first colon that is not part of a range: `node[1:3]:/srv`.
    private static int colon(String text) {
        int depth = 0;
        for (int i = 0; i < text.length(); i++) {
            switch (text.charAt(i)) {
                case '[' -> depth++;
                case ']' -> depth--;
                case ':' -> {
                    if (depth <= 0) {
                        return i;
                    }
                }
                default -> {}
            }
        }
        return -1;
    }

    /// How it is written for a program that knows machines by name.
    public String word() {
        return machine == null ? path : machine.name() + ":" + path;
    }

    /// Where to log in. Only for a machine.
    public static SshTarget target(Machine machine, String user) {
        return new Login(user, machine.name()).target(machine);
    }

    /// The last part of the path.
    public String name() {
        String plain = path.replaceAll("/+$", "");
        return plain.substring(plain.lastIndexOf('/') + 1);
    }
}

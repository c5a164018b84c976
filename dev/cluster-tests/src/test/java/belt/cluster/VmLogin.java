package belt.cluster;

import belt.core.ShellWords;
import java.util.List;

/// Logs in to the server of `dev/vm` without belt.
final class VmLogin {
    private VmLogin() {}

    /// The command that runs a script there as root.
    static String command(String address, String script) {
        String remote = ShellWords.join(List.of("sudo", "sh", "-ec", script));
        return "ssh -F none -i vm/key -o IdentitiesOnly=yes -o BatchMode=yes -o UserKnownHostsFile=vm/known_hosts -o ConnectTimeout=60 -o ServerAliveInterval=30 "
                + ShellWords.join(List.of("admin@" + address, remote));
    }
}

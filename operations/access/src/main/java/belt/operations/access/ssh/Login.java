package belt.operations.access.ssh;

import belt.provider.Machine;
import belt.provision.ssh.connect.SshTarget;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Machines, and the account there, as an operator writes them: `[USER@]SELECTOR`.
///
/// @param user empty for the account that belt uses on the machine
/// @param machines a name or a selector, which may contain `@` too
public record Login(String user, String machines) {
    private static final Pattern WITH_USER = Pattern.compile("([\\w][\\w.-]*)@(.+)");

    /// Reads `root@node1`, `root@@all` or `node1,@workers`.
    public static Login parse(String text) {
        Matcher matcher = WITH_USER.matcher(text);
        return matcher.matches()
                ? new Login(matcher.group(1), matcher.group(2))
                : new Login("", text);
    }

    /// Where to log in to one of the machines.
    public SshTarget target(Machine machine) {
        SshTarget own = ClusterSsh.target(machine);
        return user.isEmpty()
                ? own
                : SshTarget.of(machine.name(), own.host(), machine.ssh().port(), user);
    }
}

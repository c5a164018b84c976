package belt.playbooks.connection;

import static belt.core.ShellWords.quote;

import belt.provision.ssh.RemoteCommand;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Who runs a task's commands on a node, and with which environment.
///
/// @param root whether steps may change the system
/// @param user the account that commands run as; empty for root, or for the account of the login
/// @param environment variables for commands
public record Actor(boolean root, Optional<String> user, Map<String, String> environment) {
    /// A command of the playbook without input. Script and environment go through its input: they may contain passwords,
    /// and arguments show in the node's process list.
    public RemoteCommand command(String script) {
        return shell("eval \"$(cat)\"")
                .reading(
                        new ByteArrayInputStream(
                                (exports() + script).getBytes(StandardCharsets.UTF_8)));
    }

    /// A command of the playbook that reads an input.
    public RemoteCommand command(String script, InputStream input) {
        return shell(exports() + script).reading(input);
    }

    private String exports() {
        return environment.entrySet().stream()
                .map(each -> "export " + each.getKey() + "=" + quote(each.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    private RemoteCommand shell(String whole) {
        if (user.isPresent()) {
            return RemoteCommand.of(
                            "exec su -s /bin/sh " + quote(user.get()) + " -c " + quote(whole))
                    .root();
        }
        return root ? RemoteCommand.of(whole).root() : RemoteCommand.of(whole);
    }

    /// A command that only reads the node's state.
    public RemoteCommand look(String script) {
        return root ? RemoteCommand.of(script).root() : RemoteCommand.of(script);
    }

    /// Whether its commands run as root.
    public boolean isRoot() {
        return root && user.isEmpty();
    }
}

package belt.provision.ssh;

import belt.core.Secret;
import belt.core.ShellWords;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a machine's sudo needs.
///
/// @param password null for none
/// @param terminal whether sudoers has `requiretty`
/// @param trial whether that is still being found out; sudo speaks English then
record Sudo(@Nullable Secret password, boolean terminal, boolean trial) {
    static final Sudo UNKNOWN = new Sudo(null, false, true);

    /// The script leaves the terminal again, whose end would hang up what it has started in the background. `exit` keeps
    /// the shell from becoming setsid, which as a group's leader would not wait.
    private static final String LEAVE_TERMINAL = "setsid /bin/sh -c \"$0\"; exit $?";

    /// Whether sudo refused a trial for want of a terminal. Its exit code is the same for every reason.
    static boolean wantsTerminal(ExecResult trial) {
        return trial.stderr().contains("must have a tty");
    }

    Sudo withPassword(Secret given) {
        return new Sudo(given, terminal, trial);
    }

    Sudo withTerminal() {
        return new Sudo(password, true, trial);
    }

    Sudo proven() {
        return new Sudo(password, terminal, false);
    }

    /// The command line that runs a script as root.
    ///
    /// @param dialog answers sudo's question; null if it must not ask
    String line(String script, @Nullable SudoDialog dialog) {
        var words = new ArrayList<String>(trial ? List.of("env", "LC_ALL=C") : List.of());
        // -k: with a remembered password sudo would not ask, and a wrong one would pass
        words.addAll(
                dialog == null
                        ? List.of("sudo", "-n", "--")
                        : List.of("sudo", "-k", "-S", "-p", dialog.question(), "--"));
        if (!terminal) {
            return LoginLine.of(words, script);
        }
        words.addAll(List.of("/bin/sh", "-c", LEAVE_TERMINAL));
        String inside =
                "exec " + ShellWords.join(words) + " \"$BELT_SCRIPT\" <&3 >&4 2>&5 3<&- 4>&- 5>&-";
        // sudo only wants a controlling terminal. One from sshd would mix the outputs and change
        // bytes, so script(1) makes one, and the channel's streams pass by it.
        return LoginLine.of(
                List.of(),
                "export SHELL=/bin/sh BELT_SCRIPT="
                        + ShellWords.quote(script)
                        + "\nexec script -qec "
                        + ShellWords.quote(inside)
                        + " /dev/null 3<&0 4>&1 5>&2 </dev/null >/dev/null");
    }
}

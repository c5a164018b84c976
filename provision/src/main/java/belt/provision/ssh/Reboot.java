package belt.provision.ssh;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.StopRequest;
import java.time.Duration;
import java.util.Optional;

/// Reboots a machine from inside, and waits until it accepts logins again.
public final class Reboot {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /// Differs after a restart, also on a host that shares its kernel with others.
    private static final RemoteCommand BOOT =
            RemoteCommand.of("cat /proc/sys/kernel/random/boot_id; cut -d' ' -f22 /proc/1/stat");

    private Reboot() {}

    /// Logs in to the machine.
    @FunctionalInterface
    public interface Login {
        SshSession connect() throws InterruptedException;
    }

    /// @return a session after the reboot; empty if there is none within the limit
    public static Optional<SshSession> run(
            SshSession session, Login login, Duration limit, StopRequest stop)
            throws InterruptedException {
        String before = identity(session);
        try {
            session.run(RemoteCommand.of("systemctl reboot 2>/dev/null || reboot").root());
        } catch (BeltException.Unreachable _) {
            // it went down before it could answer
        }
        return await(before, login, limit, stop);
    }

    /// A text that changes with every boot.
    public static String identity(SshSession session) throws InterruptedException {
        return session.run(BOOT).stdout();
    }

    /// Waits for a boot other than the one with this {@link #identity}.
    ///
    /// @return a session after the reboot; empty if there is none within the limit
    public static Optional<SshSession> await(
            String before, Login login, Duration limit, StopRequest stop)
            throws InterruptedException {
        Deadline deadline = Deadline.in(limit);
        do {
            stop.check();
            Optional<SshSession> back = findRebooted(login, before);
            if (back.isPresent()) {
                return back;
            }
        } while (deadline.pause(PAUSE));
        return Optional.empty();
    }

    private static Optional<SshSession> findRebooted(Login login, String before)
            throws InterruptedException {
        SshSession next = null;
        boolean rebooted = false;
        try {
            next = login.connect();
            var boot = next.run(BOOT);
            // A shutdown can end the command before its output is complete.
            rebooted = !before.startsWith(boot.stdout());
        } catch (BeltException.Unreachable | BeltException.Refused _) {
            // sshd refuses logins while the host starts or stops
        } finally {
            if (next != null && !rebooted) {
                next.close();
            }
        }
        return rebooted ? Optional.ofNullable(next) : Optional.empty();
    }
}

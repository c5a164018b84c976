package belt.provision.ssh;

import belt.core.BeltException;
import belt.core.Secret;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import java.util.concurrent.locks.ReentrantLock;

/// Finds out, once a session, how its account becomes root. The lock is held meanwhile.
final class RootAccess {
    private static final RemoteCommand TRIAL = RemoteCommand.of("true").root().to("become root");

    private final SshSession session;
    private final SudoPasswords passwords;
    private final ReentrantLock lock = new ReentrantLock();
    private Sudo sudo = Sudo.UNKNOWN;

    RootAccess(SshSession session, SudoPasswords passwords) {
        this.session = session;
        this.passwords = passwords;
    }

    /// @throws BeltException.Refused if sudo does not exist, does not allow it, or does not accept the password
    Sudo require() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (sudo.trial()) {
                sudo = find().proven();
            }
            return sudo;
        } finally {
            lock.unlock();
        }
    }

    private Sudo find() throws InterruptedException {
        ExecResult plain = attempt(Sudo.UNKNOWN);
        if (plain.ok()) {
            return Sudo.UNKNOWN;
        }
        if (!Sudo.wantsTerminal(plain)) {
            requirePrograms("command -v sudo", "sudo is not installed");
            return withPassword(Sudo.UNKNOWN, plain);
        }
        requirePrograms(
                "script -V && command -v setsid",
                "sudo must have a tty (requiretty), for which belt needs script and setsid of util-linux");
        Sudo terminal = Sudo.UNKNOWN.withTerminal();
        ExecResult second = attempt(terminal);
        return second.ok() ? terminal : withPassword(terminal, second);
    }

    private void requirePrograms(String test, String otherwise) throws InterruptedException {
        if (!session.run(RemoteCommand.of(test)).ok()) {
            throw refused(session.target(), otherwise);
        }
    }

    private Sudo withPassword(Sudo way, ExecResult without) throws InterruptedException {
        SshTarget target = session.target();
        Secret password =
                passwords
                        .find(target, each -> isRight(way.withPassword(each)))
                        .orElseThrow(() -> refused(target, without.stderr()));
        ExecResult result = attempt(way.withPassword(password));
        if (!result.ok()) {
            throw refused(target, result.stderr());
        }
        return way.withPassword(password);
    }

    /// Whether sudo accepts a password; also if it refuses the account afterwards, since another one would not help.
    private boolean isRight(Sudo way) {
        try {
            attempt(way);
            return true;
        } catch (BeltException.Refused e) {
            return e.code() != SshProblem.SUDO_PASSWORD;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private ExecResult attempt(Sudo way) throws InterruptedException {
        try (RemoteProcess process = session.start(TRIAL, way)) {
            return process.await();
        }
    }

    /// @param errors their last line is the reason
    static BeltException refused(SshTarget target, String errors) {
        String evidence =
                errors.lines()
                        .filter(line -> !line.isBlank())
                        .reduce((_, last) -> last)
                        .map(line -> ": " + line.strip())
                        .orElse("");
        return new BeltException.Refused(
                SshProblem.SUDO_REFUSED,
                target.describe()
                        + ": the account "
                        + target.user()
                        + " cannot become root"
                        + evidence);
    }

    static BeltException passwordRejected(SshTarget target) {
        return new BeltException.Refused(
                SshProblem.SUDO_PASSWORD,
                target.describe() + ": sudo does not accept the password of " + target.user());
    }
}

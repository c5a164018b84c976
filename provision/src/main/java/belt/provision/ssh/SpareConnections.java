package belt.provision.ssh;

import com.jcraft.jsch.Session;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/// Further connections to a machine whose sshd allows fewer commands on one than belt runs at a time (`MaxSessions`). To
/// wait for a turn instead would hang: one command may be a shell that stays, or has to be ended by the next. They also carry the large
/// input of a compressed session.
///
/// The lock is held while a command is placed, so that a new connection serves who opened it.
final class SpareConnections implements AutoCloseable {
    private final Reboot.Login login;
    private final ReentrantLock lock = new ReentrantLock();
    private final List<SshSession> spares = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    SpareConnections(Reboot.Login login) {
        this.login = login;
    }

    /// @param start starts a command on a connection; empty if sshd refuses
    /// @return empty if it refuses even on a new one
    Optional<RemoteProcess> place(Function<Session, Optional<RemoteProcess>> start)
            throws InterruptedException {
        lock.lockInterruptibly();
        try {
            for (SshSession spare : spares) {
                Optional<RemoteProcess> process =
                        spare.isConnected() ? start.apply(spare.jsch()) : Optional.empty();
                if (process.isPresent()) {
                    return process;
                }
            }
            SshSession fresh = login.connect();
            spares.add(fresh);
            if (closed) {
                fresh.close();
            }
            return start.apply(fresh.jsch());
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        closed = true;
        spares.forEach(SshSession::close);
    }
}

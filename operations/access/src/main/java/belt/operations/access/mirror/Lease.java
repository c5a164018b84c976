package belt.operations.access.mirror;

import belt.client.ClusterClient;
import belt.client.mirror.LeaseAnswer;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.RandomId;
import belt.core.StopRequest;
import belt.operations.workspace.cluster.CreatorLabel;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Halt;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateProblem;
import belt.pki.CertificateRejected;
import belt.pki.Operator;
import belt.pki.Pem;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A command's lease on a cluster's machines. A thread renews it and sends the folder's changes; where no manager answers it keeps trying,
/// since the command may be making or starting the cluster. Until {@link #keep} the command's thread owns the fields, then that thread.
public final class Lease {
    /// How long the lease of a killed command keeps others waiting.
    private static final Duration TIME = Duration.ofSeconds(30);

    private static final Duration RENEW_INTERVAL = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /// A command may have taken the cluster's quorum.
    private static final Duration END_TIMEOUT = Duration.ofSeconds(15);

    /// Names the holder while there may be one. Whoever has the folder's lock knows that it has ended.
    private static final String FILE = "lease";

    private final ClusterState cluster;
    private final ManagerFinder finder;
    private final Halt halt;
    private final Environment environment;
    private final Reporter out;
    private final StopRequest stop;
    private final Duration timeout;
    private final Share share;
    private final String command;
    private final Mirror mirror;
    private final String holder = RandomId.next();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread keeper = Thread.ofVirtual().name("lease").unstarted(this::keepUntilEnd);
    private boolean held;
    private @Nullable Deadline contested;
    private volatile @Nullable String lost;
    private volatile boolean sent;
    private volatile boolean pulled;

    public Lease(
            ClusterState cluster,
            ManagerFinder finder,
            Halt halt,
            Environment environment,
            Reporter out,
            StopRequest stop,
            Duration timeout,
            String command) {
        this.cluster = cluster;
        this.finder = finder;
        this.halt = halt;
        this.environment = environment;
        this.out = out;
        this.stop = stop;
        this.timeout = timeout;
        this.share = Share.of(cluster);
        this.command = command;
        this.mirror = new Mirror(cluster, share, out, environment.clock());
    }

    /// Waits for the lease, and brings folder and mirror in line; does neither if no manager answers.
    ///
    /// @param replacing whether the folder takes the place of the mirror
    /// @throws BeltException.Conflict if another command keeps it for longer than the timeout
    /// @throws BeltException.MissingCredentials if the operator of a personal folder is not let in
    void take(boolean replacing) throws InterruptedException {
        finder.enableBorrowing();
        Deadline deadline = Deadline.in(timeout);
        String awaited = "";
        while (true) {
            Optional<String> other = attempt(replacing);
            if (other.isEmpty()) {
                return;
            }
            String what = "cluster " + cluster.name() + " is being changed by " + other.get();
            if (!what.equals(awaited)) {
                awaited = what;
                out.say("waiting: " + what);
            }
            stop.check();
            if (!deadline.pause(POLL_INTERVAL)) {
                throw new BeltException.Conflict(StateProblem.LEASED, what);
            }
        }
    }

    /// @return who else has the lease
    private Optional<String> attempt(boolean replacing) throws InterruptedException {
        try {
            Optional<ClusterClient> manager =
                    cluster.isShared() || replacing ? finder.findThroughElection() : finder.find();
            if (manager.isEmpty()) {
                without("no manager is responding");
                return Optional.empty();
            }
            Optional<String> other = ask(manager.get());
            if (other.isEmpty()) {
                if (replacing) {
                    mirror.beginAnew(manager.get().mirror().read(share.classes(), 0));
                    push(manager.get(), Agreed.markOf(cluster).managers());
                } else {
                    pulled = synchronize(manager.get(), true);
                }
                FolderRefresh.answered(cluster);
                if (share == Share.ADMIN) { // now, since the command may restart the managers
                    finder.enableBorrowing().all();
                }
            }
            return other;
        } catch (BeltException e) {
            if (e instanceof BeltException.Bug
                    || e instanceof BeltException.MissingCredentials && share != Share.OWNER) {
                throw e;
            }
            without(String.valueOf(e.getMessage()));
        }
        return Optional.empty();
    }

    private void without(String why) {
        String text =
                why
                        + ": using only the local cluster directory, which may be missing other operators' changes";
        if (cluster.isShared() && !cluster.inventory().isEmpty()) {
            out.warn(text);
        } else {
            out.detail(text);
        }
    }

    /// @return who else has the lease
    private Optional<String> ask(ClusterClient manager) {
        LeaseAnswer answer =
                manager.mirror()
                        .lease(holder, cluster.read(FILE).orElse("").strip(), who(), command, TIME);
        if (!answer.granted()) {
            return Optional.of("'" + answer.command() + "' of " + answer.who());
        }
        held = true;
        cluster.write(FILE, holder + "\n");
        return Optional.empty();
    }

    private String who() {
        String login = CreatorLabel.of(environment);
        return cluster.read("certs/cert.pem")
                .filter(_ -> cluster.isPersonal())
                .map(text -> Pem.certificates(text).getFirst())
                .flatMap(Lease::findName)
                .map(name -> name + " (" + login + ")")
                .orElse(login);
    }

    private static Optional<String> findName(X509Certificate certificate) {
        try {
            return Optional.of(Operator.of(certificate).name());
        } catch (CertificateRejected _) {
            return Optional.empty();
        }
    }

    /// @param idle whether the command leaves the folder alone now, so that changes of others may be written to it
    /// @return whether the mirror has the folder's changes
    private boolean synchronize(ClusterClient manager, boolean idle) {
        Mirror.News news = mirror.fetch(manager.mirror()::read);
        if (!news.exists()) {
            if (share != Share.OWNER) {
                return false; // a personal folder may be an old copy, and has no keys
            }
            mirror.beginAnew(news.parts());
        } else if (!news.isEmpty()) {
            if (!idle) {
                return false;
            }
            mirror.pull(news);
        }
        push(manager, news.parts().managers());
        return true;
    }

    private void push(ClusterClient manager, List<String> managers) {
        mirror.push(managers, parts -> manager.mirror().write(holder, TIME, parts));
    }

    /// Whether {@link #take} brought the changes of other operators into the folder.
    boolean hasPulled() {
        return pulled;
    }

    /// Renews it from now on.
    void keep() {
        keeper.start();
    }

    private void keepUntilEnd() {
        try {
            while (lost == null && !ended.await(RENEW_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                renew(false);
            }
            if (lost == null) {
                renew(true);
            }
        } catch (InterruptedException _) {
            // the command does not wait any longer
        }
    }

    private void renew(boolean last) throws InterruptedException {
        try {
            // the command may be making the certificate, or have removed the folder
            Optional<ClusterClient> found =
                    cluster.read("certs/cert.pem").isPresent() ? finder.find() : Optional.empty();
            if (found.isEmpty()) {
                return;
            }
            ClusterClient manager = found.get();
            if (held) {
                manager.mirror().write(holder, TIME, Map.of());
            } else if (isContested(manager)) {
                return;
            }
            try {
                sent = synchronize(manager, last) && last;
            } finally {
                if (last) {
                    manager.mirror().write(holder, Duration.ZERO, Map.of());
                    cluster.delete(FILE);
                }
            }
        } catch (BeltException.Conflict e) {
            lose(String.valueOf(e.getMessage()));
        } catch (BeltException.MissingCredentials e) {
            if (share != Share.OWNER) {
                lose(String.valueOf(e.getMessage()));
            }
        } catch (BeltException e) { // a leader is elected, or the manager is being restarted
            out.detail("the lease was not renewed: " + e.getMessage());
        }
    }

    /// Managers that come back may remember a command that has ended. One that outlasts a lease's time is alive.
    private boolean isContested(ClusterClient manager) {
        Optional<String> other = ask(manager);
        if (other.isPresent() && contested == null) {
            contested = Deadline.in(TIME);
        } else if (other.isPresent() && contested != null && contested.passed()) {
            lose("the lease is held by " + other.get());
        }
        return other.isPresent();
    }

    private void lose(String why) {
        lost = why;
        halt.request();
    }

    /// Why the command has no right to continue; empty while it has.
    Optional<String> findLoss() {
        return Optional.ofNullable(lost);
    }

    /// Sends the last changes and gives the lease back, also for a command that was interrupted.
    ///
    /// @return whether the mirror has them
    boolean end() {
        boolean interrupted = Thread.interrupted();
        ended.countDown();
        try {
            if (!keeper.join(END_TIMEOUT)) {
                keeper.interrupt();
                keeper.join();
            }
        } catch (InterruptedException _) {
            keeper.interrupt();
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return sent;
    }

    /// Clears the stop request that a lost lease has made.
    ///
    /// @return whether it has cut any work short
    boolean clearHalt() {
        boolean noticed = halt.wasNoticed();
        halt.end();
        return noticed;
    }
}

package belt.provision.ssh;

import belt.core.Backoff;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.StopRequest;
import belt.provision.ssh.connect.ConnectFailure;
import belt.provision.ssh.connect.ConnectProgress;
import belt.provision.ssh.connect.ConnectStage;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.hostkey.FirstContact;
import belt.provision.ssh.hostkey.KnownHosts;
import belt.provision.ssh.hostkey.PinnedHostKeys;
import belt.provision.ssh.key.Identities;
import belt.provision.ssh.key.KeyPassphrases;
import belt.provision.ssh.key.OfferedKeys;
import belt.provision.ssh.key.SshIdentity;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Session;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Opens sessions. Thread-safe, for any number of machines: keys are read once. The settings and the measurements
/// behind them: docs/design/provision.md.
public final class SshClient {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

    /// How many times the time for a connection a greeting may take: the kernel accepts, but a new process greets.
    private static final int GREETING = 3;

    /// By then sshd has ended a login itself (sshd_config(5), LoginGraceTime), so silence means that the machine is gone.
    private static final Duration LOGIN = Duration.ofMinutes(2);

    /// sshd since OpenSSH 9.8 adds a penalty of five seconds to an address for each refused login, and drops its
    /// connections once more than 15 s have accumulated (sshd_config(5), PerSourcePenalties).
    private static final Duration PENALTY = Duration.ofSeconds(5);

    private static final int QUICK_REFUSALS = 2;
    private static final String BUSY = "sshd is busy with other logins (MaxStartups)";

    /// @param identities the identities to try, in this order
    /// @param knownHosts the pinned host keys
    /// @param firstContact decides about hosts without a pinned key
    /// @param connectTimeout how long a port may take to accept a connection
    /// @param patience with a machine that has answered
    public record Settings(
            List<SshIdentity> identities,
            KnownHosts knownHosts,
            FirstContact firstContact,
            Duration connectTimeout,
            Patience patience) {
        public Settings(
                List<SshIdentity> identities,
                KnownHosts knownHosts,
                FirstContact firstContact,
                Duration connectTimeout) {
            this(identities, knownHosts, firstContact, connectTimeout, Patience.DEFAULT);
        }

        public Settings {
            identities = List.copyOf(identities);
        }
    }

    private final Settings settings;
    private final Logins logins;
    private final KeyPassphrases passphrases;
    private final SudoPasswords sudoPasswords;

    /// The uncompressed client from which this one was derived; null if this one does not compress.
    private final @Nullable SshClient plain;

    private final JSch jsch = new JSch();
    private final JumpHosts jumpHosts;
    private final Map<List<SshIdentity>, Identities> read;

    /// The same keys for all targets; none with a passphrase.
    ///
    /// @throws BeltException.InvalidInput if a key cannot be read
    /// @throws BeltException.MissingCredentials if there is no agent, or a passphrase is wrong
    public SshClient(Settings settings) {
        this(settings, Logins.alike(settings.identities()), KeyPassphrases.none());
        identities(settings.identities());
    }

    /// @param settings common settings; their identities are ignored in favour of `logins`
    /// @param logins the route and the keys for each target
    /// @param passphrases queried for a key that a server accepts
    public SshClient(Settings settings, Logins logins, KeyPassphrases passphrases) {
        this(settings, logins, passphrases, SudoPasswords.none());
    }

    /// @param sudoPasswords queried where sudo needs a password
    public SshClient(
            Settings settings,
            Logins logins,
            KeyPassphrases passphrases,
            SudoPasswords sudoPasswords) {
        this.settings = settings;
        this.logins = logins;
        this.passphrases = passphrases;
        this.sudoPasswords = sudoPasswords;
        this.read = new ConcurrentHashMap<>();
        this.plain = null;
        this.jumpHosts = new JumpHosts(this::connectThroughJumps);
    }

    private SshClient(SshClient plain) {
        this.settings = plain.settings;
        this.logins = plain.logins;
        this.passphrases = plain.passphrases;
        this.sudoPasswords = plain.sudoPasswords;
        this.read = plain.read;
        this.plain = plain;
        this.jumpHosts = plain.jumpHosts;
    }

    /// A client that compresses what it sends, if the server allows it. For work that sends scripts to many machines.
    /// Its sessions send large input over a second, uncompressed connection.
    public SshClient compressing() {
        return plain == null ? new SshClient(this) : this;
    }

    private Identities identities(List<SshIdentity> wanted) {
        return read.computeIfAbsent(wanted, each -> Identities.load(each, passphrases));
    }

    /// The pinned host keys.
    public KnownHosts knownHosts() {
        return settings.knownHosts();
    }

    /// Connects at once, or fails with the stage that failed.
    ///
    /// @throws BeltException.Unreachable if the machine does not answer, or its host key changed
    /// @throws BeltException.Refused if an unknown host key was not accepted
    /// @throws BeltException.MissingCredentials if it refuses the login
    /// @throws InterruptedException if the caller was interrupted; no connection stays open
    public SshSession connect(SshTarget target) throws InterruptedException {
        return connectThroughJumps(routed(target));
    }

    /// Logs in to the target's jump hosts, if it has any, but not to the target. Fails like {@link #connect}.
    public void checkJumpHosts(SshTarget target) throws InterruptedException {
        SshTarget jump = routed(target).jump();
        if (jump != null) {
            jumpHosts.lease(jump).close();
        }
    }

    private SshTarget routed(SshTarget target) {
        return target.jump() == null ? logins.route(target) : target;
    }

    private SshSession connectThroughJumps(SshTarget target) throws InterruptedException {
        SshTarget jump = target.jump();
        if (jump == null) {
            return attempt(target, null);
        }
        JumpHosts.Lease lease = jumpHosts.lease(jump);
        try {
            return attempt(target, lease);
        } catch (BeltException | InterruptedException e) {
            lease.close();
            throw e;
        }
    }

    /// A further connection to a machine that has one: sshd drops some while others log in.
    private SshSession again(SshTarget target) throws InterruptedException {
        Deadline deadline = Deadline.in(Patience.MIN_TIMEOUT);
        var backoff = new Backoff(FIRST_PAUSE, MAX_PAUSE);
        while (true) {
            try {
                return connectThroughJumps(target);
            } catch (BeltException.Unreachable e) {
                if (e.code() != SshProblem.NO_BANNER || !deadline.pause(backoff.next())) {
                    throw e;
                }
            }
        }
    }

    /// Connects as soon as the machine accepts commands as root, and retries while that may still change: it has no
    /// address, boots, or does not have the key yet. A changed host key or a missing privilege fails immediately.
    ///
    /// @param deadline when to give up
    /// @param refusedGrace how long a refused key is retried: a new cloud machine gets it late, an existing one never
    /// @param onWaiting called before each attempt, and with the reason after a failed one, on this thread
    /// @param stop checked between two attempts
    public SshSession await(
            SshTarget target,
            Deadline deadline,
            Duration refusedGrace,
            Consumer<Waiting> onWaiting,
            StopRequest stop)
            throws InterruptedException {
        long began = System.nanoTime();
        Deadline refused = Deadline.in(refusedGrace);
        Duration pause = FIRST_PAUSE;
        int refusals = 0;
        for (int attempt = 1; ; attempt++) {
            stop.check();
            Duration next;
            Duration waited = Duration.ofNanos(System.nanoTime() - began);
            onWaiting.accept(
                    new Waiting(target, ConnectStage.DNS, Optional.empty(), attempt, waited));
            try {
                return ready(connect(target));
            } catch (BeltException e) {
                waited = Duration.ofNanos(System.nanoTime() - began);
                if (!mayChange(e, refused) || deadline.passed()) {
                    throw attempt == 1 ? e : e.withDetail(tried(attempt, waited));
                }
                boolean login = e.code() == SshProblem.AUTH_REFUSED;
                refusals += login ? 1 : 0;
                next = login ? pauseAfter(refusals, pause) : pause;
                Optional<String> why = Optional.ofNullable(e.getMessage());
                onWaiting.accept(new Waiting(target, stageOf(e), why, attempt, waited));
            }
            Duration now = next.compareTo(deadline.left()) < 0 ? next : deadline.left();
            Deadline.in(now).await(POLL_INTERVAL, stop::requested);
            Duration longer = pause.multipliedBy(3).dividedBy(2);
            pause = longer.compareTo(MAX_PAUSE) < 0 ? longer : MAX_PAUSE;
        }
    }

    /// The delay after so many refused logins. A key that arrives slightly late is found at once; after that, attempts
    /// are spaced so that they do not add to sshd's penalties.
    static Duration pauseAfter(int refusals, Duration usual) {
        return refusals < QUICK_REFUSALS || usual.compareTo(PENALTY) > 0 ? usual : PENALTY;
    }

    private static String tried(int attempts, Duration waited) {
        return "tried " + attempts + " times in " + waited.toSeconds() + " s";
    }

    private static SshSession ready(SshSession session) throws InterruptedException {
        try {
            session.requireRoot();
            return session;
        } catch (BeltException | InterruptedException e) {
            session.close();
            throw e;
        }
    }

    private static boolean mayChange(BeltException e, Deadline refused) {
        return e.code() instanceof SshProblem problem
                && (problem.mayPass() || problem == SshProblem.AUTH_REFUSED && !refused.passed());
    }

    private static ConnectStage stageOf(BeltException e) {
        if (!(e.code() instanceof SshProblem problem)) {
            return ConnectStage.SUDO;
        }
        return switch (problem) {
            case NAME_UNRESOLVED -> ConnectStage.DNS;
            case NO_ANSWER -> ConnectStage.TCP;
            case NO_BANNER -> ConnectStage.BANNER;
            case NEGOTIATION_FAILED -> ConnectStage.KEY_EXCHANGE;
            case AUTH_REFUSED -> ConnectStage.AUTH;
            case SUDO_REFUSED, SUDO_PASSWORD -> ConnectStage.SUDO;
            default -> ConnectStage.HOST_KEY;
        };
    }

    /// An sshd that says it is busy with other logins is asked again.
    private SshSession attempt(SshTarget target, JumpHosts.@Nullable Lease jump)
            throws InterruptedException {
        Patience patience = settings.patience();
        Deadline deadline = Deadline.in(patience.timeout());
        Deadline tell = Deadline.in(settings.connectTimeout());
        var backoff = new Backoff(FIRST_PAUSE, MAX_PAUSE);
        while (true) {
            var connectProgress = new ConnectProgress(settings.connectTimeout());
            try {
                return attempt(target, jump, connectProgress);
            } catch (BeltException.Unreachable e) {
                if (!connectProgress.busy()) {
                    throw e;
                }
                if (!deadline.pause(backoff.next())) {
                    throw e.withDetail(BUSY);
                }
            }
            patience.stop().check();
            if (tell.passed()) {
                patience.onSlow().accept(target.node() + ": still waiting to log in: " + BUSY);
                tell = Deadline.in(CommandWatchdog.TELL);
            }
        }
    }

    /// JSch has blocking calls that an interrupt does not always end, and no time-out behind a bastion: so the attempt
    /// runs on its own thread, which can be abandoned by closing its session.
    private SshSession attempt(
            SshTarget target, JumpHosts.@Nullable Lease jump, ConnectProgress connectProgress)
            throws InterruptedException {
        var keys =
                new PinnedHostKeys(
                        target, settings.knownHosts(), settings.firstContact(), connectProgress);
        OfferedKeys offered = identities(logins.identities(target)).offer(connectProgress);
        Session session = prepare(target, jump, connectProgress, keys, offered);
        var task =
                new FutureTask<Void>(() -> {
                    session.connect(0); // awaitAttempt limits it
                    return null;
                });
        Thread worker = Thread.ofVirtual().name("ssh-connect-" + target.node()).start(task);
        try {
            awaitAttempt(target, task, connectProgress);
            return new SshSession(
                    session,
                    target,
                    jump,
                    sudoPasswords,
                    settings.patience(),
                    () -> (plain == null ? this : plain).again(target));
        } catch (ExecutionException | TimeoutException e) {
            session.disconnect();
            worker.interrupt();
            Throwable cause =
                    e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e;
            BeltException failure =
                    ConnectFailure.of(
                            target, connectProgress.connectStage(), keys.rejection(), cause);
            BeltException closed = offered.closed();
            if (closed != null && failure.code() == SshProblem.AUTH_REFUSED) {
                throw closed;
            }
            if (offered.waited() && stageOf(failure) == ConnectStage.AUTH) {
                // the server may have timed out while a person typed; the key is unlocked now
                return attempt(target, jump);
            }
            throw failure.code() == SshProblem.AUTH_REFUSED
                    ? offered.explain(target, failure)
                    : failure;
        } catch (InterruptedException e) {
            worker.interrupt();
            session.disconnect();
            throw e;
        }
    }

    private void awaitAttempt(
            SshTarget target, FutureTask<Void> task, ConnectProgress connectProgress)
            throws InterruptedException, ExecutionException, TimeoutException {
        Duration round = settings.connectTimeout();
        Patience patience = settings.patience();
        Duration waited = Duration.ZERO;
        while (true) {
            try {
                task.get(round.toMillis(), TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                if (connectProgress.asking()) {
                    continue;
                }
                waited = waited.plus(round);
                ConnectStage stage = connectProgress.connectStage();
                boolean greeted = stage.compareTo(ConnectStage.BANNER) > 0;
                if (waited.compareTo(greeted ? LOGIN : round.multipliedBy(GREETING)) >= 0
                        || waited.compareTo(patience.atLeast(Patience.MIN_TIMEOUT)) >= 0) {
                    throw e;
                }
                patience.stop().check();
                if (greeted) {
                    patience.onSlow()
                            .accept(
                                    target.node()
                                            + ": still "
                                            + stage.doing()
                                            + " ("
                                            + waited.toSeconds()
                                            + " s)");
                }
            }
        }
    }

    private Session prepare(
            SshTarget target,
            JumpHosts.@Nullable Lease jump,
            ConnectProgress connectProgress,
            PinnedHostKeys keys,
            OfferedKeys offered) {
        try {
            Session session = jsch.getSession(target.user(), target.host(), target.port());
            session.setThreadFactory(Thread.ofVirtual().name("ssh-" + target.node()).factory());
            session.setHostKeyRepository(keys);
            session.setIdentityRepository(offered);
            session.setSocketFactory(connectProgress);
            if (jump != null) {
                session.setProxy(new JumpProxy(jump.session().jsch(), connectProgress));
            }
            SessionSettings.apply(session, offered.isOne());
            if (plain != null) {
                SessionSettings.compress(session);
            }
            return session;
        } catch (JSchException e) {
            throw new BeltException.Bug("cannot prepare a session to " + target.describe(), e);
        }
    }
}

package belt.agent.session;

import belt.agent.timer.Timer;
import belt.api.Message;
import belt.api.SessionMessage;
import belt.api.SessionMessage.ManagerAddress;
import belt.api.TaskMessage;
import belt.api.TaskMessage.TaskUpdate;
import belt.model.TaskId;
import belt.model.TaskStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node's connection to the leader: finds the leader, sends the greeting and heartbeats, batches statuses, and
/// always reconnects after a loss. It has no thread of its own: streams and the shared timer call it, so a simulator
/// can run thousands of sessions.
///
/// One lock guards all fields; it is not held during callbacks to the host.
public final class Session implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    /// Statuses are batched for this long: the steps of one start usually arrive as one.
    static final Duration WINDOW = Duration.ofMillis(10);

    private final Connector connector;
    private final Timer timer;
    private final SessionHost host;

    private final ReentrantLock lock = new ReentrantLock();
    private final ManagerList managers;
    private final ReconnectPolicy policy;
    private final StatusBatch pending = new StatusBatch();
    private @Nullable Attempt current;
    private @Nullable ManagerAddress lastLeader;
    private boolean started;
    private boolean closed;

    /// @param managers the last known addresses of the managers, the last known leader first
    public Session(
            Connector connector,
            Timer timer,
            SessionHost host,
            List<ManagerAddress> managers,
            RandomGenerator random,
            ReconnectPauses pauses) {
        this.connector = connector;
        this.timer = timer;
        this.host = host;
        this.managers = new ManagerList(managers, random);
        this.policy = new ReconnectPolicy(this.managers, random, pauses);
    }

    /// Starts connecting.
    public void start() {
        lock.lock();
        try {
            if (started || closed) {
                return;
            }
            started = true;
        } finally {
            lock.unlock();
        }
        connect();
    }

    /// The managers as last reported.
    public List<ManagerAddress> managers() {
        lock.lock();
        try {
            return managers.all();
        } finally {
            lock.unlock();
        }
    }

    /// Adds addresses at which managers may answer now; the next session replaces them. Has no effect during one.
    public void suggest(List<ManagerAddress> others) {
        List<ManagerAddress> all;
        lock.lock();
        try {
            if (current != null && current.welcomed) {
                return;
            }
            all = Stream.concat(others.stream(), managers.all().stream()).distinct().toList();
            managers.replace(all);
            others.forEach(managers::prefer);
        } finally {
            lock.unlock();
        }
        host.managers(all);
        reconnect("a manager's address has changed");
    }

    /// Whether a manager has accepted the session.
    public boolean connected() {
        lock.lock();
        try {
            return current != null && current.welcomed;
        } finally {
            lock.unlock();
        }
    }

    /// Adds a status to the next batch; without a session the next greeting includes it.
    public void report(TaskId task, TaskStatus status) {
        lock.lock();
        try {
            pending.put(task, status);
            planFlush();
        } finally {
            lock.unlock();
        }
    }

    /// Sends a message if a session is open.
    ///
    /// @return whether one is
    public boolean send(Message message) {
        Link link = openLink();
        if (link != null) {
            link.send(message);
        }
        return link != null;
    }

    /// Like {@link #send}, but waits while the stream is full.
    public boolean sendMuch(Message message) throws InterruptedException {
        Link link = openLink();
        if (link != null) {
            link.awaitWritable();
            link.send(message);
        }
        return link != null;
    }

    /// Drops the stream and reconnects, for example because of a new certificate.
    public void reconnect(String why) {
        Attempt dropped;
        lock.lock();
        try {
            dropped = current;
            if (dropped != null && dropped.welcomed) {
                managers.prefer(dropped.manager);
            }
        } finally {
            lock.unlock();
        }
        if (dropped != null) {
            dropped.end(why);
        }
    }

    @Override
    public void close() {
        Attempt last;
        lock.lock();
        try {
            closed = true;
            last = current;
            current = null;
        } finally {
            lock.unlock();
        }
        if (last != null) {
            last.quit();
        }
    }

    private @Nullable Link openLink() {
        lock.lock();
        try {
            return current != null && current.welcomed ? current.link : null;
        } finally {
            lock.unlock();
        }
    }

    private void connect() {
        Attempt attempt;
        lock.lock();
        try {
            if (closed || current != null) {
                return;
            }
            ManagerAddress next = managers.next().orElse(null);
            if (next == null) {
                timer.after(policy.backOff(), this::connect);
                return;
            }
            attempt = new Attempt(next, managers.timeout(next));
            current = attempt;
        } finally {
            lock.unlock();
        }
        attempt.begin();
    }

    private void planFlush() {
        if (current != null && current.welcomed && pending.plan()) {
            timer.after(WINDOW, this::flush);
        }
    }

    private void flush() {
        Link link;
        List<TaskUpdate> batch;
        lock.lock();
        try {
            pending.unplan();
            if (current == null || !current.welcomed || pending.isEmpty()) {
                return;
            }
            link = current.link;
            batch = pending.take();
        } finally {
            lock.unlock();
        }
        if (link != null) {
            link.send(new TaskMessage.TaskUpdates(batch));
        }
    }

    /// One attempt to connect to one manager, and the session if it succeeds. Events of earlier attempts are ignored.
    private final class Attempt implements LinkListener {
        private final ManagerAddress manager;
        private final Duration limit;
        private @Nullable Link link;
        private boolean heard;
        private int greetings;
        private boolean awaitsReply;
        private boolean steppedDown;
        private boolean timedOut;
        private boolean welcomed;
        private final Heartbeat liveness = new Heartbeat(System::nanoTime, InstantSource.system());
        private Timer.@Nullable Planned beat;

        Attempt(ManagerAddress manager, Duration limit) {
            this.manager = manager;
            this.limit = limit;
        }

        void begin() {
            lock.lock();
            try {
                restartTimeout();
            } finally {
                lock.unlock();
            }
            connector.connect(manager, limit.plusSeconds(1), this); // the timer above comes first
        }

        /// Called under the lock.
        private void restartTimeout() {
            if (beat != null) {
                beat.cancel();
            }
            beat =
                    timer.after(
                            link == null ? limit : limit.plus(policy.queueTime(manager)),
                            this::giveUp);
        }

        private void giveUp() {
            lock.lock();
            try {
                if (welcomed) {
                    return;
                }
                timedOut = true;
                if (isCurrent()) {
                    managers.timedOut(manager);
                }
            } finally {
                lock.unlock();
            }
            end("no response within " + limit.toSeconds() + " s");
        }

        private boolean isCurrent() {
            return current == this;
        }

        @Override
        public void opened(Link opened) {
            greet(opened);
        }

        private void greet(Link opened) {
            boolean wanted;
            lock.lock();
            try {
                wanted = isCurrent();
                if (wanted) {
                    link = opened;
                    awaitsReply = true;
                    if (greetings++ == 0) { // the queue may have taken nearly all of the time
                        restartTimeout();
                    }
                    pending.clear(); // the greeting includes all of them
                }
            } finally {
                lock.unlock();
            }
            if (wanted) {
                opened.send(host.hello());
            } else {
                opened.close();
            }
        }

        @Override
        public void received(Message message) {
            lock.lock();
            try {
                if (!isCurrent()) {
                    return;
                }
                liveness.heard();
                heard = true;
                managers.answered(manager);
                if (message instanceof SessionMessage.Standby order) {
                    policy.expectCrowd(order.within());
                }
            } finally {
                lock.unlock();
            }
            switch (message) {
                case SessionMessage.Welcome welcome -> welcomed(welcome);
                case SessionMessage.Redirect redirect -> redirected(redirect);
                case SessionMessage.HeartbeatReply(var next) -> adopt(next);
                case SessionMessage.Managers(var list) -> learn(list);
                case Message.Refusal(var code, var text) -> {
                    host.received(message);
                    if (!code.equals(Message.Refusal.NOT_SIGNED)) {
                        end("refused (" + code + "): " + text);
                    }
                }
                default -> host.received(message);
            }
        }

        private void welcomed(SessionMessage.Welcome welcome) {
            lock.lock();
            try {
                welcomed = true;
                policy.welcomed();
                if (!manager.equals(lastLeader)) {
                    liveness.expectBusy(policy.queueTime(manager));
                }
                lastLeader = manager;
                liveness.adopt(welcome.heartbeat());
                plan();
                if (!pending.isEmpty()) {
                    planFlush();
                }
            } finally {
                lock.unlock();
            }
            LOG.info("session with manager {} at {}", manager.nodeId(), manager.cluster());
            host.connected(welcome);
            learn(welcome.managers());
        }

        private void learn(List<ManagerAddress> list) {
            boolean changed;
            lock.lock();
            try {
                changed = managers.replace(list);
            } finally {
                lock.unlock();
            }
            if (changed) {
                host.managers(list);
            }
        }

        private void redirected(SessionMessage.Redirect redirect) {
            learn(redirect.managers());
            boolean atOnce;
            lock.lock();
            try {
                awaitsReply = false;
                steppedDown = welcomed;
                Link open = link;
                if (open != null && !welcomed && policy.staysFor(redirect, manager, greetings)) {
                    restartTimeout();
                    timer.after(policy.beforeGreeting(greetings), () -> greet(open));
                    return;
                }
                atOnce = policy.follow(redirect);
            } finally {
                lock.unlock();
            }
            end("it is not the leader", atOnce);
        }

        private void adopt(Duration next) {
            lock.lock();
            try {
                liveness.adopt(next);
            } finally {
                lock.unlock();
            }
        }

        /// Called under the lock.
        private void plan() {
            if (beat != null) {
                beat.cancel();
            }
            beat = timer.after(liveness.plan(), this::beat);
        }

        private void beat() {
            Link to;
            boolean dead;
            lock.lock();
            try {
                if (!isCurrent()) {
                    return;
                }
                to = link;
                if (to != null) {
                    liveness.arrived(to.arrived());
                }
                liveness.sending();
                dead = liveness.isDead();
                if (dead) { // a stopped process still takes connections
                    managers.timedOut(manager);
                    managers.failed(manager);
                }
                plan();
            } finally {
                lock.unlock();
            }
            if (dead) {
                end("no response for " + Heartbeat.SILENT_PERIODS + " heartbeats");
            } else if (to != null) {
                to.send(new SessionMessage.Heartbeat());
            }
        }

        @Override
        public void closed(String why) {
            lock.lock();
            try {
                if (isCurrent() && welcomed) { // it is still the leader, or refuses at once
                    managers.prefer(manager);
                }
            } finally {
                lock.unlock();
            }
            end(why);
        }

        void end(String why) {
            end(why, false);
        }

        private void end(String why, boolean again) {
            boolean had;
            Duration pause;
            lock.lock();
            try {
                if (!isCurrent()) {
                    return;
                }
                current = null;
                had = welcomed;
                pause =
                        policy.pauseAfter(
                                new ReconnectPolicy.Outcome(
                                        manager, heard, welcomed, timedOut ? limit : Duration.ZERO),
                                again);
                if (steppedDown) {
                    pause = pause.plus(policy.afterHandover());
                }
                if (!welcomed && !awaitsReply && connector.takeBack(this)) {
                    link = null;
                }
            } finally {
                lock.unlock();
            }
            quit();
            if (had) {
                LOG.info("session with manager {} lost: {}", manager.nodeId(), why);
                host.disconnected(why);
            } else {
                LOG.debug("manager {} at {}: {}", manager.nodeId(), manager.cluster(), why);
            }
            timer.after(pause, Session.this::connect);
        }

        void quit() {
            Link last;
            lock.lock();
            try {
                last = link;
                if (beat != null) {
                    beat.cancel();
                }
            } finally {
                lock.unlock();
            }
            if (last != null) {
                last.close();
            }
        }
    }
}

package belt.agent.session;

import belt.api.SessionMessage;
import belt.api.SessionMessage.ManagerAddress;
import belt.core.Backoff;
import java.time.Duration;
import java.util.random.RandomGenerator;

/// Decides when a {@link Session} tries again, and whether it leaves a manager that is not the leader. The session's
/// lock guards it.
final class ReconnectPolicy {
    /// After so many it believes a manager that names a leader that did not answer.
    private static final int MAX_GREETINGS = 6;

    private static final int MAX_REDIRECTS = 3;

    private final ManagerList managers;
    private final RandomGenerator random;
    private final ReconnectPauses pauses;
    private final Backoff backoff;
    private int redirects;
    private boolean justLost;

    /// The leader's estimate of the time that all nodes need to connect to one manager; zero in a small cluster.
    private Duration crowdTime = Duration.ZERO;

    /// How an attempt to connect ended.
    ///
    /// @param heard whether the manager sent anything
    /// @param welcomed whether it had accepted the session
    /// @param waited the time limit if that ended the attempt, else zero
    record Outcome(ManagerAddress manager, boolean heard, boolean welcomed, Duration waited) {}

    ReconnectPolicy(ManagerList managers, RandomGenerator random, ReconnectPauses pauses) {
        this.managers = managers;
        this.random = random;
        this.pauses = pauses;
        this.backoff = new Backoff(pauses.first(), pauses.longest());
    }

    /// The pause before a node that stays with a manager greets it again.
    Duration beforeGreeting(int greetings) {
        return pauses.greetAgain().plus(upTo(crowdTime.multipliedBy(greetings - 1L).dividedBy(8)));
    }

    void expectCrowd(Duration time) {
        crowdTime = time;
    }

    /// The additional time for the reply to a greeting, which may be queued behind those of all other nodes.
    Duration queueTime(ManagerAddress manager) {
        return crowdTime.multipliedBy(managers.isPreferred(manager) ? 4 : 2);
    }

    /// The pause after the leader has stepped down. Thousands of greetings at once would make the election fail.
    Duration afterHandover() {
        return crowdTime.isPositive()
                ? pauses.election().plus(upTo(crowdTime.dividedBy(2)))
                : Duration.ZERO;
    }

    private Duration upTo(Duration limit) {
        return limit.isPositive()
                ? Duration.ofNanos(random.nextLong(limit.toNanos()))
                : Duration.ZERO;
    }

    /// A manager accepted the session.
    void welcomed() {
        redirects = 0;
        backoff.reset();
        managers.welcomed();
    }

    /// The next of the growing pauses.
    Duration backOff() {
        return backoff.next(random);
    }

    /// Whether the redirect shows an election, during which the node keeps its connection. A manager names itself
    /// between its election and the start of its dispatcher.
    boolean staysFor(SessionMessage.Redirect redirect, ManagerAddress from, int greetings) {
        return greetings < MAX_GREETINGS
                && (redirect.managers().isEmpty()
                        || redirect.managers().getFirst().nodeId().equals(from.nodeId())
                        || managers.refused(redirect.managers().getFirst()));
    }

    /// Makes the named leader the next manager to try.
    ///
    /// @return whether to try it without a pause
    boolean follow(SessionMessage.Redirect redirect) {
        redirects++;
        if (redirect.managers().isEmpty()) {
            return false;
        }
        managers.prefer(redirect.managers().getFirst());
        return redirects <= MAX_REDIRECTS;
    }

    /// The pause before the next attempt. Time spent waiting for a response counts towards it.
    ///
    /// @param atOnce the result of {@link #follow} if a redirect ended the attempt
    Duration pauseAfter(Outcome outcome, boolean atOnce) {
        if (!outcome.heard()) {
            managers.failed(outcome.manager());
        }
        boolean leaderEnded =
                justLost
                        && !outcome.heard()
                        && outcome.waited().isZero()
                        && managers.all().size() > 1;
        justLost = outcome.welcomed() && managers.isPreferred(outcome.manager());
        if (leaderEnded) {
            return pauses.election().plusMillis(random.nextLong(pauses.election().toMillis()));
        }
        Duration pause = atOnce ? Duration.ZERO : backOff().minus(outcome.waited());
        return pause.isPositive() ? pause : Duration.ZERO;
    }
}

package belt.daemon.membership;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.timer.Timer;
import belt.api.CertificateMessage;
import belt.api.Message;
import belt.core.RandomId;
import belt.core.Secret;
import belt.model.Role;
import belt.pki.CertificateRequest;
import belt.pki.CertificateRole;
import belt.pki.ClusterCa;
import belt.pki.Member;
import belt.pki.NodeIdentity;
import belt.pki.tls.CurrentIdentity;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CertificateRenewalTest {
    private static final Duration HALF_LIFE = ClusterCa.DEFAULT_VALIDITY.dividedBy(2);
    private static final Duration STEP = Duration.ofMinutes(10);

    private final Time time = new Time();
    private final String cluster = RandomId.next();
    private final String node = RandomId.next();
    private final NodeIdentity first = signed(ClusterCa.create(time));
    private final CurrentIdentity identity = new CurrentIdentity(first);
    private final List<Instant> requests = new ArrayList<>();
    private final List<CertificateMessage.RenewRequest> sent = new ArrayList<>();
    private boolean hasSession = true;

    /// A clock with timers that advances only when the test says so.
    private static final class Time implements InstantSource, Timer {
        private record Due(Instant at, Runnable work) {}

        private final List<Due> planned = new ArrayList<>();
        private Instant now = Instant.parse("2026-03-01T12:00:00Z");

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public Planned after(Duration delay, Runnable work) {
            planned.add(new Due(now.plus(delay), work));
            return () -> planned.removeIf(each -> each.work().equals(work));
        }

        void pass(Duration duration) {
            Instant end = now.plus(duration);
            while (true) {
                Due next = planned.stream().min(Comparator.comparing(Due::at)).orElse(null);
                if (next == null || next.at().isAfter(end)) {
                    now = end;
                    return;
                }
                planned.remove(next);
                now = next.at().isAfter(now) ? next.at() : now;
                next.work().run();
            }
        }

        /// Corrects a clock that was ahead; what is planned happens as soon as before.
        void setBack(Duration duration) {
            now = now.minus(duration);
            planned.replaceAll(each -> new Due(each.at().minus(duration), each.work()));
        }

        /// Lets time pass for a node that is switched off.
        void passUnnoticed(Duration duration) {
            now = now.plus(duration);
        }
    }

    private NodeIdentity signed(ClusterCa ca) {
        var request = CertificateRequest.create();
        return request.identity(sign(ca, request.pem()), ca.rootPem());
    }

    private String sign(ClusterCa ca, String request) {
        return ca.sign(
                        request,
                        new Member(cluster, CertificateRole.WORKER, node),
                        List.of("127.0.0.1"),
                        ClusterCa.DEFAULT_VALIDITY)
                .pem();
    }

    private CertificateMessage.RenewReply reply(
            ClusterCa ca, CertificateMessage.RenewRequest request) {
        return new CertificateMessage.RenewReply(
                sign(ca, request.request()), ca.rootPem(), Role.WORKER, Secret.of(""));
    }

    private CertificateRenewal renewal() {
        return new CertificateRenewal(
                identity, this::send, identity::replace, time, time, new Random(7));
    }

    private boolean send(Message message) {
        requests.add(time.instant());
        if (hasSession && message instanceof CertificateMessage.RenewRequest request) {
            sent.add(request);
        }
        return hasSession;
    }

    private CertificateRenewal started() {
        CertificateRenewal renewal = renewal();
        renewal.start();
        renewal.connected();
        return renewal;
    }

    @Test
    void spreadsNodesThatJoinedTogetherOverATenthOfTheLife() {
        Map<Integer, Instant> firstAttempts = new HashMap<>();
        for (int seed = 0; seed < 20; seed++) {
            int number = seed;
            new CertificateRenewal(
                            identity,
                            _ -> {
                                firstAttempts.putIfAbsent(number, time.instant());
                                return false;
                            },
                            identity::replace,
                            // no retries: each would make a key
                            (delay, work) ->
                                    firstAttempts.containsKey(number)
                                            ? () -> {}
                                            : time.after(delay, work),
                            time,
                            new Random(seed))
                    .start();
        }
        time.pass(HALF_LIFE.minusHours(1));
        assertThat(firstAttempts).isEmpty();

        time.pass(ClusterCa.DEFAULT_VALIDITY.dividedBy(10).plusHours(1));

        assertThat(firstAttempts).hasSize(20);
        assertThat(Set.copyOf(firstAttempts.values())).hasSizeGreaterThan(15);
    }

    @Test
    void usesTheNewCertificateAndWaitsForHalfOfItsLife() {
        CertificateRenewal renewal = started();
        renewal.renewNow();
        var ca = ClusterCa.create(time);

        renewal.received(reply(ca, sent.getFirst()));

        assertThat(identity.get().rootPem()).isEqualTo(ca.rootPem());
        time.pass(HALF_LIFE.minusHours(1));
        assertThat(sent).hasSize(1);
    }

    @Test
    void renewsInTheFirstSessionWhatExpiredWhileTheNodeWasOff() {
        time.passUnnoticed(ClusterCa.DEFAULT_VALIDITY.plusDays(1));
        CertificateRenewal renewal = renewal();
        renewal.start();
        assertThat(sent).isEmpty();

        renewal.connected();

        assertThat(sent).hasSize(1);
    }

    @Test
    void repeatsAnUnansweredRequestWithGrowingPauses() {
        CertificateRenewal renewal = started();
        renewal.renewNow();

        time.pass(Duration.ofHours(12));

        for (int i = 1; i < requests.size(); i++) {
            Duration least =
                    min(
                            CertificateRenewal.FIRST_RETRY.multipliedBy(1L << Math.min(i - 1, 20)),
                            CertificateRenewal.MAX_RETRY);
            assertThat(Duration.between(requests.get(i - 1), requests.get(i)))
                    .isBetween(
                            least.plus(CertificateRenewal.ANSWER),
                            least.multipliedBy(2).plus(CertificateRenewal.ANSWER));
        }
        assertThat(requests).hasSizeGreaterThan(12);
    }

    private static Duration min(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    @Test
    void repeatsARefusedRequest() {
        CertificateRenewal renewal = started();
        assertThat(renewal.refused("not asked for a certificate")).isFalse();
        renewal.renewNow();

        assertThat(renewal.refused("the key is too short")).isTrue();

        assertThat(sent).hasSize(1);
        time.pass(CertificateRenewal.FIRST_RETRY.multipliedBy(2));
        assertThat(sent).hasSize(2);
    }

    @Test
    void aNewSessionEndsThePauseOfANodeThatHadNone() {
        CertificateRenewal renewal = started();
        hasSession = false;
        time.pass(HALF_LIFE.plus(ClusterCa.DEFAULT_VALIDITY.dividedBy(10)));
        assertThat(requests).isNotEmpty();
        hasSession = true;

        renewal.connected();

        assertThat(sent).hasSize(1);
    }

    /// Lets hours pass in which every request is answered with a certificate for an hour.
    ///
    /// @param leader the leader's clock
    private void passWithShortLives(CertificateRenewal renewal, InstantSource leader, int hours) {
        var ca = ClusterCa.create(leader);
        Instant end = time.instant().plus(Duration.ofHours(hours));
        while (time.instant().isBefore(end)) {
            time.pass(CertificateRenewal.ANSWER.dividedBy(2));
            for (CertificateMessage.RenewRequest request : List.copyOf(sent)) {
                var member = new Member(cluster, CertificateRole.WORKER, node);
                String issued =
                        ca.sign(request.request(), member, List.of(), Duration.ofHours(1)).pem();
                renewal.received(
                        new CertificateMessage.RenewReply(
                                issued, ca.rootPem(), Role.WORKER, Secret.of("")));
            }
            sent.clear();
            assertThat(identity.get().notAfter()).isAfter(leader.instant());
        }
    }

    @Test
    void renewsShortLivesInTimeWhateverItsClockShows() {
        for (int minutesAhead : List.of(0, 50, -50)) {
            time.planned.clear(); // of the renewal before
            identity.replace(first);
            CertificateRenewal renewal = started();
            renewal.renewNow();
            requests.clear();

            passWithShortLives(
                    renewal, () -> time.instant().minus(Duration.ofMinutes(minutesAhead)), 6);

            assertThat(requests).as("%s minutes ahead", minutesAhead).hasSizeBetween(9, 13);
        }
    }

    @Test
    void repeatsARequestAfterItsClockWasSetBack() {
        CertificateRenewal renewal = started();
        renewal.renewNow();
        time.pass(CertificateRenewal.ANSWER.dividedBy(2));

        time.setBack(Duration.ofDays(3));

        time.pass(STEP);
        assertThat(sent).hasSizeGreaterThan(1);
    }

    @Test
    void bothAnswersToARepeatedRequestFit() {
        CertificateRenewal renewal = started();
        renewal.renewNow();
        renewal.renewNow();
        var former = ClusterCa.create(time);
        var latter = ClusterCa.create(time);

        renewal.received(reply(former, sent.get(0)));
        assertThat(identity.get().rootPem()).isEqualTo(former.rootPem());
        renewal.received(reply(latter, sent.get(1)));
        assertThat(identity.get().rootPem()).isEqualTo(latter.rootPem());
    }

    @Test
    void renewsWhatStillLeadsToAReplacedRootAfterAnHour() {
        var former = ClusterCa.create(time);
        var next = ClusterCa.create(time);
        ClusterCa replacing = next.replacing(former.rootPem(), former.crossSign(next));
        CertificateRenewal renewal = started();
        renewal.renewNow();
        renewal.received(
                new CertificateMessage.RenewReply(
                        sign(replacing, sent.getFirst().request()),
                        replacing.trustedPem(),
                        Role.WORKER,
                        Secret.of("")));
        time.pass(Duration.ofDays(1));
        assertThat(sent).as("the rotation continues").hasSize(1);

        identity.replace(identity.get().trusting(next.rootPem()));

        time.pass(CertificateRenewal.CROSS_SIGNED.minusMinutes(1));
        assertThat(sent).hasSize(1);
        time.pass(CertificateRenewal.CROSS_SIGNED.plus(STEP));
        assertThat(sent).hasSizeGreaterThan(1);
        renewal.received(reply(next, sent.getLast()));
        sent.clear();
        time.pass(Duration.ofDays(1));
        assertThat(sent).as("nothing leads there any more").isEmpty();
    }

    @Test
    void keepsTheCertificateIfTheAnswerIsForAnotherKey() {
        CertificateRenewal renewal = started();
        renewal.renewNow();
        var other = new CertificateMessage.RenewRequest(CertificateRequest.create().pem());

        renewal.received(reply(ClusterCa.create(time), other));

        assertThat(identity.get()).isSameAs(first);
        time.pass(STEP);
        assertThat(sent).hasSizeGreaterThan(1);
    }
}

package belt.daemon.trust;

import belt.api.CertificateMessage;
import belt.api.SessionMessage;
import belt.core.BeltException;
import belt.daemon.config.HostPort;
import belt.daemon.stream.Exchange;
import belt.pki.NodeIdentity;
import belt.pki.Validity;
import belt.pki.tls.CurrentIdentity;
import belt.pki.tls.MemberCheck;
import belt.transport.DialOptions;
import belt.transport.StreamClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Compares this manager's clock with those of the others. A leader with a wrong clock would issue certificates that nobody accepts.
public record ClockSurvey(
        StreamClient client, CurrentIdentity identity, InstantSource clock, String site) {
    /// Certificates are backdated by this much.
    private static final Duration TOLERANCE = Duration.ofHours(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// The time that the other managers show, if they outvote this one. Managers that do not answer have no vote.
    public Optional<Instant> findBetterTime(List<SessionMessage.ManagerAddress> managers)
            throws InterruptedException {
        NodeIdentity own = identity.get();
        var offsets = new ArrayList<Duration>();
        for (var manager : managers) {
            if (!manager.nodeId().value().equals(own.nodeId())) {
                findOffset(manager).ifPresent(offsets::add);
            }
        }
        Instant now = clock.instant();
        return findBetterTime(now, offsets.stream().map(now::plus).toList(), own.period());
    }

    /// In a tie, the time at which this manager's certificate is valid wins.
    static Optional<Instant> findBetterTime(
            Instant own, List<Instant> others, Validity certificate) {
        long support = 1 + votes(own, others);
        return others.stream()
                .filter(time -> !agree(own, time))
                .filter(time ->
                        votes(time, others) > support
                                || (votes(time, others) == support
                                        && certificate.contains(time)
                                        && !certificate.contains(own)))
                .findFirst();
    }

    private static long votes(Instant time, List<Instant> readings) {
        return readings.stream().filter(each -> agree(time, each)).count();
    }

    public static boolean agree(Instant one, Instant other) {
        return Duration.between(one, other).abs().compareTo(TOLERANCE) <= 0;
    }

    private Optional<Duration> findOffset(SessionMessage.ManagerAddress manager)
            throws InterruptedException {
        var options =
                new DialOptions(
                        HostPort.of(manager.clusterFrom(site)),
                        null,
                        MemberCheck.managersOnly(identity, clock)::verifyIgnoringDates,
                        TIMEOUT);
        try (var exchange = Exchange.open(client, options)) {
            return exchange.ask(new CertificateMessage.ClockReading(clock.instant()), TIMEOUT)
                            instanceof CertificateMessage.ClockReading(var time)
                    ? Optional.of(Duration.between(clock.instant(), time))
                    : Optional.empty();
        } catch (BeltException _) {
            return Optional.empty();
        }
    }
}

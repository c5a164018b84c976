package belt.control.https;

import belt.control.https.acme.OrderFailed;
import belt.model.ClusterRestore;
import belt.model.dns.DnsSettings;
import belt.model.dns.DnsStatus;
import belt.model.route.Route;
import belt.model.state.AcmeFailure;
import belt.model.state.AcmeOrder;
import belt.store.View;
import java.time.Instant;
import java.util.Optional;

/// Tells from the store whether the DNS records of an order exist, so that orders never wait for the DNS service itself.
record DnsReadiness(Optional<DnsSettings> settings, DnsStatus status, boolean trial) {
    static DnsReadiness of(View view) {
        return new DnsReadiness(
                view.find(DnsSettings.KIND, DnsSettings.NAME),
                view.find(DnsStatus.KIND, DnsStatus.NAME).orElse(DnsStatus.EMPTY),
                view.restore().filter(ClusterRestore::trial).isPresent());
    }

    /// Whether the order can take its next step.
    ///
    /// @throws OrderFailed if the record of a DNS-01 challenge cannot be written
    boolean allows(Route route, AcmeOrder order, Instant now) throws OrderFailed {
        if (!route.isWildcard()) {
            // Resolvers would cache the absence of a name that is looked up too early.
            return trial
                    || settings.flatMap(each -> each.findZone(route.host())).isEmpty()
                    || status.findHost(route.host())
                            .filter(DnsStatus.Host::wasAttempted)
                            .isPresent();
        }
        if (order.challenged()) {
            return true;
        }
        Optional<DnsStatus.Challenge> challenge = status.findChallenge(order.dnsProof());
        String problem =
                trial
                        ? "a trial restore does not change DNS records"
                        : DnsSettings.findObstacle(settings, route)
                                .or(() -> challenge.map(DnsStatus.Challenge::problem))
                                .orElse("");
        if (!problem.isEmpty()) {
            throw new OrderFailed(AcmeFailure.NAME, problem, Instant.EPOCH);
        }
        return order.dnsProof().isEmpty()
                || challenge
                        .map(DnsStatus.Challenge::visibleAt)
                        .filter(time -> !now.isBefore(time))
                        .isPresent();
    }
}

package belt.operations.diagnosis.doctor;

import belt.client.ServiceSummary;
import belt.client.WayReport;
import belt.core.BeltException;
import belt.model.route.ProxyLabels;
import belt.model.route.Route;
import belt.net.probe.Purpose;
import belt.operations.access.api.Apis;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The proxy always publishes port 443, but listens there only for HTTPS routes. Without such a route, a refusal is no fault. Thread-safe.
final class UnusedHttpsPort {
    private final Apis apis;
    private @Nullable Boolean unused;

    UnusedHttpsPort(Apis apis) {
        this.apis = apis;
    }

    /// The report without the attempts at that port, if it is unused.
    WayReport removeFrom(WayReport report) {
        var others =
                report.attempts().stream()
                        .filter(each ->
                                !(each.purpose().equals(Purpose.PUBLISHED.word())
                                        && each.to().endsWith(":443/tcp")))
                        .toList();
        return others.size() < report.attempts().size() && isUnused()
                ? new WayReport(
                        others,
                        report.unmasqueraded(),
                        report.claims(),
                        report.macs(),
                        report.portsSkipped())
                : report;
    }

    private synchronized boolean isUnused() {
        if (unused == null) {
            List<ServiceSummary> services = services();
            unused =
                    services.stream().anyMatch(each -> ProxyLabels.isProxy(each.labels()))
                            && services.stream()
                                    .flatMap(each -> each.spec().routes().stream())
                                    .noneMatch(Route::https);
        }
        return unused;
    }

    /// Empty without a leader, so that the port is judged like any other.
    private List<ServiceSummary> services() {
        try {
            return apis.findLikelyManager()
                    .filter(manager -> !manager.standing().leaderless())
                    .map(manager -> manager.client().services().list())
                    .orElse(List.of());
        } catch (BeltException _) {
            return List.of();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }
}

package belt.http.swarm.service;

import belt.http.server.Exchange;
import belt.http.swarm.node.ClusterControl;
import belt.model.preview.Background;
import belt.model.preview.Finding;
import belt.model.preview.Proposal;
import belt.spec.ApiError;
import java.util.List;

/// Holds the findings for a change of a service against what its sender has accepted.
final class Consent {
    private Consent() {}

    /// @return the warnings for the response
    /// @throws ApiError if a risk needs a consent that the request lacks
    static List<String> require(Exchange exchange, ClusterControl control, Proposal.Step write)
            throws InterruptedException {
        boolean reverts =
                write instanceof Proposal.Step.PutService put
                        && put.write() == Proposal.Write.ROLLBACK;
        List<Finding> findings =
                control.risks(Proposal.of(List.of(write), reverts, Background.NONE)).stream()
                        .filter(each -> each.kind() != Finding.Kind.METADATA)
                        .toList();
        String accepted = exchange.header(Finding.HEADER);
        if (accepted != null) {
            List<String> risks = List.of(accepted.split(","));
            for (Finding each : findings) {
                if (each.isRisk() && !risks.contains(each.kind().risk())) {
                    throw new ApiError(
                            409,
                            "the risk %s %s: %s"
                                    .formatted(each.kind().risk(), Finding.AROSE, each.text()));
                }
            }
            return List.of();
        }
        for (Finding each : findings) {
            if (each.kind() == Finding.Kind.ENTRANCE) {
                throw ApiError.badRequest(
                        each.text()
                                + "; to allow it, make the change with belt and --accept-risk expose");
            }
        }
        return findings.stream().map(Finding::text).toList();
    }
}

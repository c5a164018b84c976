package belt.operations.diagnosis.doctor;

import java.util.Collection;

/// A test request that failed in both rounds.
///
/// @param finding its proven cause; otherwise {@link Cause#REQUESTS_FAIL} with the nodes on either side of the last place it was seen
record RequestFailure(CapturedRequest request, Finding finding) {
    boolean isProven() {
        return finding.cause() != Cause.REQUESTS_FAIL;
    }

    /// Whether a packet took a wrong turn. A firewall that then drops it is not at fault.
    boolean isDiverted() {
        return isProven() && finding.cause() != Cause.RULE_DROPS;
    }

    boolean isLostBetweenNodes() {
        return !isProven()
                && request.lastSeen().filter(CapturedRequest.Point::leavesNode).isPresent();
    }

    boolean involves(Collection<String> nodes) {
        return nodes.stream()
                .anyMatch(node ->
                        request.reached(node)
                                || finding.nodes().contains(node)
                                || request.path().from().equals(node)
                                || request.path().to().equals(node));
    }
}

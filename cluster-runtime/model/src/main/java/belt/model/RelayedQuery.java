package belt.model;

import java.time.Duration;
import java.util.regex.Pattern;

/// A `GET` request for a node's API that the leader sends over the node's session.
///
/// @param target the path and query string
public record RelayedQuery(NodeId node, String target) {
    /// The maximum number of queries in one request to the leader.
    public static final int MAX_BATCH = 1_000;

    /// The status that the leader reports for a node that is disconnected or too slow.
    public static final int NO_RESPONSE = 504;

    private static final Pattern ALLOWED =
            Pattern.compile(
                    "/version|/metrics|/belt/v1/volume-copies|/belt/v1/node|/belt/v1/diagnosis(/probe|/ways|/drops|/work)?(\\?[!-~]*)?|/(images|containers)/\\w[\\w.:-]*/json");

    /// @param elapsed from the start of the batch to the response, on the leader's clock
    public record Reply(int status, String body, Duration elapsed) {}

    /// Only short requests that leave no change are relayed. Both the leader and the node check this.
    public static boolean isAllowed(String target) {
        return ALLOWED.matcher(target).matches()
                || target.equals("/belt/v1/access")
                || target.matches(SnapshotCost.target("\\w[\\w.-]*"))
                || target.matches("/belt/v1/kernel(\\?preview=[\\w=-]*)?");
    }
}

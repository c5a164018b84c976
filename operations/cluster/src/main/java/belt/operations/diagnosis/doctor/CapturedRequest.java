package belt.operations.diagnosis.doctor;

import belt.core.probe.Sighting;
import belt.core.probe.Sighting.Layer;
import belt.core.probe.TestRequest;
import belt.core.probe.TestRequest.Kind;
import belt.core.probe.TestRequest.Result;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A test request with the places where its packets were captured. Pure functions.
record CapturedRequest(RequestPath path, int id, Result result, List<Point> points) {
    record Point(String node, Sighting seen) {
        /// Whether the packet is handed to the network between the nodes here.
        boolean leavesNode() {
            return seen.layer() == Layer.NODE
                    && seen.outgoing()
                    && !seen.device().matches("lo|belt0|(bt|docker|veth|br-).*");
        }

        /// Whether the next step is to wrap the packet in VXLAN and route it on the node.
        boolean entersTunnel() {
            return seen.outgoing()
                    && (seen.layer() == Layer.TUNNEL
                            || (seen.layer() == Layer.NETWORK && seen.device().equals("vx0")));
        }

        String text() {
            String place =
                    switch (seen.layer()) {
                        case NODE -> "";
                        case NETWORK -> " in network " + seen.place();
                        case TASK -> " in task " + seen.place();
                        case TUNNEL -> " in the test network";
                    };
            return "on "
                    + node
                    + (seen.outgoing() ? ", leaving " : ", arriving at ")
                    + seen.device()
                    + place
                    + " ("
                    + seen.header().text()
                    + ")";
        }
    }

    /// The sections of a path, from the client to the server.
    private enum Stage {
        CLIENT,
        CLIENT_NETWORK,
        CLIENT_NODE,
        ADDRESSED_NODE,
        ENTRY_NETWORK,
        ENTRY_TUNNEL,
        SERVER_TUNNEL,
        SERVER_NETWORK,
        SERVER
    }

    private Stage stage(Point point) {
        Sighting seen = point.seen();
        boolean entry = point.node().equals(path.entry());
        if (seen.layer() == Layer.TASK || seen.layer() == Layer.TUNNEL) {
            return seen.outgoing() == seen.reply() ? Stage.SERVER : Stage.CLIENT;
        }
        if (seen.header().udp()) {
            return entry ? Stage.ENTRY_TUNNEL : Stage.SERVER_TUNNEL;
        }
        if (seen.layer() == Layer.NODE && path.targetsNode()) {
            return point.node().equals(path.from()) ? Stage.CLIENT_NODE : Stage.ADDRESSED_NODE;
        }
        if (path.kind() == Kind.OUTSIDE) {
            return Stage.CLIENT_NETWORK;
        }
        return entry ? Stage.ENTRY_NETWORK : Stage.SERVER_NETWORK;
    }

    /// The points of one direction, in the order in which packets pass them.
    List<Point> direction(boolean reply) {
        Comparator<Point> order = Comparator.comparing(this::stage);
        return points.stream()
                .filter(each -> each.seen().reply() == reply)
                .sorted(reply ? order.reversed() : order)
                .toList();
    }

    private int progress(boolean reply) {
        return direction(reply).stream().mapToInt(each -> each.seen().progress()).max().orElse(0);
    }

    /// The last point that saw everything that was sent in one direction.
    private Optional<Point> furthest(boolean reply) {
        int sent = progress(reply);
        return direction(reply).reversed().stream()
                .filter(each -> sent > 0 && each.seen().progress() == sent)
                .findFirst();
    }

    boolean isReceiver(Point point) {
        Stage stage = stage(point);
        if (!point.seen().reply()) {
            return stage == Stage.SERVER
                    || (stage == Stage.ADDRESSED_NODE
                            && path.kind() != Kind.PUBLISHED
                            && !point.seen().outgoing());
        }
        return stage == Stage.CLIENT
                || (stage == Stage.CLIENT_NODE
                        && path.source().isEmpty()
                        && !point.seen().outgoing());
    }

    private Optional<Point> loss() {
        return Stream.of(false, true)
                .flatMap(reply -> furthest(reply).stream())
                .filter(each -> !isReceiver(each))
                .findFirst();
    }

    /// Where the packet was last seen that the connection is waiting for; empty if no packet was sent.
    Optional<Point> lastSeen() {
        boolean clientWaits =
                progress(true) > 0
                        && (progress(false) == 1
                                || (progress(true) > 1
                                        && progress(false) < TestRequest.PAYLOAD_BYTES));
        return loss().or(() -> furthest(clientWaits));
    }

    /// A timeout with no lost or repeated packet is the fault of a slow process.
    boolean isMerelySlow() {
        return result == Result.STALLED
                && loss().map(this::operatorAwaitsTask).orElse(true)
                && !points.isEmpty()
                && points.stream().allMatch(each -> each.seen().repeats() == 0);
    }

    /// Nothing is captured on the operator's machine, so replies are always last seen leaving a node.
    /// A lost reply would be repeated, but a payload that is lost on its way to the node leaves no trace.
    private boolean operatorAwaitsTask(Point last) {
        return path.from().equals(RequestPath.OPERATOR)
                && backend().isPresent()
                && last.seen().reply()
                && stage(last) == Stage.ADDRESSED_NODE
                && last.leavesNode()
                && (progress(true) <= TestRequest.PAYLOAD_BYTES
                        || progress(false) > 2 * TestRequest.PAYLOAD_BYTES);
    }

    /// Where the reset that the client received first appeared.
    Optional<Point> resetOrigin() {
        return direction(true).stream()
                .filter(each ->
                        each.seen().reset() && (result == Result.RESET || result == Result.REFUSED))
                .findFirst();
    }

    /// The task to which a load-balanced address sent the request.
    Optional<String> backend() {
        return direction(false).reversed().stream()
                .filter(each -> path.isBalanced() && each.seen().layer() == Layer.NETWORK)
                .map(each -> each.seen().header().destination())
                .findFirst()
                .filter(each -> !each.equals(path.address()));
    }

    boolean reached(String node) {
        return points.stream().anyMatch(each -> each.node().equals(node));
    }

    /// Whether it was, or may have been, delivered to something that cannot answer test requests.
    boolean missedListeners(Set<String> listeners) {
        return backend().filter(each -> !listeners.contains(each)).isPresent()
                || (path.from().equals(RequestPath.OPERATOR) && points.isEmpty())
                || (path.kind() == Kind.PUBLISHED
                        && direction(false).stream()
                                .anyMatch(each ->
                                        stage(each) == Stage.SERVER
                                                && each.seen().progress() > 0
                                                && !each.seen().marked()));
    }

    String summary() {
        if (path.kind() == Kind.PUBLISHED
                && result.connected()
                && reached(path.to())
                && backend().isEmpty()) {
            return path.text()
                    + ": connected, but the kernel did not forward the connection to a task";
        }
        return path.text()
                + ": "
                + switch (result) {
                    case COMPLETED -> "completed";
                    case NOT_SENT -> "not sent";
                    case NO_CONNECTION -> "no connection";
                    case REFUSED -> "connection refused";
                    case STALLED -> "connected, but the transfer stalled";
                    case RESET -> "connected, then reset";
                    case WRONG_DATA -> "connected, but the data was wrong or incomplete";
                };
    }
}

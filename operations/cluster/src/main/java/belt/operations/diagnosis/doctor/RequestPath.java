package belt.operations.diagnosis.doctor;

import belt.core.probe.TestRequest.Kind;

/// Where a test request starts and where it is sent.
///
/// @param from the client's node, or {@link #OPERATOR}
/// @param source as in {@link TestRequest}
/// @param to the node that has the address; empty for a virtual address
/// @param network the name of the client's network, if it is a task
record RequestPath(
        Kind kind,
        String from,
        String source,
        String to,
        String address,
        int port,
        String network) {
    static final String OPERATOR = "this machine";

    /// Load-balanced addresses get several requests, to reach different tasks.
    int attempts() {
        return isBalanced() ? 4 : 1;
    }

    boolean isBalanced() {
        return kind == Kind.VIRTUAL || kind == Kind.PUBLISHED;
    }

    /// Whether the address is a node's own, so that the request starts outside VXLAN.
    boolean targetsNode() {
        return kind == Kind.NODE || kind == Kind.OUTSIDE || kind == Kind.PUBLISHED;
    }

    /// The node on which the request enters an overlay network.
    String entry() {
        return kind == Kind.PUBLISHED ? to : from;
    }

    String text() {
        String task = "a task on " + network + " of " + from + " → ";
        return switch (kind) {
            case TUNNEL -> from + " → " + to + " through VXLAN";
            case NODE, PUBLISHED -> from + " → " + to + ":" + port + "/tcp";
            case TASK -> task + "task " + address + " on " + to;
            case VIRTUAL -> task + "virtual address " + address;
            case OUTSIDE -> task + to + ":" + port + "/tcp";
        };
    }
}

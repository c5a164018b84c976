package belt.core.probe;

/// One TCP connection that carries a payload in both directions.
///
/// @param id its source port, which identifies its packets on every node
/// @param source the address of the listener in whose namespace it starts; empty for the node's own namespace
public record TestRequest(int id, String source, String address, int port) {
    public static final int FIRST_ID = 64_000;
    public static final int LAST_ID = 65_535;

    /// The port of the temporary listeners in tasks.
    public static final int TASK_PORT = 63_999;

    /// The port of the temporary listener on a node, which firewalls between nodes admit.
    public static final int NODE_PORT = 7946;

    /// A DSCP value for local use (RFC 2474). Together with the source port, it separates test requests from real clients.
    public static final int DSCP = 3;

    /// The size of the payload in each direction: several full segments, even with jumbo frames.
    public static final int PAYLOAD_BYTES = 32 * 1024;

    /// The path that a request tests.
    public enum Kind {
        /// From node to node through a temporary VXLAN network.
        TUNNEL,
        NODE,
        TASK,
        VIRTUAL,
        PUBLISHED,
        /// From a task to another node's own address.
        OUTSIDE
    }

    public enum Result {
        COMPLETED,
        /// The socket could not be opened, for example because the task has ended.
        NOT_SENT,
        NO_CONNECTION,
        REFUSED,
        STALLED,
        RESET,
        WRONG_DATA;

        public boolean failed() {
            return this != COMPLETED && this != NOT_SENT;
        }

        public boolean connected() {
            return this != NOT_SENT && this != NO_CONNECTION && this != REFUSED;
        }
    }
}

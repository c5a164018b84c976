package belt.core.probe;

/// What a packet capture saw of one direction of a test request at one interface.
///
/// @param id the request's
/// @param reply whether the packets travel from the server to the client
/// @param place the name of the network, or the address of the endpoint; empty for the node
/// @param header of the first packet
/// @param marked whether the first packet had {@link TestRequest#DSCP}
/// @param progress 0 without a SYN, 1 for the SYN, and afterwards 2 plus the bytes of payload up to the first gap, plus the bytes acknowledged
/// @param repeats the number of retransmissions
/// @param reset whether a TCP reset passed
public record Sighting(
        int id,
        boolean reply,
        Layer layer,
        String place,
        String device,
        boolean outgoing,
        Header header,
        boolean marked,
        int progress,
        int repeats,
        boolean reset) {
    /// The kind of network namespace.
    public enum Layer {
        NODE,
        NETWORK,
        TASK,
        TUNNEL
    }
}

package belt.operations.diagnosis.doctor;

/// One direction between two nodes.
///
/// @param from the sender
/// @param to the receiver
/// @param datagram whether plain datagrams arrive, or this is unknown
/// @param frame the size of the largest packet that arrives through a VXLAN tunnel; 0 for none
/// @param echo whether the receiver answers the sender's pings through the tunnel
/// @param stream whether the receiver accepts the sender's TCP connections
/// @param encrypted false if the two are on an encrypted network, and WireGuard does not connect them
/// @param wanted the size of the networks' largest packets
/// @param loss of small packets in the tunnel
public record Path(
        ExaminedNode from,
        ExaminedNode to,
        boolean datagram,
        int frame,
        boolean echo,
        boolean stream,
        boolean encrypted,
        int wanted,
        Loss loss) {
    /// Whether containers' packets arrive.
    public enum State {
        OPEN,
        /// Only a share of them.
        LOSSY,
        /// Only small ones.
        SMALL_ONLY,
        /// Not those of encrypted networks.
        UNENCRYPTED_ONLY,
        CLOSED
    }

    public State state() {
        if (frame > 0 && loss.isCertain()) {
            return State.LOSSY;
        }
        if (frame < wanted || frame == 0) {
            return frame == 0 ? State.CLOSED : State.SMALL_ONLY;
        }
        return encrypted ? State.OPEN : State.UNENCRYPTED_ONLY;
    }

    boolean arrives() {
        return datagram || frame > 0;
    }

    /// Whether WireGuard carries the frames of all networks.
    boolean isTunneled() {
        return !from.facts().site().equals(to.facts().site())
                || from.facts().tunnels().contains(to.facts().dataPath());
    }

    boolean touches(ExaminedNode node) {
        return from.equals(node) || to.equals(node);
    }
}

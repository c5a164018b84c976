package belt.overlay.desired;

/// belt's bits in the marks of packets and connections in the node's own namespace, as text for nftables. All other
/// bits keep their values: Tailscale and Calico use the upper half, kube-proxy `0xc000`, and wg-quick's `0xca6c` has
/// none of these.
public final class Marks {
    /// A packet with this bit is routed by belt's table.
    public static final String PACKET = "0x1000";

    static final String MARK_PACKET = "meta mark set meta mark | " + PACKET;

    /// The bits of a connection that say where it leads.
    public static final String WAY = "0x3000";

    /// Redirected to a task on the ingress network.
    static final String TO_INGRESS = "0x1000";

    /// The same, and the task must not see the client's address.
    static final String TO_INGRESS_HIDDEN = "0x1010";

    /// Redirected to a port of a node.
    public static final String TO_NODE = "0x2000";

    /// Opened by a task with its ingress address as source, under a beltd that routed the whole range.
    static final String FROM_INGRESS = "0x3000";

    /// Matches open connections to tasks that carry belt's signature in the whole mark, instead of these bits.
    static final String WHOLE_MARK = "ct mark & 0xfffffffe == 0x62656c00";

    private Marks() {}

    static String set(String value) {
        return "ct mark set ct mark & 0xffffcfef | " + value;
    }

    static String leads(String way) {
        return "ct mark & " + WAY + " == " + way;
    }
}

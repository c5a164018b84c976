package belt.core.spot;

/// The labels of nodes that their cloud may take back.
public final class SpotLabels {
    /// Of a machine that was bought as a spot instance at EC2, and of its engine: the address of its metadata service. There
    /// is no default on the node: without the label it asks nobody.
    public static final String NOTICES = "belt.spot-notices";

    /// Of a node that the leader has drained by itself: why. It goes when the node gets another availability.
    public static final String DRAIN_REASON = "belt.drain-reason";

    private SpotLabels() {}
}

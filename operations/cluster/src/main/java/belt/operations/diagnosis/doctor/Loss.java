package belt.operations.diagnosis.doctor;

import belt.client.WayReport.Attempt;

/// How many of some packets were lost.
public record Loss(long lost, long sent) {
    /// Of a confidence of 95%.
    private static final double Z = 1.96;

    /// Healthy networks lose a packet now and then.
    private static final double TOLERATED = 0.01;

    static Loss of(Attempt attempt) {
        return new Loss(attempt.sent() - attempt.answered(), attempt.sent());
    }

    /// Whether the way loses more than is tolerated, beyond what chance explains. One packet proves that only if it was the only
    /// one.
    public boolean isCertain() {
        return isTotal() || (lost > 2 && bound(-1) > TOLERATED);
    }

    boolean isTotal() {
        return sent > 0 && lost == sent;
    }

    /// An end of Wilson's interval for the way's true share.
    private double bound(int sign) {
        double share = (double) lost / sent;
        double spread = Z * Math.sqrt(share * (1 - share) / sent + Z * Z / (4.0 * sent * sent));
        return (share + Z * Z / (2 * sent) + sign * spread) / (1 + Z * Z / sent);
    }

    Loss plus(Loss other) {
        return new Loss(lost + other.lost, sent + other.sent);
    }

    /// `72 of 240 packets are lost (25–36%)`.
    String text(String packets) {
        return isTotal()
                ? "all " + sent + " " + packets + " are lost"
                : lost
                        + " of "
                        + sent
                        + " "
                        + packets
                        + " are lost ("
                        + Math.round(100 * bound(-1))
                        + "–"
                        + Math.round(100 * bound(1))
                        + "%)";
    }
}

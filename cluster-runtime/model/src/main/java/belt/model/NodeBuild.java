package belt.model;

import java.util.List;

/// What a node reports about its beltd, and about its last upgrade.
///
/// @param digest of the bundle that it runs; empty if belt did not install it
/// @param setup identifies the files outside the bundle that it needs
/// @param upgrade the name of the last upgrade that it has worked on; empty if it is idle
/// @param error why it has failed, in one line, which may be followed by the end of the daemon's log
/// @param kept the digests of the bundles that it serves as a manager
public record NodeBuild(
        String digest, String setup, String upgrade, Phase phase, String error, List<String> kept) {

    public static final NodeBuild NONE = of("", "");

    private static final int MAX_NAME = 64;
    private static final int MAX_ERROR = 1500;
    private static final int MAX_KEPT = 16;

    /// Stored by position.
    public enum Phase {
        IDLE,
        /// The new bundle is verified and unpacked.
        STAGED,
        /// The new bundle runs, and the node can still return to the previous one.
        TRIAL,
        DONE,
        FAILED
    }

    /// Workers write these values, and the managers store them, so their size is bounded.
    public NodeBuild {
        digest = clip(digest, MAX_NAME);
        setup = clip(setup, MAX_NAME);
        upgrade = clip(upgrade, MAX_NAME);
        error = clip(error, MAX_ERROR);
        kept = kept.stream().limit(MAX_KEPT).map(each -> clip(each, MAX_NAME)).toList();
    }

    private static String clip(String text, int length) {
        return text.length() > length ? text.substring(0, length) : text;
    }

    public static NodeBuild of(String digest, String setup) {
        return new NodeBuild(digest, setup, "", Phase.IDLE, "", List.of());
    }

    public NodeBuild at(String ofUpgrade, Phase reached) {
        return new NodeBuild(digest, setup, ofUpgrade, reached, "", kept);
    }

    public NodeBuild failed(String inUpgrade, String why) {
        return new NodeBuild(digest, setup, inUpgrade, Phase.FAILED, why, kept);
    }

    public NodeBuild keeping(List<String> digests) {
        return new NodeBuild(digest, setup, upgrade, phase, error, digests);
    }

    public Phase phaseIn(String name) {
        return upgrade.equals(name) ? phase : Phase.IDLE;
    }

    /// Empty during a trial.
    public String settledDigest() {
        return phase == Phase.TRIAL ? "" : digest;
    }
}

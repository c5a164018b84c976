package belt.model.kernel;

import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.core.kernel.KernelProfile;
import java.util.Base64;
import java.util.Optional;

/// What one node's kernel should have.
///
/// @param revision of the {@link KernelSettings}
/// @param automatic the profile for the cluster's present size, whether or not the policy uses it
/// @param acknowledged whether the admin who stored this revision has seen the node's drift
public record KernelOrder(
        long revision,
        KernelPolicy policy,
        KernelProfile automatic,
        Mode mode,
        boolean acknowledged) {
    /// The relayed query for the {@link KernelStatus} after the latest revision.
    public static final String STATUS = "/belt/v1/kernel";

    private static final String PREVIEW = STATUS + "?preview=";

    /// Stored by position.
    public enum Mode {
        /// Tuned, unless the machine has the mark of an earlier revert.
        AS_MARKED,
        TUNED,
        REVERTED
    }

    /// The larger of the automatic profile and the floor.
    public Optional<KernelProfile> findProfile() {
        long floor = policy.nodes() > 0 ? KernelProfile.of(policy.nodes(), 0).neighbours() : 0;
        long size = Math.max(floor, policy.automatic() ? automatic.neighbours() : 0);
        return size == 0 ? Optional.empty() : Optional.of(new KernelProfile(size));
    }

    private record Preview(KernelPolicy policy, Mode mode) {}

    /// The relayed query for the {@link KernelStatus} that a node has against other settings. It changes nothing.
    public static String previewTarget(KernelPolicy policy, Mode mode) {
        return PREVIEW
                + Base64.getUrlEncoder()
                        .encodeToString(
                                RecordCodec.of(Preview.class).encode(new Preview(policy, mode)));
    }

    /// This order with the settings of a {@link #previewTarget}.
    ///
    /// @throws MalformedException if the target is invalid
    public KernelOrder previewing(String target) {
        if (!target.startsWith(PREVIEW)) {
            throw new MalformedException("the query is not a preview");
        }
        try {
            Preview preview =
                    RecordCodec.of(Preview.class)
                            .decode(
                                    Base64.getUrlDecoder()
                                            .decode(target.substring(PREVIEW.length())));
            return new KernelOrder(revision, preview.policy(), automatic, preview.mode(), false);
        } catch (IllegalArgumentException e) {
            throw new MalformedException("the preview is not valid Base64", e);
        }
    }
}

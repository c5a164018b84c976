package belt.model;

import java.time.Duration;

/// The right to change a cluster's machines and their mirror.
///
/// @param holder a random text of the command that has it
/// @param who the operator, for messages
/// @param command the command, for messages
/// @param left how long it holds unless it is renewed
public record MirrorLease(String holder, String who, String command, Duration left) {
    /// In the store, `left` counts from the resource's last update.
    public static final ResourceType<MirrorLease> KIND =
            new ResourceType<>("mirror-lease", MirrorLease.class, ResourceAccess.INTERNAL);

    /// The name of the only resource of this kind.
    public static final String NAME = ".lease";
}

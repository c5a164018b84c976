package belt.model.state;

import belt.core.Secret;
import belt.core.Sha256;
import belt.model.ResourceAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ResourceType;
import belt.model.group.GroupLabels;

/// The autoscaler's cloud credentials. The secret content has one `NAME=value` line for each environment variable.
public record AutoscalerCredentials() {
    public static final ResourceType<AutoscalerCredentials> KIND =
            new ResourceType<>(
                    "autoscaler-credentials",
                    AutoscalerCredentials.class,
                    ResourceAccess.of(Level.ADMIN, Level.ADMIN).withMountedBy(GroupLabels.SERVICE));

    /// The name changes with the content, so new credentials replace the autoscaler's task.
    public static String nameFor(Secret content) {
        return GroupLabels.SERVICE + "-" + Sha256.ofText(content.reveal()).substring(0, 12);
    }
}

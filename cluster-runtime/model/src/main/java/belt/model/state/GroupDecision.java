package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ResourceType;
import java.time.Instant;

/// The autoscaler's latest decision. Each new value is published as an event.
public record GroupDecision(Instant at, String group, String text) {
    public static final ResourceType<GroupDecision> KIND =
            new ResourceType<>(
                    "group-decision",
                    GroupDecision.class,
                    ResourceAccess.of(Level.READ, Level.ADMIN));

    /// The name of the only resource of this kind.
    public static final String NAME = "current";
}

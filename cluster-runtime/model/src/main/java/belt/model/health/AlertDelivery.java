package belt.model.health;

import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.util.List;

/// The open problems that a webhook has acknowledged, from which a new leader continues. The resource has the webhook's name.
///
/// @param receiver the webhook's settings at that time
public record AlertDelivery(AlertReceiver receiver, List<ClusterProblem> problems) {
    public static final ResourceType<AlertDelivery> KIND =
            new ResourceType<>("alert-delivery", AlertDelivery.class, ResourceAccess.INTERNAL);

    public AlertDelivery {
        problems = List.copyOf(problems);
    }
}

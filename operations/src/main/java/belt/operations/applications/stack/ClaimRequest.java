package belt.operations.applications.stack;

import belt.core.ClaimLabel;
import belt.operations.applications.relocation.ServiceVolumes;
import java.util.List;
import java.util.Set;

/// Services to deploy, and what their file says about claims.
///
/// @param services with their explicit claims
/// @param claiming the names of those that claim their volumes by default
/// @param removed the names of the services that the deployment removes
/// @param optedOut the volumes that must not be claimed
/// @param external the volumes whose driver the file does not state
/// @param advice a sentence on how to claim a volume, or opt out, in this kind of file
public record ClaimRequest(
        List<ServiceVolumes> services,
        Set<String> claiming,
        Set<String> removed,
        Set<String> optedOut,
        Set<String> external,
        String advice) {
    /// The label of services that were first deployed with default claims. It enables them for volumes that are added later.
    public static final String MARK = ClaimLabel.STACK_MARK;

    /// The value of {@link #MARK}.
    public static final String BY_DEFAULT = "default";

    /// The services that the deployment leaves as they are.
    List<ServiceVolumes> others(VolumeState state) {
        return state.services().stream()
                .filter(each -> !includes(each) && !removed.contains(each.service()))
                .toList();
    }

    /// Whether a stored claim ends, given that none of the requested services lists it.
    boolean releases(String volume, VolumeState state) {
        return others(state).stream().noneMatch(each -> each.lists(volume))
                && (optedOut.contains(volume)
                        || state.services().stream()
                                .anyMatch(each -> includes(each) && each.lists(volume)));
    }

    private boolean includes(ServiceVolumes live) {
        return services.stream().anyMatch(each -> each.service().equals(live.service()));
    }
}

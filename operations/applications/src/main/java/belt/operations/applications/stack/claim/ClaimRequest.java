package belt.operations.applications.stack.claim;

import belt.core.ClaimLabel;
import belt.model.ServiceVolumes;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.VolumeState;
import belt.operations.applications.stack.merge.PartialOwnership;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Services to deploy, and what their file says about claims.
///
/// @param services with their explicit claims
/// @param claiming the names of those that claim their volumes by default
/// @param removed the names of the services that the deployment removes
/// @param optedOut the volumes that must not be claimed
/// @param external the volumes whose driver the file does not state
record ClaimRequest(
        List<ServiceVolumes> services,
        Set<String> claiming,
        Set<String> removed,
        Set<String> optedOut,
        Set<String> external,
        Origin origin) {
    /// Where the services are defined, which determines how the operator changes their claims.
    public enum Origin {
        COMPOSE(
                "Set x-belt: {claim: true} on the volume to keep its tasks with the data, or claim: false to accept this"),
        CLUSTER_FILE(
                "List it in the service's label belt.claims to keep its tasks with the data, or set that label to \"\" to accept this"),
        COMMAND("");

        private final String advice;

        Origin(String advice) {
            this.advice = advice;
        }

        /// How to claim a volume, or opt out.
        String advice() {
            return advice;
        }
    }

    /// One service, without default claims.
    static ClaimRequest of(ServiceVolumes service) {
        return new ClaimRequest(
                List.of(service), Set.of(), Set.of(), Set.of(), Set.of(), Origin.COMMAND);
    }

    /// A project always claims by default. A stack does if it has no services yet, or if one of them has the mark.
    static ClaimRequest of(StackSpec stack, VolumeState state, Leftovers leftovers) {
        List<ServiceVolumes> live =
                state.services().stream().filter(each -> stack.has(each.spec().labels())).toList();
        Set<String> removed =
                live.stream()
                        .filter(each -> leftovers.removesService(each.spec().labels()))
                        .map(ServiceVolumes::service)
                        .filter(name -> !stack.services().containsKey(name))
                        .collect(Collectors.toSet());
        if (stack.isPartial()) {
            return ofStandalone(stack, state, removed);
        }
        boolean byDefault =
                live.isEmpty()
                        || live.stream().anyMatch(ServiceVolumes::claimsByDefault)
                        || stack.services().values().stream()
                                .map(ServiceVolumes::new)
                                .anyMatch(ServiceVolumes::expectsSharing);
        return new ClaimRequest(
                stack.services().values().stream()
                        .map(spec ->
                                new ServiceVolumes(
                                        byDefault
                                                ? spec.withLabel(
                                                        ClaimLabel.STACK_MARK,
                                                        PartialOwnership.DEFAULT_CLAIMS)
                                                : spec))
                        .toList(),
                byDefault ? stack.services().keySet() : Set.of(),
                removed,
                stack.source().unclaimed(),
                stack.source().externalVolumes(),
                Origin.COMPOSE);
    }

    /// Each service has its own mark, and keeps the claims that were set outside its file.
    private static ClaimRequest ofStandalone(
            StackSpec stack, VolumeState state, Set<String> removed) {
        var specs = new LinkedHashMap<>(stack.services());
        var claiming = new HashSet<>(specs.keySet());
        for (ServiceVolumes live : state.services()) {
            if (PartialOwnership.hasForeignClaims(live.spec())) {
                claiming.remove(live.service());
                specs.computeIfPresent(
                        live.service(),
                        (_, spec) ->
                                spec.claims().declared()
                                        ? spec
                                        : spec.withClaims(
                                                spec.claims()
                                                        .declaring(
                                                                live.spec().claims().volumes())));
            } else if (!live.spec().labels().containsKey(ClaimLabel.STACK_MARK)) {
                claiming.remove(live.service());
            }
        }
        return new ClaimRequest(
                specs.values().stream().map(ServiceVolumes::new).toList(),
                claiming,
                removed,
                stack.source().unclaimed(),
                Set.of(),
                Origin.CLUSTER_FILE);
    }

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

    /// This request for a deployment that also removes these services.
    ClaimRequest alsoRemoving(List<String> names) {
        var all = new HashSet<>(removed);
        all.addAll(names);
        return new ClaimRequest(services, claiming, all, optedOut, external, origin);
    }
}

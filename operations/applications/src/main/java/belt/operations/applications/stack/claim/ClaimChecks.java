package belt.operations.applications.stack.claim;

import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.core.StackLabel;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.SingleWriterRule;
import belt.model.placement.VolumeGroup;
import belt.operations.applications.relocation.PlannedNode;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.VolumeState;
import belt.operations.applications.stack.merge.PartialOwnership;
import belt.operations.workspace.invocation.Risks;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Refuses a deployment whose claims would hide data, stop a service or give a volume a second writer.
record ClaimChecks(VolumeState state) {
    /// Only the operator knows which of several copies is the right one.
    void requireSingleCopy(String name, ClaimRequest.Origin origin) {
        for (String volume : state.copies().keySet()) {
            if (ServiceVolumes.matches(name, volume) && state.holders(volume).size() > 1) {
                throw new BeltException.Refused(
                                StackProblem.CLAIM,
                                "volume %s cannot be claimed: it has copies on %s"
                                        .formatted(
                                                volume,
                                                Risks.named(
                                                        state.holders(volume).stream()
                                                                .map(PlannedNode::name)
                                                                .toList())))
                        .withDetail(
                                "nothing was changed. Pick the node with the copy to use, then run this command again; the other copies are not deleted."
                                        + " If the volume is a cache, "
                                        + (origin == ClaimRequest.Origin.COMPOSE
                                                ? "set x-belt: {claim: false} on it instead"
                                                : "give the service an empty label belt.claims instead"))
                        .withRemedy("belt volume move --no-copy " + volume + " NODE");
            }
        }
    }

    /// A claim promises that the data lasts.
    void requireOnDisk(ServiceVolumes service) {
        for (Mount mount : service.spec().container().mounts()) {
            if (mount.volume() != null
                    && "tmpfs".equals(mount.volume().driverOptions().get("type"))
                    && service.lists(mount.source())) {
                throw new BeltException.Refused(
                                StackProblem.CLAIM,
                                "volume %s cannot be claimed: it is a tmpfs, which loses its data when its containers stop"
                                        .formatted(mount.source()))
                        .withDetail(
                                "nothing was changed. Remove its driver_opts, or its claim and backup");
            }
        }
    }

    /// The data of a group must be on one node. Constraints that exclude a stored claim are found by
    /// {@link belt.operations.applications.relocation.Forecast}.
    void requireCommonNode(VolumeGroup group) {
        // a shared volume also ties the volumes of all slots to its node
        Stream<String> ofSlots =
                group.services().stream()
                        .flatMap(service ->
                                state.claims().keySet().stream()
                                        .filter(volume ->
                                                service.lists(volume) && service.needs(volume)));
        List<String> placed =
                Stream.concat(group.volumes().stream(), ofSlots)
                        .distinct()
                        .filter(each -> !state.holders(each).isEmpty())
                        .toList();
        for (String volume : placed) {
            PlannedNode node = state.holders(volume).getFirst();
            PlannedNode first = state.holders(placed.getFirst()).getFirst();
            boolean stored = state.claims().containsKey(volume);
            String services = String.join(", ", group.serviceNames());
            if (!node.equals(first) && !isDeployed(group)) {
                throw new BeltException.Refused(
                                StackProblem.CLAIM,
                                "%s could not run: volume %s is on %s, and volume %s is on %s"
                                        .formatted(
                                                services,
                                                placed.getFirst(),
                                                first.name(),
                                                volume,
                                                node.name()))
                        .withDetail(
                                "nothing was changed. "
                                        + (stored
                                                ? "Move the volumes to one node first"
                                                : "Claim the volume where it is, then move it to "
                                                        + first.name()))
                        .withRemedy(
                                stored
                                        ? "belt volume move " + volume + " " + first.name()
                                        : claimCommand(volume, node));
            }
            if (!stored && !group.allows(node.candidate())) {
                throw new BeltException.Refused(
                                StackProblem.CLAIM,
                                "volume %s has its data on %s, which the constraints of %s exclude"
                                        .formatted(volume, node.name(), services))
                        .withDetail(
                                "nothing was changed. Claim the volume where it is, then move it to a node that they allow")
                        .withRemedy(claimCommand(volume, node));
            }
        }
    }

    private static String claimCommand(String volume, PlannedNode node) {
        return "belt volume move --no-copy " + volume + " " + node.name();
    }

    /// A problem that exists already must not block other changes.
    private boolean isDeployed(VolumeGroup group) {
        return state.claims().keySet().containsAll(group.volumes())
                && group.services().stream()
                        .allMatch(service ->
                                state.findService(service.service())
                                        .filter(live -> live.used().containsAll(service.used()))
                                        .isPresent());
    }

    /// A service that was renamed in the file must not start next to the service with its old name.
    ///
    /// @param others the services that the deployment leaves as they are
    void requireNoPredecessor(
            ServiceVolumes service, ServiceVolumes.VolumeMount mount, List<ServiceVolumes> others) {
        String stack = service.spec().labels().getOrDefault(StackLabel.NAME, "");
        if (stack.isEmpty() || state.findService(service.service()).isPresent()) {
            return;
        }
        for (ServiceVolumes other : others) {
            if (LiveStack.belongs(other.spec().labels(), stack)
                    && !other.isJob()
                    && other.maxTasks() > 0
                    && other.mounts().contains(mount)) {
                throw new BeltException.Refused(
                                StackProblem.CLAIM,
                                "service %s would write volume %s together with %s, which is no longer in the file"
                                        .formatted(
                                                service.service(), mount.volume(), other.service()))
                        .withDetail(
                                "nothing was changed. If the service was renamed, deploy with --prune (--remove-orphans for a Compose project) or remove the old one; if both may write, set x-belt: {overlap: true} on the volume")
                        .withRemedy("belt service rm " + other.service());
            }
        }
    }

    /// The leader refuses this too, but only when the deployment reaches the service.
    ///
    /// @param claimed the volumes that are claimed after the deployment
    void requireSingleWriter(ServiceVolumes service, ClaimRequest request, Set<String> claimed) {
        ServiceVolumes lastRun = state.findLastRun(service.service()).orElse(null);
        // the services of a cluster file get their mark when they are sent
        boolean marked =
                request.claiming().contains(service.service())
                        || (lastRun != null && lastRun.claimsByDefault());
        var rule =
                new SingleWriterRule(
                        marked
                                ? new ServiceVolumes(
                                        service.spec()
                                                .withLabel(
                                                        ClaimLabel.STACK_MARK,
                                                        PartialOwnership.DEFAULT_CLAIMS))
                                : service,
                        lastRun,
                        () ->
                                Stream.concat(
                                        request.services().stream(),
                                        request.others(state).stream()),
                        volume -> claimed.contains(volume) && state.claims().containsKey(volume));
        Optional<String> volume = rule.findViolation();
        if (volume.isPresent()) {
            throw severalWriters(rule, volume.get(), request.origin());
        }
    }

    private static BeltException severalWriters(
            SingleWriterRule rule, String volume, ClaimRequest.Origin origin) {
        var problem =
                new BeltException.Refused(StackProblem.SEVERAL_WRITERS, rule.describe(volume));
        String advice =
                "nothing was changed. Keep one replica of a database. Only if the files tolerate several writers, as uploads do, ";
        String label = rule.overlapLabel(volume);
        ServiceSpec spec = rule.wanted().spec();
        if (origin == ClaimRequest.Origin.COMMAND && volume.contains(ProjectMount.VOLUME_INFIX)) {
            return problem.withDetail(
                    advice + "set deploy.replicas in the compose file and deploy it");
        }
        return switch (origin) {
            case COMPOSE ->
                    problem.withDetail(
                            advice
                                    + "set x-belt: {overlap: true} on the volume; if it is a cache, set x-belt: {claim: false}");
            case CLUSTER_FILE ->
                    problem.withDetail(
                            advice
                                    + "add "
                                    + label.replaceFirst("=", ": ")
                                    + " to the service's labels");
            case COMMAND ->
                    problem.withDetail(
                            advice
                                    + (rule.lastRun() == null
                                            ? "add --label " + label
                                            : spec.labels().containsKey(StackLabel.NAME)
                                                    ? "set x-belt: {overlap: true} on the volume in the compose file"
                                                    : "update the service with --label-add "
                                                            + label));
        };
    }
}

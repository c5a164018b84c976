package belt.operations.applications.stack.claim;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.model.Mount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.UpdateOrder;
import belt.model.placement.VolumeGroup;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.VolumeState;
import belt.operations.applications.stack.merge.PartialOwnership;
import belt.operations.applications.stack.plan.ClaimStep;
import belt.operations.applications.stack.plan.ServiceStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackStep;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Phrase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a deployment does to claims. Changes nothing.
///
/// @param specs the services by name, with their default claims
/// @param steps to carry out before services are created or updated
/// @param notices warnings for the operator
public record ClaimPlan(
        Map<String, ServiceSpec> specs, List<StackStep> steps, List<String> notices) {
    /// @param inactive the services that the file defines, but whose profiles are not enabled
    /// @throws BeltException.Refused see {@link ClaimChecks}
    public static ClaimPlan of(
            StackSpec stack,
            VolumeState state,
            Leftovers leftovers,
            List<String> removedByCaller,
            Set<String> inactive) {
        ClaimPlan plan =
                of(
                        ClaimRequest.of(stack, state, leftovers).alsoRemoving(removedByCaller),
                        state,
                        inactive);
        var specs = new LinkedHashMap<>(plan.specs());
        // The file must not become the owner of claims that it did not set.
        state.services().stream()
                .filter(live -> stack.isPartial() && PartialOwnership.hasForeignClaims(live.spec()))
                .forEach(live -> specs.remove(live.service()));
        return new ClaimPlan(specs, plan.steps(), plan.notices());
    }

    /// @throws BeltException.Refused see {@link ClaimChecks}
    public static ClaimPlan of(ClaimRequest request, VolumeState state) {
        return of(request, state, Set.of());
    }

    private static ClaimPlan of(ClaimRequest request, VolumeState state, Set<String> inactive) {
        var defaults = new DefaultClaims(request, state);
        return plan(request, defaults.services(), defaults.notices(), inactive, state);
    }

    /// A service that is created on its own, with default claims if it could otherwise start on another node without its data.
    public static ServiceSpec withDefaults(ClusterClient manager, ServiceSpec spec) {
        var service = new ServiceVolumes(spec);
        if (spec.claims().declared()
                || service.used().isEmpty()
                || DefaultClaims.isPinned(service)) {
            return spec;
        }
        var request =
                new ClaimRequest(
                        List.of(service),
                        Set.of(spec.name()),
                        Set.of(),
                        service.used().stream()
                                .filter(volume -> isRemote(manager, volume))
                                .collect(Collectors.toSet()),
                        Set.of(),
                        ClaimRequest.Origin.COMMAND);
        VolumeState state = VolumeState.read(manager, manager.services().list(), List.of(spec));
        ServiceSpec claiming = new DefaultClaims(request, state).services().getFirst().spec();
        return claiming.equals(spec)
                ? spec
                : claiming.withLabel(ClaimLabel.STACK_MARK, PartialOwnership.DEFAULT_CLAIMS);
    }

    /// A mount that only names a volume does not show that it was created with a plugin or a network file system. Such volumes are usually
    /// created on every node, and a claim would keep the service from failing over.
    private static boolean isRemote(ClusterClient manager, String volume) {
        try {
            return !volume.contains("{{")
                    && manager.volumes()
                            .find(volume)
                            .filter(found ->
                                    !found.driver().contains("local")
                                            || Mount.isNetworkFileSystem(
                                                    found.options().getOrDefault("type", "")))
                            .isPresent();
        } catch (BeltException _) {
            return false; // A manager needs no engine.
        }
    }

    /// For a service that is created or updated on its own, without default claims.
    ///
    /// @throws BeltException.Refused see {@link ClaimChecks}
    public static ClaimPlan ofService(ClusterClient manager, ServiceSpec spec) {
        List<ServiceVolumes> services = List.of(new ServiceVolumes(spec));
        return plan(
                ClaimRequest.of(services.getFirst()),
                services,
                List.of(),
                Set.of(),
                services.getFirst().used().isEmpty()
                        ? VolumeState.EMPTY
                        : VolumeState.read(manager, manager.services().list(), List.of(spec)));
    }

    /// Checks a rollback, which restores an older spec but releases no claim.
    ///
    /// @throws BeltException.Refused if a claimed volume would get several writers
    public static void checkRollback(ClusterClient manager, ServiceSpec restored) {
        var service = new ServiceVolumes(restored);
        if (service.maxTasks() > 1 && service.isClaimable()) {
            new ClaimChecks(VolumeState.read(manager, manager.services().list(), List.of(restored)))
                    .requireSingleWriter(
                            service, ClaimRequest.of(service), Set.copyOf(service.used()));
        }
    }

    private static ClaimPlan plan(
            ClaimRequest request,
            List<ServiceVolumes> services,
            List<String> unclaimed,
            Set<String> inactive,
            VolumeState state) {
        var steps = new ArrayList<StackStep>();
        var notices = new ArrayList<>(unclaimed);
        var claimed = new TreeSet<String>();
        for (String name :
                services.stream()
                        .flatMap(each -> each.used().stream())
                        .distinct()
                        .sorted()
                        .toList()) {
            if (services.stream().anyMatch(each -> each.lists(name))) {
                claimed.add(name);
            } else if (request.releases(name, state)) {
                state.claimsOf(name).forEach(claim -> steps.add(new ClaimStep.ReleaseClaim(claim)));
            } else if (state.isClaimed(name)) {
                claimed.add(name);
                if (request.optedOut().contains(name)) {
                    notices.add(
                            "volume "
                                    + name
                                    + " remains claimed: a service outside this file claims it");
                }
            }
        }
        var checks = new ClaimChecks(state);
        services.forEach(checks::requireOnDisk);
        claimed.forEach(name -> checks.requireSingleCopy(name, request.origin()));
        for (VolumeGroup group :
                VolumeGroup.partition(
                        claimed.stream().filter(name -> !ServiceVolumes.isPerSlot(name)).toList(),
                        services)) {
            checks.requireCommonNode(group);
            if (group.needsSeveralNodes(state.candidates())) {
                notices.add(
                        "the claim on %s keeps all tasks of %s on one node, but no node can run them all"
                                .formatted(
                                        String.join(", ", group.volumes()),
                                        String.join(", ", group.serviceNames())));
            }
            group.volumes().forEach(name -> steps.add(step(name, group, state)));
        }
        claimed.stream()
                .filter(ServiceVolumes::isPerSlot)
                .forEach(name ->
                        steps.add(
                                step(name, VolumeGroup.around(name, List.of(), services), state)));
        List<ServiceVolumes> undefined =
                request.others(state).stream()
                        .filter(other -> !inactive.contains(other.service()))
                        .toList();
        var specs = new LinkedHashMap<String, ServiceSpec>();
        for (ServiceVolumes service : services) {
            specs.put(service.service(), service.spec());
            List<ServiceVolumes.VolumeMount> exclusive =
                    service.exclusiveMounts().stream()
                            .filter(mount -> claimed.contains(mount.volume()))
                            .toList();
            exclusive.forEach(mount -> checks.requireNoPredecessor(service, mount, undefined));
            checks.requireSingleWriter(service, request, claimed);
            if (!exclusive.isEmpty() && startsFirst(service)) {
                String volume = exclusive.getFirst().volume();
                steps.add(new ClaimStep.StopFirst(service.service(), volume));
            }
        }
        return new ClaimPlan(specs, steps, notices);
    }

    private static boolean startsFirst(ServiceVolumes service) {
        return Stream.concat(
                        Stream.ofNullable(service.spec().update()),
                        Stream.ofNullable(service.spec().rollback()))
                .anyMatch(config -> config.order() == UpdateOrder.START_FIRST);
    }

    private static StackStep step(String name, VolumeGroup group, VolumeState state) {
        Predicate<ServiceVolumes> shares =
                each -> each.maxTasks() > 1 && !ServiceVolumes.isPerSlot(name);
        // Saved plans contain this order.
        Comparator<ServiceVolumes> order =
                Comparator.comparing(each -> (shares.test(each) ? "all " : "") + each.service());
        Phrase users =
                Phrase.value(
                        group.services().stream()
                                .filter(each -> each.uses(name))
                                .sorted(order)
                                .map(each ->
                                        shares.test(each)
                                                ? Phrase.of(
                                                        "claim.replicas",
                                                        "all replicas of {0}",
                                                        each.service())
                                                : Phrase.value(each.service()))
                                .toList());
        if (state.isClaimed(name)) {
            List<String> nodes =
                    state.claimsOf(name).stream()
                            .map(claim ->
                                    claim.hostname()
                                            + (state.findNode(claim.nodeId()).isEmpty()
                                                    ? " (which has left the cluster)"
                                                    : ""))
                            .distinct()
                            .toList();
            return new StackStep.Keep(
                    "claim",
                    name,
                    "keeps "
                            + users.text()
                            + (nodes.isEmpty() ? " with the data" : " on " + Risks.named(nodes)));
        }
        return new ClaimStep.Claim(
                name,
                state.holders(name).stream()
                        .findFirst()
                        .map(node ->
                                Phrase.of("claim.existing", "keeps {0} on {1}", users, node.name()))
                        .orElse(Phrase.of("claim.new", "keeps {0} with the data", users)),
                group);
    }

    /// A stack with these services.
    public StackSpec applyTo(StackSpec stack) {
        return stack.mapServices(spec -> specs.getOrDefault(spec.name(), spec));
    }

    /// A stack's plan with these steps before the first service that is created or updated.
    public StackPlan addTo(StackPlan plan) {
        var all = new ArrayList<>(plan.steps());
        long before =
                all.stream()
                        .takeWhile(step ->
                                !(step instanceof ServiceStep.CreateService
                                        || step instanceof ServiceStep.UpdateService
                                        || step instanceof ServiceStep.Await))
                        .count();
        // The claims of services outside a stack change only together with one of these services.
        if (before < all.size() || !plan.stack().isEmpty()) {
            all.addAll((int) before, steps);
        }
        return new StackPlan(plan.stack(), all);
    }
}

package belt.operations.applications.stack.plan;

import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.model.Dialect.Rule;
import belt.model.FileSpec;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.model.TaskSpec;
import belt.model.exposure.RouteComparison;
import belt.model.route.ProxyLabels;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.ObjectName;
import belt.operations.applications.stack.StackChecks;
import belt.operations.applications.stack.StackRoutes;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.merge.Ownership;
import belt.operations.applications.stack.merge.Reconciler;
import belt.operations.workspace.plan.Phrase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Compares the objects of a stack with those in the cluster.
record StackComparison(StackSpec wanted, LiveStack live, Leftovers leftovers) {
    List<StackStep> steps() {
        var steps = new ArrayList<>(StackBuilds.steps(wanted));
        // Saved plans list standalone services by name, and others in the cluster's order.
        live.labelled(wanted::has).services().stream()
                .filter(service -> !wanted.services().containsKey(service.name()))
                .sorted(Comparator.comparing(service -> wanted.isPartial() ? service.name() : ""))
                .sorted(StackPlan.REMOVAL_ORDER)
                .map(this::leftover)
                .forEach(steps::add);
        var comparison = new NetworkComparison(wanted, live);
        var replacements = new ArrayList<NetworkStep.ReplaceNetwork>();
        var cleanups = new ArrayList<StackStep>();
        for (NetworkSpec spec : wanted.networks().values()) {
            StackStep step = comparison.step(spec);
            if (step instanceof NetworkStep.ReplaceNetwork replacement) {
                replacements.add(replacement);
            } else {
                steps.add(step);
                comparison.findCleanup(spec).ifPresent(cleanups::add);
            }
        }
        wanted.files().forEach(spec -> steps.add(file(spec)));
        // after the other objects, so that no service has been stopped if the cluster refuses one
        Set<String> removed = new StackPlan(wanted.name(), steps).removed();
        replacements.forEach(each -> steps.add(each.without(removed)));
        steps.addAll(
                services(replacements.stream().flatMap(each -> each.services().stream()).toList()));
        steps.addAll(cleanups);
        steps.addAll(FileVersions.removals(wanted, live, steps));
        if (leftovers == Leftovers.REMOVE_OWN) {
            LiveStack removable = removable(live, wanted.name(), wanted.services().keySet());
            removable.files().stream()
                    .filter(file -> !FileVersions.isOf(wanted, file))
                    .map(FileStep.RemoveFile::new)
                    .forEach(steps::add);
            removable.networks().stream()
                    .filter(network -> !wanted.networks().containsKey(network.name()))
                    .forEach(network ->
                            steps.add(new NetworkStep.RemoveNetwork(network.id(), network.name())));
        }
        return steps;
    }

    /// The objects that `belt up` created for a stack, except those that other services use.
    ///
    /// @param deployed the names of the services that the deployment replaces
    static LiveStack removable(LiveStack live, String stack, Set<String> deployed) {
        LiveStack own = live.of(stack).labelled(labels -> labels.containsKey(StackSpec.UP_MARK));
        var used = new HashSet<String>();
        for (ServiceSummary service : live.services()) {
            if (!deployed.contains(service.name())
                    && !ProxyLabels.isProxy(service.labels())
                    && own.service(service.name()).isEmpty()) {
                TaskSpec task = service.spec().task();
                task.networks().forEach(network -> used.add(network.target()));
                task.container().files().forEach(file -> used.add(file.id()));
            }
        }
        return own.without(used);
    }

    private StackStep leftover(ServiceSummary service) {
        return leftovers.removesService(service.labels())
                ? new ServiceStep.RemoveService(service.id(), service.name())
                : new StackStep.Keep(
                        "service",
                        service.name(),
                        "stays: not in the file"
                                + (leftovers == Leftovers.KEEP
                                        ? ", and --prune would remove it"
                                        : ""));
    }

    /// {@link FileVersions} has compared the content.
    private StackStep file(FileSpec spec) {
        SharedFile before = live.file(spec.kind(), spec.name()).orElse(null);
        if (before == null) {
            return new FileStep.CreateFile(spec);
        }
        Map<String, String> labels =
                Reconciler.withMarksOf(before.labels(), Reconciler.withoutMarks(spec.labels()));
        return labels.equals(before.labels())
                ? new StackStep.Keep(spec.kind().toString(), spec.name(), "")
                : new FileStep.RelabelFile(before, labels);
    }

    /// A port or a route moves in two steps: the service that releases it is updated before the one that gets it.
    ///
    /// @param moved the services whose networks are replaced
    private List<StackStep> services(List<String> moved) {
        var steps = new LinkedHashMap<String, StackStep>();
        var first = new ArrayList<String>();
        var all = new ArrayList<StackStep>();
        for (ServiceSpec spec : wanted.services().values()) {
            String name = spec.name();
            ServiceSummary before = live.service(name).orElse(null);
            if (before != null && !wanted.isPartial() && isReplaced(before, spec)) {
                all.add(new ServiceStep.RemoveService(before.id(), name));
                before = null;
            }
            if (before == null) {
                Ownership ownership = wanted.source().ownership();
                steps.put(name, new ServiceStep.CreateService(ownership.initial(spec), ownership));
                continue;
            }
            steps.put(name, update(before, spec, moved.contains(name)));
            List<String> had = StackRoutes.places(before.spec());
            List<String> has = StackRoutes.places(spec);
            if (wanted.isPartial()) {
                findPortRelease(before).ifPresent(all::add);
                if (had.stream().anyMatch(place -> !has.contains(place) && isProtected(place))) {
                    first.add(name);
                }
            } else if (!has.containsAll(had)) {
                first.add(had.containsAll(has) ? 0 : first.size(), name);
            } else if (!StackChecks.ports(spec).containsAll(StackChecks.ports(before.spec()))) {
                first.add(name);
            }
        }
        all.addAll(DeployOrder.of(wanted, steps, first));
        return all;
    }

    /// Whether the files give a host and path to a service with a protected route, which {@link DeployOrder} moves forward.
    private boolean isProtected(String place) {
        return wanted.services().values().stream()
                .filter(RouteComparison::hasProtectedRoute)
                .anyMatch(spec -> StackRoutes.places(spec).contains(place));
    }

    /// A partial update keeps ports that were added manually, so those that the file gives to another service need their own step.
    private Optional<StackStep> findPortRelease(ServiceSummary service) {
        Map<String, String> owners = wanted.ports();
        List<String> moving =
                StackChecks.ports(service.spec()).stream()
                        .filter(port ->
                                !owners.getOrDefault(port, service.name()).equals(service.name()))
                        .toList();
        return moving.isEmpty()
                ? Optional.empty()
                : Optional.of(new ServiceStep.ReleasePorts(service.id(), service.name(), moving));
    }

    private StackStep update(ServiceSummary before, ServiceSpec file, boolean moved) {
        Reconciler.Result result = wanted.reconcile(before.spec(), file, live);
        ServiceSpec spec = wanted.isPartial() ? result.spec() : file;
        StackChecks.requireSameMode(
                wanted.source().place(ObjectName.service(spec.name())), before.spec(), spec);
        List<Phrase> differences = wanted.isPartial() ? result.changes() : result.lines();
        if (moved && (differences.isEmpty() || differences.equals(List.of(Reconciler.START)))) {
            differences = List.of(NetworkStep.ReplaceNetwork.MOVE);
        }
        if (differences.isEmpty() && before.isPausedByObstacle()) {
            differences = List.of(ServiceStep.UpdateService.RESUME);
        }
        return differences.isEmpty()
                ? new StackStep.Keep("service", spec.name(), "")
                : new ServiceStep.UpdateService(
                        before.id(), spec, differences, file, wanted.source().ownership());
    }

    /// A service cannot change its mode, and these become jobs although the file specifies no mode.
    private boolean isReplaced(ServiceSummary before, ServiceSpec spec) {
        if (spec.dialect().has(Rule.JOBS_FROM_DEPENDENCIES)) {
            return before.isJob() != spec.job(); // in a Compose project, depends_on decides it
        }
        return !before.isJob()
                && (spec.settings().schedule().isGiven() || wanted.isAwaitedJob(before.name()));
    }
}

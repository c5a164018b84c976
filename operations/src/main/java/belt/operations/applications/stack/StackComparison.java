package belt.operations.applications.stack;

import belt.client.NetworkSummary;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.model.Dialect.Rule;
import belt.model.FileSpec;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.model.TaskSpec;
import belt.operations.workspace.plan.Phrase;
import belt.spec.json.SpecCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Compares the objects of a stack with those in the cluster.
record StackComparison(StackSpec wanted, LiveStack live, StackPlan.Leftovers leftovers) {
    List<StackStep> steps() {
        var steps = new ArrayList<>(StackBuilds.steps(wanted));
        // Saved plans list standalone services by name, and others in the cluster's order.
        live.labelled(wanted::has).services().stream()
                .filter(service -> !wanted.services().containsKey(service.name()))
                .sorted(Comparator.comparing(service -> wanted.isPartial() ? service.name() : ""))
                .sorted(RouteExposure.removalOrder())
                .map(this::leftover)
                .forEach(steps::add);
        wanted.networks().values().forEach(spec -> steps.add(network(spec)));
        wanted.files().forEach(spec -> steps.add(file(spec)));
        steps.addAll(services());
        steps.addAll(FileVersions.removals(wanted, live, steps));
        if (leftovers == StackPlan.Leftovers.REMOVE_OWN) {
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
        LiveStack own = live.of(stack).labelled(labels -> labels.containsKey(StackPlan.MARK));
        var used = new HashSet<String>();
        for (ServiceSummary service : live.services()) {
            if (!deployed.contains(service.name()) && own.service(service.name()).isEmpty()) {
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
                                + (leftovers == StackPlan.Leftovers.KEEP
                                        ? ", and --prune would remove it"
                                        : ""));
    }

    private StackStep network(NetworkSpec spec) {
        NetworkSpec before =
                live.network(spec.name())
                        .filter(NetworkSummary::swarm)
                        .map(NetworkSummary::spec)
                        .orElse(null);
        if (before == null) {
            return new NetworkStep.CreateNetwork(spec);
        }
        var differences = new ArrayList<String>();
        if (spec.internal() != before.internal()) {
            differences.add("internal: " + spec.internal());
        }
        if (spec.attachable() != before.attachable()) {
            differences.add("attachable: " + spec.attachable());
        }
        for (String service : wanted.services().keySet()) {
            for (String address : spec.staticAddresses(service)) {
                if (!before.staticAddresses(service).contains(address)) {
                    requireUnused(address, service, spec.name());
                    differences.add(address + " for " + service);
                }
            }
        }
        if (spec.ipv6() && !before.ipv6()) {
            differences.add("enable_ipv6: true");
        }
        return differences.isEmpty()
                ? new StackStep.Keep("network", spec.name(), "")
                : new NetworkStep.UnlikeNetwork(spec.name(), differences);
    }

    /// An address that the existing network has not reserved leads nowhere, or to another container.
    private void requireUnused(String address, String owner, String network) {
        Pattern use = Pattern.compile("(?<![0-9.])" + Pattern.quote(address) + "(?![0-9a-f])");
        for (ServiceSpec user : wanted.services().values()) {
            if (use.matcher(SpecCodec.SERVICE.toJson(user)).find()) {
                throw new BeltException.InvalidInput(
                        StackProblem.STATIC_ADDRESS,
                        "%s refers to %s, but the existing network %s has not reserved that address for %s"
                                .formatted(user.name(), address, network, owner));
            }
        }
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
    private List<StackStep> services() {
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
            steps.put(name, update(before, spec));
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
                .filter(RouteExposure::hasProtectedRoute)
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

    private StackStep update(ServiceSummary before, ServiceSpec file) {
        Reconciler.Result result = wanted.reconcile(before.spec(), file, live);
        ServiceSpec spec = wanted.isPartial() ? result.spec() : file;
        StackChecks.requireSameMode(
                wanted.source().place(ObjectName.service(spec.name())), before.spec(), spec);
        List<Phrase> differences = wanted.isPartial() ? result.changes() : result.lines();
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

package belt.operations.up;

import belt.client.Read;
import belt.model.dns.DnsSettings;
import belt.model.health.AlertReceiver;
import belt.model.kernel.KernelPolicy;
import belt.model.kernel.KernelSettings;
import belt.model.state.GroupPolicy;
import belt.model.state.ProxySettings;
import belt.operations.access.api.Apis;
import belt.operations.applications.deploy.PlanningReads;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.membership.kernel.KernelTuning;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.List;

/// Makes the complete plan of `belt up`: machines, services, firewalls, groups and stacks.
public record ClusterComparer(
        ClusterFile file,
        ComposePart compose,
        Apis apis,
        StateReader reader,
        FileSteps fileSteps,
        FileRules firewalls,
        GroupsPart groups,
        AlertsPart alerts,
        DnsPart dns,
        RiskForecast risks) {
    /// @param save whether the inventory may be updated: only under the lock
    public Comparison compare(boolean save) throws InterruptedException {
        CurrentState state = reader.currentState(file, compose.runsHello(), save);
        try (var _ = apis.readAhead(reads())) {
            if (!state.nodes().isEmpty()) {
                var _ = apis.manager(); // sends them
            }
            return compare(state);
        }
    }

    private List<Read> reads() {
        var reads =
                new ArrayList<>(
                        List.of(
                                Read.resources(ProxySettings.KIND, ProxySettings.NAME),
                                Read.resources(KernelSettings.KIND, KernelSettings.NAME),
                                Read.resources(GroupPolicy.KIND, GroupPolicy.NAME),
                                Read.resources(AlertReceiver.KIND, ""),
                                Read.resources(DnsSettings.KIND, DnsSettings.NAME)));
        compose.findStackName().map(PlanningReads::of).ifPresent(reads::addAll);
        return reads;
    }

    /// For a cluster that has no folder yet.
    public Comparison compareNew() throws InterruptedException {
        return compare(CurrentState.NOTHING);
    }

    private Comparison compare(CurrentState all) throws InterruptedException {
        CurrentState current = compose.besides(all);
        List<UpStep> steps = fileSteps.plan(file, current);
        boolean whole = !UpPlanner.isOutOfSight(file, current);
        List<StackPlan> stacks = whole ? compose.plan(apis, all) : List.of();

        var every = new ArrayList<>(firewalls.around(steps, all));
        if (whole && !file.proxy().equals(proxySettings(all))) {
            every.add(new UpStep.ConfigureProxy(file.proxy()));
        }
        if (whole && !kernelSettings(all).matchesFile(file.kernel().orElse(null))) {
            if (!all.nodes().isEmpty()) {
                KernelTuning.requireUpgradedManagers(
                        apis.machineNodes(apis.recentManager().nodes().list()));
            }
            // A service may not start without its minimums.
            int beforeServices =
                    (int)
                            every.stream()
                                    .takeWhile(step -> !(step instanceof UpStep.Deploy))
                                    .count();
            every.add(
                    beforeServices,
                    new UpStep.ConfigureKernels(
                            file.kernel().orElse(KernelPolicy.DEFAULT), file.kernel().isPresent()));
        }
        if (whole) {
            every.addAll(groups.steps(file, all, compose.definedServices()));
            every.addAll(alerts.steps(file, all));
            dns.addTo(every, file, all);
        }
        AdminSteps.check(reader.cluster(), every);
        return new Comparison(
                current,
                every,
                stacks,
                whole && compose.givesPorts(all),
                waiting(compose.allServices(), all),
                whole,
                risks.of(current, steps, stacks));
    }

    private KernelSettings kernelSettings(CurrentState state) throws InterruptedException {
        return state.nodes().isEmpty()
                ? KernelSettings.DEFAULT
                : KernelTuning.read(apis.recentManager());
    }

    private ProxySettings proxySettings(CurrentState state) throws InterruptedException {
        return state.nodes().isEmpty()
                ? ProxySettings.DEFAULT
                : apis.recentManager()
                        .resources()
                        .find(ProxySettings.KIND, ProxySettings.NAME)
                        .orElse(ProxySettings.DEFAULT);
    }

    private static List<PlannedChange> waiting(List<String> services, CurrentState currentState) {
        var changes = new ArrayList<PlannedChange>();
        for (String name : services) {
            CurrentState.PresentService service = currentState.services().get(name);
            // A deployment does not wait for the runs of a scheduled job.
            if (service != null
                    && service.running() < service.desired()
                    && service.live().schedule().isEmpty()) {
                changes.add(
                        PlannedChange.update(
                                        "service",
                                        name,
                                        Phrase.of(
                                                "service.wait",
                                                "wait: {0}",
                                                Phrase.note(
                                                        service.running()
                                                                + " of "
                                                                + service.desired()
                                                                + " tasks run")))
                                .aligned());
            }
        }
        return changes;
    }
}

package belt.cli.command.provider;

import belt.cli.command.Call;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.operations.machines.creation.ClusterLedger;
import belt.operations.machines.creation.Creation;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Capability;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.ProviderContext;
import belt.provider.ProviderProblem;
import belt.provider.ProviderType;
import belt.provider.Selection;
import belt.provider.selftest.SelfTest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Removes what a self-test has created. It uses only the provider, so it works in any state of the cluster. The provider is bound to the
/// test's cluster, but may be faulty, so machines with other names are never removed.
record SelfTestCleanup(
        ProviderType type, ProviderContext account, SelfTestDirectory directory, Duration timeout) {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /// How long a machine may be missing from listings after an order whose response was lost.
    private static final Duration LISTING_DELAY = Duration.ofSeconds(30);

    static String command(ProviderType type) {
        return "belt provider check " + type.name() + " --clean-up";
    }

    /// `belt provider check --clean-up`.
    static int removeUnfinished(Call call, ProviderType type) throws InterruptedException {
        List<ClusterState> tests = SelfTestDirectory.list(call, type);
        return Execution.of(
                        call,
                        tests,
                        each ->
                                PlannedChange.remove(
                                        "cluster", each.name(), Phrase.note("with its machines")))
                .unlessUnchanged(call.out()::nothingToDo)
                .run(() -> {
                    var failures = new ArrayList<BeltException>();
                    for (ClusterState test : tests) {
                        try (var directory = SelfTestDirectory.lock(call, test)) {
                            removeUnfinished(call, type, directory);
                            call.out()
                                    .applied(
                                            PlannedChange.remove(
                                                    "cluster",
                                                    test.name(),
                                                    Phrase.note("with its machines")));
                        } catch (BeltException e) {
                            call.out().warn(test.name() + " was not removed: " + e.getMessage());
                            failures.add(e);
                        }
                    }
                    if (!failures.isEmpty()) {
                        throw failures.getFirst();
                    }
                });
    }

    private static void removeUnfinished(Call call, ProviderType type, SelfTestDirectory directory)
            throws InterruptedException {
        var options = new HashMap<>(directory.state().config().options());
        Optional<String> name = Optional.ofNullable(options.remove(ClusterProviders.ACCOUNT));
        ProviderContext account = CheckContext.of(call, type, options, name);
        var cleanup = new SelfTestCleanup(type, account, directory, call.get(Globals.TIMEOUT));
        if (cleanup.machines().isEmpty()
                && !directory.wasCreatedWith(
                        CheckContext.accountId(type, account), account.credentials())) {
            throw new BeltException.MissingCredentials(
                            ProviderProblem.CREDENTIALS,
                            directory.name()
                                    + " ran with different credentials, and the current credentials cannot see its machines")
                    .withDetail(
                            "use the same account; if you have removed its resources yourself, delete "
                                    + directory.state().folder())
                    .withRemedy(command(type));
        }
        cleanup.run();
    }

    /// The test's machines that the provider lists.
    List<Machine> machines() throws InterruptedException {
        try (MachineProvider provider = open()) {
            return provider.list(Selection.cluster());
        }
    }

    /// Removes the machines, their shared resources and, if that succeeds, the directory.
    void run() throws InterruptedException {
        ClusterState cluster = directory.cluster();
        InstantSource clock = account.around().clock();
        boolean ordering = !Creation.unfinished(ClusterLedger.of(cluster, clock), clock).isEmpty();
        Duration delay =
                ordering ? Collections.min(List.of(LISTING_DELAY, timeout)) : Duration.ZERO;
        Deadline listed = Deadline.in(delay);
        Deadline deadline = Deadline.in(timeout.plus(delay));
        var deleted = new HashSet<String>();
        try (MachineProvider provider = open()) {
            while (true) {
                try {
                    delete(provider, cluster.inventory().read().machines(), deleted);
                    delete(provider, provider.list(Selection.cluster()), deleted);
                    if (listed.passed()) {
                        forget(provider);
                        break;
                    }
                } catch (BeltException.Refused
                        | BeltException.Conflict
                        | BeltException.Unreachable
                        | BeltException.OperationFailed e) {
                    // Vendors refuse to remove a machine that is starting, or a network that was
                    // just in use.
                    if (deadline.passed() || !type.can(Capability.TAGS)) {
                        throw e;
                    }
                }
                account.around().waiting().pause(INTERVAL, "the removal of " + directory.name());
            }
        }
        directory.state().remove();
    }

    private static void delete(
            MachineProvider provider, List<Machine> machines, Set<String> deleted)
            throws InterruptedException {
        List<Machine> remaining =
                machines.stream()
                        .filter(each -> !deleted.contains(each.id()))
                        .filter(each -> each.name().startsWith(SelfTest.MACHINE_PREFIX))
                        .toList();
        if (!remaining.isEmpty()) {
            OutcomeSummary.require(provider.delete(remaining), "were not removed");
            remaining.forEach(each -> deleted.add(each.id()));
        }
    }

    private void forget(MachineProvider provider) throws InterruptedException {
        List<String> left = provider.list(Selection.cluster()).stream().map(Machine::name).toList();
        if (!left.isEmpty()) {
            throw new BeltException.Refused(
                    ProviderProblem.STILL_HAS_MACHINES,
                    type.name() + " still lists " + String.join(", ", left));
        }
        provider.forgetCluster();
    }

    private MachineProvider open() {
        return type.open(
                new ProviderContext(
                        directory.name(),
                        directory.cluster().folder(),
                        account.options(),
                        account.credentials(),
                        account.around(),
                        account.parallel(),
                        timeout));
    }
}

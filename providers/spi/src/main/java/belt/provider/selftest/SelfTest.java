package belt.provider.selftest;

import belt.core.RandomId;
import belt.provider.Machine;
import belt.provider.MachineSpec;
import belt.provider.ProviderContext;
import belt.provider.ProviderType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Runs the contract against a provider, with at most two machines at a time in a cluster of its own, and removes them.
///
/// @param type the provider's type
/// @param context the context to open it with; its cluster name belongs to the test
/// @param spec the machines' spec
/// @param otherSize another size, for providers that can resize; empty to skip that check
/// @param folder an empty folder for the provider's files
/// @param patience the time-out for a machine to become active or to be removed
/// @param cluster the test's cluster
/// @param names of two machines, and one that is never created
/// @param labels labels that the machines must keep
/// @param hang makes a machine's guest hang, so that it ignores a shutdown; may do nothing
public record SelfTest(
        ProviderType type,
        ProviderContext context,
        MachineSpec spec,
        String otherSize,
        Path folder,
        Duration patience,
        String cluster,
        List<String> names,
        Map<String, String> labels,
        Consumer<Machine> hang) {
    /// The start of every generated machine name.
    public static final String MACHINE_PREFIX = "selftest-";

    /// With generated, unused names.
    public SelfTest(
            ProviderType type,
            ProviderContext context,
            MachineSpec spec,
            String otherSize,
            Path folder,
            Duration patience) {
        this(
                type,
                context,
                spec,
                otherSize,
                folder,
                patience,
                "belt-self-test-" + RandomId.next().substring(0, 6),
                names(RandomId.next().substring(0, 5)),
                Map.of("purpose", "self test, \"quoted\""),
                _ -> {});
    }

    /// The same in a cluster whose name the caller has recorded.
    public SelfTest inCluster(String name) {
        return new SelfTest(
                type, context, spec, otherSize, folder, patience, name, names, labels, hang);
    }

    private static List<String> names(String middle) {
        return List.of("a", "b", "c").stream()
                .map(end -> MACHINE_PREFIX + middle + "-" + end)
                .toList();
    }

    /// All steps in order. The last one removes the machines; a step that throws counts as broken.
    public List<Step> steps() {
        var bench = new ContractBench(this);
        var contract = new ContractSteps(bench);
        var steps = new ArrayList<Step>();
        if (type instanceof SelfTested tested) {
            steps.addAll(tested.steps(bench.context("belt-self-test-protocol")));
        }
        steps.addAll(contract.steps());
        steps.add(contract.cleanUp());
        return List.copyOf(steps);
    }

    /// Runs every step, also after a broken one.
    ///
    /// @param onFinding receives each finding immediately
    public List<Step.Finding> run(Consumer<Step.Finding> onFinding) throws InterruptedException {
        var findings = new ArrayList<Step.Finding>();
        List<Step> steps = steps();
        Step cleanUp = steps.getLast();
        try {
            for (Step step : steps.subList(0, steps.size() - 1)) {
                findings.add(look(step, onFinding));
            }
        } finally {
            findings.add(look(cleanUp, onFinding));
        }
        return findings;
    }

    private static Step.Finding look(Step step, Consumer<Step.Finding> onFinding)
            throws InterruptedException {
        var finding = new Step.Finding(step.promise(), step.run());
        onFinding.accept(finding);
        return finding;
    }
}

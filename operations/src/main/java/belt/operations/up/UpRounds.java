package belt.operations.up;

import belt.model.group.GroupLabels;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.service.Convergence;
import belt.operations.data.volume.ClaimReassigner;
import belt.operations.diagnosis.doctor.JoinCheck;
import belt.operations.membership.operation.OperationRecorder;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Compares and applies until the cluster is as its file says, and waits for its services. It takes a second round if the managers
/// had to be brought back first.
///
/// @param display opens a display of progress
public record UpRounds(
        ClusterFile file,
        ComposePart compose,
        ClusterContext clusterContext,
        OperationRecorder recorder,
        Supplier<Progress> display) {
    /// Compares, and returns the result once the operator has agreed to it.
    @FunctionalInterface
    public interface Agreement {
        Comparison ask(boolean firstRound) throws InterruptedException;
    }

    /// @param unlock frees the cluster's lock: the services may wait for machines that the controller of groups makes
    /// @return whether anything was changed
    public boolean run(Agreement agreement, Runnable unlock) throws InterruptedException {
        Apis apis = Apis.of(clusterContext);
        boolean nothing = true;
        var joined = new ArrayList<String>();
        boolean whole = false;
        for (boolean first = true; !whole; first = false) {
            Comparison agreed = agreement.ask(first);
            nothing &= agreed.isEmpty();
            whole = agreed.whole() || agreed.steps().isEmpty();
            apply(agreed, apis);
            joined.addAll(joined(agreed.steps()));
        }
        new FileRules(file, compose, clusterContext).finish(apis);
        if (!file.rules().groups().isEmpty()) {
            unlock.run();
        }
        JoinCheck paths = JoinCheck.start(clusterContext, apis, joined);
        try (Progress progress = display.get()) {
            new Convergence(clusterContext, apis)
                    .await(
                            Stream.concat(
                                            Stream.of(GroupLabels.SERVICE)
                                                    .filter(_ -> file.rules().service()),
                                            compose.allServices().stream())
                                    .toList(),
                            progress,
                            nothing);
        }
        paths.report();
        return !nothing;
    }

    private void apply(Comparison agreed, Apis apis) throws InterruptedException {
        if (agreed.stacksFirst()) {
            compose.run(apis, List.of());
        }
        if (!agreed.steps().isEmpty()) {
            try (Progress progress = display.get()) {
                recorder.run(
                        progress,
                        recorded ->
                                new UpRunner(
                                                clusterContext,
                                                new ClusterChanges(clusterContext, apis, recorded),
                                                recorded,
                                                compose.runsHello(),
                                                recorder.command())
                                        .run(agreed.steps()));
            }
        }
        List<Relocation.Reassignment> reassignments = agreed.risks().relocation().reassignments();
        new ClaimReassigner(clusterContext, apis)
                .run(
                        reassignments.stream()
                                .filter(each ->
                                        agreed.stacksFirst()
                                                || agreed.stacks().stream()
                                                        .allMatch(stack ->
                                                                stack.findStepBefore(each)
                                                                        .isEmpty()))
                                .toList());
        if (!agreed.stacks().isEmpty()) {
            compose.run(apis, reassignments);
        }
    }

    private static List<String> joined(List<UpStep> steps) {
        return steps.stream()
                .filter(UpStep.Join.class::isInstance)
                .flatMap(step -> ((UpStep.Join) step).names().stream())
                .toList();
    }
}

package belt.operations.up;

import belt.core.StopRequest;
import belt.operations.Progress;
import belt.operations.applications.deploy.Deployment;
import belt.operations.applications.relocation.ClaimReassigner;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.stack.StackPlan;
import belt.operations.membership.tracking.OperationRecorder;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Executes the steps of a plan in order. It decides only what runs in parallel, and what has to
/// wait for the stacks.
///
/// @param display opens a progress display
public record UpRunner(
        Function<Progress, UpTarget> targets,
        Deployment deployment,
        ClaimReassigner claims,
        OperationRecorder recorder,
        StopRequest stop,
        Supplier<Progress> display) {
    public void run(Comparison plan) throws InterruptedException {
        if (plan.stacksFirst()) {
            deployStacks(plan, List.of());
        }
        List<UpStep> steps = plan.steps().stream().filter(step -> !needsStacks(step)).toList();
        if (!steps.isEmpty()) {
            try (Progress shown = display.get()) {
                recorder.run(shown, progress -> execute(steps, targets.apply(progress)));
            }
        }
        List<Relocation.Reassignment> reassignments = plan.risks().relocation().reassignments();
        claims.run(
                reassignments.stream()
                        .filter(each ->
                                plan.stacksFirst()
                                        || plan.stacks().stream()
                                                .allMatch(stack ->
                                                        stack.findStepBefore(each).isEmpty()))
                        .toList());
        if (!plan.stacksFirst()) {
            deployStacks(plan, reassignments);
        }
        UpTarget target = targets.apply(Progress.NONE);
        execute(plan.steps().stream().filter(UpRunner::needsStacks).toList(), target);
        if (plan.whole()) {
            target.firewalls().recordExisting();
        }
    }

    private void deployStacks(Comparison plan, List<Relocation.Reassignment> reassignments)
            throws InterruptedException {
        for (StackPlan stack : plan.stacks()) {
            deployment.execute(stack, reassignments);
        }
    }

    private static boolean needsStacks(UpStep step) {
        return step instanceof UpStep.OpenChosenPorts;
    }

    private void execute(List<UpStep> steps, UpTarget target) throws InterruptedException {
        for (UpStep step : steps) {
            if (!(step instanceof UpStep.Provisioning)) {
                target.provisioning().flush();
            }
            stop.check();
            step.execute(target);
        }
        target.provisioning().flush();
        // Last, because a leader may need managers from several steps.
        List<String> restored =
                steps.stream()
                        .flatMap(step ->
                                switch (step) {
                                    case UpStep.StartMachines(var names) -> names.stream();
                                    case UpStep.Repair(var names) -> names.stream();
                                    default -> Stream.<String>empty();
                                })
                        .toList();
        if (!restored.isEmpty()) {
            target.members().readmit(restored);
        }
    }
}

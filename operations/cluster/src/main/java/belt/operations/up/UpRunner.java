package belt.operations.up;

import belt.core.StopRequest;
import belt.model.Availability;
import belt.model.deploy.Expectation;
import belt.model.preview.Preview;
import belt.operations.Progress;
import belt.operations.applications.deploy.Deployment;
import belt.operations.applications.relocation.ClaimReassigner;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.membership.tracking.OperationRecorder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Executes the steps of a plan in order. It decides only what runs in parallel, and what has to
/// wait for the stacks.
///
/// @param display opens a progress display
public record UpRunner(
        Function<Progress, UpTarget> targets,
        Deployment deployment,
        ClaimReassigner claims,
        SkippedWorkers skipped,
        WorkerRepairs repairs,
        OperationRecorder recorder,
        StopRequest stop,
        Supplier<Progress> display) {
    public void run(Comparison plan) throws InterruptedException {
        try {
            apply(plan);
            repairs.finish(stop);
        } finally {
            repairs.join();
        }
    }

    private void apply(Comparison plan) throws InterruptedException {
        if (plan.stacksFirst()) {
            // Wildcard routes and tasks need these settings. Repeating the steps later is harmless.
            execute(
                    plan.steps().stream()
                            .filter(step ->
                                    step instanceof UpStep.ConfigureDns
                                            || step instanceof UpStep.ConfigureKernels)
                            .toList(),
                    targets.apply(Progress.NONE));
            deployStacks(plan, List.of());
        }
        List<UpStep> steps = plan.steps().stream().filter(step -> !needsStacks(step)).toList();
        if (steps.stream()
                .allMatch(repairs::takesAll)) { // nothing that others must see or wait for
            if (!steps.isEmpty()) {
                stop.check();
                steps.forEach(step -> repairs.takeWorkers((UpStep.Repair) step));
                recorder.nothingLeft();
            }
        } else {
            try (Progress shown = display.get()) {
                recorder.run(
                        shown,
                        progress -> {
                            UpTarget target = targets.apply(progress);
                            target.tickets().takeFrom(steps, plan.currentState());
                            execute(steps, target);
                        });
            }
        }
        if (plan.whole()) {
            targets.apply(Progress.NONE).fixed().record();
        }
        repairs.start();
        List<Preview.Reassignment> reassignments = deployment.relocation().reassignments();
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

    private void deployStacks(Comparison plan, List<Preview.Reassignment> reassignments)
            throws InterruptedException {
        for (StackPlan stack : plan.stacks()) {
            // The leader's verdict stands even if this command is killed. It would be premature
            // while nodes have yet to change.
            List<String> verified =
                    plan.stacksFirst() ? List.of() : StackPlan.deployed(stack.steps());
            deployment.execute(
                    stack,
                    reassignments,
                    Expectation.of(verified, Expectation.Goal.CONVERGED_ON_LIVE_NODES, true));
        }
    }

    private static boolean needsStacks(UpStep step) {
        return step instanceof UpStep.OpenChosenPorts;
    }

    private void execute(List<UpStep> steps, UpTarget target) throws InterruptedException {
        var restored = new ArrayList<String>();
        var labels = new LinkedHashMap<Map<String, String>, List<String>>();
        for (UpStep planned : steps) {
            if (planned instanceof UpStep.SetLabels(var name, var wanted, _)) {
                skipped.narrow(planned)
                        .ifPresent(_ ->
                                labels.computeIfAbsent(wanted, _ -> new ArrayList<>()).add(name));
                continue;
            }
            setLabels(labels, target);
            UpStep step =
                    planned instanceof UpStep.Repair repair ? repairs.takeWorkers(repair) : planned;
            if (!(step instanceof UpStep.Provisioning)) {
                target.provisioning().flush();
            }
            stop.check();
            switch (step) {
                case UpStep.StartMachines(var names) -> restored.addAll(names);
                case UpStep.Repair(var names) -> restored.addAll(names);
                case UpStep.Deploy _ -> {
                    repairs.start();
                    // New tasks and their volumes must not land on a departing node.
                    for (UpStep later : steps) {
                        if (later instanceof UpStep.RemoveMachines removal) {
                            target.shrinking().pause(removal);
                        }
                    }
                }
                // These restart the workers, or move tasks to them.
                case UpStep.ConfigureEngines _, UpStep.RemoveMachines _ -> repairs.finish(stop);
                case UpStep.SetAvailability(_, var availability, _)
                        when availability == Availability.DRAIN ->
                        repairs.finish(stop);
                default -> {}
            }
            Optional<UpStep> possible = skipped.narrow(step);
            if (possible.isPresent()) {
                target.tickets().execute(possible.get(), target);
            }
        }
        setLabels(labels, target);
        target.provisioning().flush();
        // Last, because a leader may need managers from several steps.
        restored.removeAll(skipped.names());
        if (!restored.isEmpty()) {
            target.members().readmit(restored);
        }
    }

    /// The plan has a step for each node. Consecutive steps with equal labels are applied together.
    private void setLabels(Map<Map<String, String>, List<String>> pending, UpTarget target)
            throws InterruptedException {
        for (var each : pending.entrySet()) {
            target.provisioning().flush();
            stop.check();
            target.members().setLabels(each.getValue(), each.getKey());
        }
        pending.clear();
    }
}

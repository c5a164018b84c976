package belt.operations.applications.stack.snapshot;

import belt.model.ServiceSpec;
import belt.model.image.ImageName;
import belt.model.state.Release;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.merge.Reconciler;
import belt.operations.applications.stack.plan.ReleaseState;
import belt.operations.applications.stack.plan.ReleaseStep;
import belt.operations.applications.stack.plan.ServiceStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackStep;
import java.util.List;
import java.util.Optional;

/// A step that can change data in a way that the earlier code cannot read.
///
/// @param service the one that it deploys or starts
/// @param imageBefore for a change of the image, the previous one; empty for a migration
record RiskyStep(StackStep step, ServiceSpec service, String imageBefore) {
    static List<RiskyStep> in(StackPlan plan, ReleaseStep.RecordRelease release) {
        return plan.steps().stream().flatMap(step -> find(step, release).stream()).toList();
    }

    private static Optional<RiskyStep> find(StackStep step, ReleaseStep.RecordRelease release) {
        if (step instanceof ServiceStep.RerunJob(var job)) {
            return Optional.of(
                    new RiskyStep(
                            step,
                            release.stack().services().getOrDefault(job.name(), job.spec()),
                            ""));
        }
        ServiceSpec spec = step.deployed().orElse(null);
        if (spec == null || ReleaseState.isOneOff(spec) || spec.backup().isPresent()) {
            return Optional.empty();
        }
        ReleaseState seen = release.seen();
        if (release.stack().isAwaitedJob(spec.name())) {
            // Each `compose up` starts a completed migration again, which then has nothing to do.
            boolean repeated =
                    step instanceof ServiceStep.UpdateService update
                            && update.differences().equals(List.of(Reconciler.START))
                            && seen.stored().finished()
                            && !seen.current().failed().contains(spec.name());
            return repeated ? Optional.empty() : Optional.of(new RiskyStep(step, spec, ""));
        }
        return StackSpec.find(seen.longHistory().stream().flatMap(Release::specs), spec.name())
                .map(ServiceSpec::image)
                .filter(before -> !before.isEmpty() && !isSameImage(before, spec.image()))
                .map(before -> new RiskyStep(step, spec, before));
    }

    boolean isMigration() {
        return imageBefore.isEmpty();
    }

    static boolean isSameImage(String one, String other) {
        return one.equals(other)
                || (ImageName.pinned(one) && other.endsWith(one.substring(one.indexOf('@'))));
    }

    /// Completes "before".
    String describe() {
        return service.name() + (isMigration() ? " runs" : " gets another image");
    }
}

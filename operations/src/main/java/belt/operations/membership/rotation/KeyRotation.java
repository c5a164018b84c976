package belt.operations.membership.rotation;

import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.plan.Exclusive;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.Plan;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.plan.Step;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Rotates keys one after another, and continues an interrupted rotation. Every step can be repeated from its beginning.
public final class KeyRotation {
    /// Replaces one key.
    @FunctionalInterface
    public interface Rotator {
        void rotate(KeyKind kind) throws InterruptedException;
    }

    private final RotationProgress progress;
    private final RotationChecks checks;
    private final Rotator rotator;
    private final Exclusive lock;
    private final Reporter out;

    public KeyRotation(
            RotationProgress progress,
            RotationChecks checks,
            Rotator rotator,
            Exclusive lock,
            Reporter out) {
        this.progress = progress;
        this.checks = checks;
        this.rotator = rotator;
        this.lock = lock;
        this.out = out;
    }

    /// The steps for these keys, or for all keys if none is given. Each step reports its key when it is done.
    public Plan<Consumer<KeyKind>> plan(Set<KeyKind> requested) throws InterruptedException {
        Set<KeyKind> kinds = progress.select(requested);
        checks.requireReady(kinds);
        if (progress.pending().stream().anyMatch(kinds::contains)) {
            out.warn(
                    "continuing an unfinished rotation; if keys have leaked since it began, rotate again afterwards");
        }
        return new Plan<>() {
            @Override
            public List<KeyStep> steps() {
                return kinds.stream().map(KeyStep::new).toList();
            }

            @Override
            public void execute(Consumer<KeyKind> rotated) throws InterruptedException {
                lock.run(() -> {
                    checks.requireCurrentFolder(kinds);
                    progress.begin(kinds);
                });
                try {
                    Plan.super.execute(rotated);
                } finally {
                    progress.findWarning().ifPresent(out::warn);
                }
            }
        };
    }

    private final class KeyStep implements Step<Consumer<KeyKind>> {
        private final KeyKind kind;

        KeyStep(KeyKind kind) {
            this.kind = kind;
        }

        @Override
        public PlannedChange planned() {
            return PlannedChange.update("key", kind.word(), Phrase.note(kind.effect()));
        }

        @Override
        public void execute(Consumer<KeyKind> rotated) throws InterruptedException {
            out.say("rotating " + kind.word());
            if (kind.locksItself()) {
                rotator.rotate(kind);
                lock.run(() -> progress.finish(kind));
            } else {
                lock.run(() -> {
                    if (progress.pending().contains(kind)) {
                        checks.requireCurrentFolder(Set.of(kind));
                        rotator.rotate(kind);
                        progress.finish(kind);
                    }
                });
            }
            rotated.accept(kind);
        }
    }
}

package belt.operations.membership.rotation;

import belt.core.BeltException;
import belt.operations.workspace.cluster.MissedMachines;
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
        /// @param catchingUp whether the key was already replaced, and is only missing on some machines
        /// @throws BeltException.PartlyFailed with the machines that were missed
        void rotate(KeyKind kind, boolean catchingUp) throws InterruptedException;
    }

    /// What happens to an earlier rotation that is incomplete.
    public enum Mode {
        /// It is continued if it is recent.
        AUTOMATIC,
        /// It is continued, and no other key is rotated.
        RESUME,
        /// The keys that it has replaced are replaced again.
        RESTART
    }

    private final RotationProgress progress;
    private final RotationChecks checks;
    private final Rotator rotator;
    private final ManagerKeyRotation managers;
    private final Exclusive lock;
    private final Reporter out;
    private final MissedMachines missed = new MissedMachines();

    public KeyRotation(
            RotationProgress progress,
            RotationChecks checks,
            Rotator rotator,
            ManagerKeyRotation managers,
            Exclusive lock,
            Reporter out) {
        this.progress = progress;
        this.checks = checks;
        this.rotator = rotator;
        this.managers = managers;
        this.lock = lock;
        this.out = out;
    }

    /// The steps for these keys, or for all keys if none is given. Each step reports its key when it is done.
    public Plan<Consumer<KeyKind>> plan(Set<KeyKind> requested, Mode mode)
            throws InterruptedException {
        RotationProgress.Selection selection = progress.select(requested, mode);
        Set<KeyKind> kinds = selection.all();
        checks.requireReady(kinds);
        if (mode == Mode.AUTOMATIC && !selection.catchingUp().isEmpty()) {
            out.warn(
                    "completing the last rotation on the machines that missed it; use --restart to generate new keys");
        }
        if (progress.pending().stream().anyMatch(kinds::contains)) {
            out.warn(
                    "continuing an unfinished rotation; if keys have leaked since it began, rotate again afterwards");
        }
        return new Plan<>() {
            @Override
            public List<KeyStep> steps() {
                return kinds.stream()
                        .map(kind -> new KeyStep(kind, selection.catchingUp().contains(kind)))
                        .toList();
            }

            @Override
            public void execute(Consumer<KeyKind> rotated) throws InterruptedException {
                lock.run(() -> {
                    checks.requireCurrentFolder(kinds);
                    progress.begin(selection.replaced());
                });
                try {
                    Plan.super.execute(rotated);
                } finally {
                    if (!progress.pending().isEmpty()) {
                        progress.findWarning().ifPresent(out::warn);
                    }
                }
                try {
                    missed.requireNone("the keys were rotated, except on");
                } catch (BeltException.PartlyFailed e) {
                    progress.cluster().lastFailed(List.copyOf(missed.names()));
                    throw e.withDetail(
                                    "these machines accept the old keys until they reconnect to the cluster or you resume the rotation. Earlier backups contain the old keys, so make a new backup now")
                            .withRemedy(RotationProgress.RESUME);
                }
            }
        };
    }

    private final class KeyStep implements Step<Consumer<KeyKind>> {
        private final KeyKind kind;
        private final boolean catchingUp;

        KeyStep(KeyKind kind, boolean catchingUp) {
            this.catchingUp = catchingUp;
            this.kind = kind;
        }

        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "key",
                    kind.word(),
                    Phrase.note(
                            catchingUp
                                    ? "update the machines that missed the rotation"
                                    : kind.effect()));
        }

        @Override
        public void execute(Consumer<KeyKind> rotated) throws InterruptedException {
            out.say("rotating " + kind.word());
            if (kind.locksItself()) {
                boolean everywhere = rotate();
                lock.run(() -> progress.finish(kind, everywhere));
            } else {
                lock.run(() -> {
                    if (progress.isOpen(kind)) {
                        checks.requireCurrentFolder(Set.of(kind));
                        progress.finish(kind, rotate());
                    }
                });
            }
            rotated.accept(kind);
        }

        /// @return whether every machine has the new key
        private boolean rotate() throws InterruptedException {
            boolean everywhere = true;
            try {
                rotator.rotate(kind, catchingUp);
            } catch (BeltException.PartlyFailed e) {
                if (progress.isHalfway(kind) || !(kind.needsOwner() || kind == KeyKind.NODE_CA)) {
                    throw e;
                }
                missed.addAll(e);
                everywhere = false;
            }
            if (!catchingUp) {
                managers.record(kind);
            }
            return everywhere;
        }
    }
}

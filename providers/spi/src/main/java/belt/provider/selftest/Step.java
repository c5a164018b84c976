package belt.provider.selftest;

import belt.core.BeltException;

/// One requirement, and the check of it.
///
/// @param promise the correct behaviour: `lists what it made`
/// @param work the check; may throw a {@link belt.core.BeltException}, which counts as broken
public record Step(String promise, Work work) {
    /// Checks a requirement.
    @FunctionalInterface
    public interface Work {
        Verdict look() throws InterruptedException;
    }

    /// The result of a check.
    public sealed interface Verdict {
        /// The requirement is met.
        record Kept() implements Verdict {}

        /// The requirement is not met.
        ///
        /// @param why the observed behaviour
        record Broken(String why) implements Verdict {}

        /// The check was skipped.
        ///
        /// @param why the reason, for example a capability that the provider does not declare
        record Skipped(String why) implements Verdict {}
    }

    /// A step's requirement with its result.
    public record Finding(String promise, Verdict verdict) {}

    /// Runs the check, and turns its failure into a verdict.
    public Verdict run() throws InterruptedException {
        try {
            return work.look();
        } catch (BeltException e) {
            return new Verdict.Broken(
                    e.getMessage()
                            + " ["
                            + e.code().id()
                            + "]"
                            + e.detail().map(line -> "; " + line).orElse(""));
        }
    }
}

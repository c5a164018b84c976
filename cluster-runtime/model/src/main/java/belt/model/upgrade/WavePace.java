package belt.model.upgrade;

/// How the waves of an upgrade grow, and when they stop.
///
/// @param canary the number of workers that go first and must all succeed; 0 for a single one whose failure counts like any other
/// @param largest the size of the largest wave
/// @param tolerated how many workers may fail
public record WavePace(int canary, int largest, int tolerated) {

    /// After the canaries, a wave is at most one node larger than the number of successes so far.
    public int nextSize(int successes) {
        return Math.min(largest, isCanary(successes) ? canary - successes : successes + 1);
    }

    /// @param successes before the wave in which a worker has failed
    /// @param failures including that worker
    public boolean stops(int successes, int failures) {
        return isCanary(successes) || failures > tolerated;
    }

    private boolean isCanary(int successes) {
        return successes < canary;
    }
}

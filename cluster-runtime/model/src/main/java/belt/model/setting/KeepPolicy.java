package belt.model.setting;

/// Which backups are kept: the newest ones, and the newest one of each recent period that has a backup. All zero keeps everything.
public record KeepPolicy(long last, long daily, long weekly, long monthly) {
    public static final KeepPolicy ALL = ofLast(0);

    public static KeepPolicy ofLast(long count) {
        return new KeepPolicy(count, 0, 0, 0);
    }

    public boolean hasPeriods() {
        return daily > 0 || weekly > 0 || monthly > 0;
    }

    public boolean keepsAll() {
        return last <= 0 && !hasPeriods();
    }

    public long total() {
        return last + daily + weekly + monthly;
    }

    /// The policy of two jobs that add to one series of snapshots.
    public KeepPolicy plus(KeepPolicy other) {
        return keepsAll() || other.keepsAll()
                ? ALL
                : new KeepPolicy(
                        last + other.last,
                        Math.max(daily, other.daily),
                        Math.max(weekly, other.weekly),
                        Math.max(monthly, other.monthly));
    }
}

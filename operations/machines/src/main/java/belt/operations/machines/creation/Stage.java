package belt.operations.machines.creation;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// The progress of a machine from a request to a node. A machine never goes back, unless it vanishes: then it is made
/// again. Which of the later stages there are depends on the {@link Finish}; the last one is its goal.
public enum Stage {
    /// Nothing was requested from the provider, or the request changed nothing.
    PLANNED,
    /// It was requested, and no complete reply came.
    REQUESTED,
    /// The provider reported its id.
    ALLOCATED,
    /// It is active and has an address: the provider's part is done.
    ADDRESSED,
    /// It accepts SSH logins, and its host key is pinned.
    SSH_READY,
    /// Its first boot is over: cloud-init has ended.
    BOOT_DONE,
    /// Kernel settings were applied and read back. Before the engine, which starts with them.
    TUNED,
    /// The engine answers, or none is wanted.
    ENGINE_READY,
    /// It is a node of the cluster.
    JOINED,
    /// Nothing is left to do.
    READY;

    /// As it stands in the journal and in tables: `ssh-ready`.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The stage of this word.
    static Optional<Stage> find(String word) {
        for (Stage stage : values()) {
            if (stage.word().equals(word)) {
                return Optional.of(stage);
            }
        }
        return Optional.empty();
    }

    /// Whether this goal requires only that machines exist.
    public boolean isMade() {
        return compareTo(ADDRESSED) <= 0;
    }

    public boolean isAtLeast(Stage other) {
        return compareTo(other) >= 0;
    }

    /// The one after it; the last itself.
    public Stage next() {
        return Arrays.stream(values())
                .filter(stage -> stage.compareTo(this) > 0)
                .findFirst()
                .orElse(this);
    }
}

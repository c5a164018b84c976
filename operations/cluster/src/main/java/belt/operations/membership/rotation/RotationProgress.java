package belt.operations.membership.rotation;

import belt.operations.workspace.cluster.StagedKeys;
import belt.operations.workspace.state.ClusterState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Which keys an unfinished rotation has replaced, and which remain. Changes require the cluster's lock.
public record RotationProgress(ClusterState cluster, InstantSource clock) {
    /// After this time, a request for all keys is a new request and not a continuation.
    private static final Duration CONTINUATION = Duration.ofDays(1);

    static final String RESUME = "belt cluster rotate-keys --resume";

    private static final String STARTED = "rotation/started";
    private static final String SINCE = "rotation/since";
    private static final String FILE = "rotation/progress";
    private static final String PENDING = "pending ";
    private static final String DONE = "done ";
    private static final String PARTIAL = "partial ";

    /// Empty unless a rotation is unfinished.
    public Set<KeyKind> pending() {
        return read(PENDING);
    }

    /// The keys that were replaced, but not on every machine.
    Set<KeyKind> partial() {
        return read(PARTIAL);
    }

    /// The keys that were replaced recently, including partial ones.
    private Set<KeyKind> done() {
        return isRecent() ? read(DONE) : EnumSet.noneOf(KeyKind.class);
    }

    /// The time at which the rotation began, in epoch milliseconds.
    public String id() {
        return readTime(STARTED).orElse("0");
    }

    private Optional<String> readTime(String file) {
        return cluster.read(file).map(String::strip).filter(text -> text.matches("[0-9]{1,15}"));
    }

    private void writeTime(String file) {
        cluster.writePrivate(file, (clock.millis() + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /// Counts from the first of the finished keys, so that rotating another key does not make them recent again.
    private boolean isRecent() {
        return Instant.ofEpochMilli(Long.parseLong(readTime(SINCE).orElseGet(this::id)))
                .plus(CONTINUATION)
                .isAfter(clock.instant());
    }

    /// Empty unless a rotation is unfinished.
    public Optional<String> findWarning() {
        if (pending().isEmpty()) {
            return partial().isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            "some machines missed a key rotation; once they are back or removed, run: "
                                    + RESUME);
        }
        return Optional.of(
                "a key rotation is unfinished and old keys are still valid; continue it with: "
                        + command());
    }

    /// The command that finishes the rotation.
    String command() {
        return "belt cluster rotate-keys " + KeyKind.words(pending(), " ");
    }

    /// @param all the keys of a run
    /// @param catchingUp those that are only delivered to the machines that missed them
    record Selection(Set<KeyKind> all, Set<KeyKind> catchingUp) {
        Set<KeyKind> replaced() {
            return all.stream()
                    .filter(kind -> !catchingUp.contains(kind))
                    .collect(Collectors.toSet());
        }
    }

    /// @param named empty for all keys that the unfinished rotation has not replaced
    Selection select(Set<KeyKind> named, KeyRotation.Mode mode) {
        Set<KeyKind> all = named.isEmpty() ? EnumSet.allOf(KeyKind.class) : EnumSet.copyOf(named);
        Set<KeyKind> catchingUp = partial();
        if (mode == KeyRotation.Mode.RESUME) {
            all.removeIf(kind -> !catchingUp.contains(kind) && !pending().contains(kind));
        } else if (mode == KeyRotation.Mode.RESTART) {
            catchingUp.clear();
        } else {
            Set<KeyKind> done = done();
            catchingUp.retainAll(done);
            if (named.isEmpty()) {
                all.removeIf(kind -> done.contains(kind) && !catchingUp.contains(kind));
            }
        }
        if (all.contains(KeyKind.OPERATOR_CA) && !catchingUp.contains(KeyKind.OPERATOR_CA)) {
            all.add(KeyKind.OPERATORS);
            catchingUp.remove(KeyKind.OPERATORS);
        }
        catchingUp.retainAll(all);
        return new Selection(all, catchingUp);
    }

    /// @param requested the keys to replace
    void begin(Set<KeyKind> requested) {
        if (requested.isEmpty()) {
            return;
        }
        discardFinishedKeys();
        Set<KeyKind> pending = pending();
        Set<KeyKind> done = done();
        boolean repeated = done.removeAll(requested);
        if (pending.isEmpty() || repeated || !isRecent()) {
            writeTime(STARTED);
        }
        pending.addAll(requested);
        Set<KeyKind> partial = partial();
        partial.removeAll(requested);
        save(pending, partial, done);
        if (done.isEmpty()) {
            writeTime(SINCE);
        }
        requested.forEach(kind -> findStaged(kind).ifPresent(StagedKeys::supersede));
    }

    /// @param everywhere false if some machines were missed
    void finish(KeyKind kind, boolean everywhere) {
        Set<KeyKind> pending = pending();
        Set<KeyKind> partial = partial();
        Set<KeyKind> done = done();
        if (pending.remove(kind)) {
            done.add(kind);
        }
        if (everywhere) {
            partial.remove(kind);
        } else {
            partial.add(kind);
        }
        save(pending, partial, done);
        discardFinishedKeys();
    }

    /// Whether a step that failed on some machines stopped before it had replaced the key on the others.
    boolean isHalfway(KeyKind kind) {
        return findStaged(kind).filter(staged -> staged.findMissed().isEmpty()).isPresent();
    }

    boolean isOpen(KeyKind kind) {
        return pending().contains(kind) || partial().contains(kind);
    }

    private Optional<StagedKeys> findStaged(KeyKind kind) {
        return switch (kind) {
            case SSH -> Optional.of(StagedKeys.ssh(cluster));
            case OPERATOR_CA -> Optional.of(StagedKeys.operatorCa(cluster));
            default -> Optional.empty();
        };
    }

    private void discardFinishedKeys() {
        for (KeyKind kind : KeyKind.values()) {
            findStaged(kind).filter(_ -> !isOpen(kind)).ifPresent(StagedKeys::discard);
        }
    }

    private void save(Set<KeyKind> pending, Set<KeyKind> partial, Set<KeyKind> done) {
        if (pending.isEmpty() && partial.isEmpty()) {
            cluster.delete(FILE);
            cluster.delete(STARTED);
            cluster.delete(SINCE);
        } else {
            cluster.writePrivate(
                    FILE,
                    (lines(DONE, done) + lines(PARTIAL, partial) + lines(PENDING, pending))
                            .getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String lines(String state, Set<KeyKind> kinds) {
        return kinds.stream().map(kind -> state + kind.word() + "\n").collect(Collectors.joining());
    }

    private Set<KeyKind> read(String state) {
        return cluster.read(FILE)
                .orElse("")
                .lines()
                .filter(line -> line.startsWith(state))
                .map(line -> KeyKind.parse(line.substring(state.length())))
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(KeyKind.class)));
    }
}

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

    private static final String STARTED = "rotation/started";
    private static final String FILE = "rotation/progress";
    private static final String PENDING = "pending ";
    private static final String DONE = "done ";

    /// Empty unless a rotation is unfinished.
    public Set<KeyKind> pending() {
        return read(PENDING);
    }

    private Set<KeyKind> done() {
        return isRecent() ? read(DONE) : EnumSet.noneOf(KeyKind.class);
    }

    /// The time at which the rotation began, in epoch milliseconds.
    public String id() {
        return cluster.read(STARTED)
                .map(String::strip)
                .filter(text -> text.matches("[0-9]{1,15}"))
                .orElse("0");
    }

    private boolean isRecent() {
        return Instant.ofEpochMilli(Long.parseLong(id()))
                .plus(CONTINUATION)
                .isAfter(clock.instant());
    }

    /// Empty unless a rotation is unfinished.
    public Optional<String> findWarning() {
        return pending().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "a key rotation is unfinished and old keys are still valid; continue it with: "
                                + command());
    }

    /// The command that finishes the rotation.
    String command() {
        return "belt cluster rotate-keys " + KeyKind.words(pending(), " ");
    }

    /// The keys to rotate.
    ///
    /// @param named empty for all keys that the unfinished rotation has not replaced
    Set<KeyKind> select(Set<KeyKind> named) {
        Set<KeyKind> all = EnumSet.allOf(KeyKind.class);
        all.removeIf(kind -> named.isEmpty() ? done().contains(kind) : !named.contains(kind));
        if (all.contains(KeyKind.OPERATOR_CA)) {
            all.add(KeyKind.OPERATORS);
        }
        return all;
    }

    void begin(Set<KeyKind> requested) {
        discardFinishedKeys();
        Set<KeyKind> pending = pending();
        Set<KeyKind> done = done();
        boolean repeated = done.removeAll(requested);
        if (pending.isEmpty() || repeated || !isRecent()) {
            cluster.writePrivate(STARTED, (clock.millis() + "\n").getBytes(StandardCharsets.UTF_8));
        }
        pending.addAll(requested);
        save(pending, done);
    }

    void finish(KeyKind kind) {
        Set<KeyKind> pending = pending();
        Set<KeyKind> done = done();
        pending.remove(kind);
        done.add(kind);
        save(pending, done);
        discardFinishedKeys();
    }

    private void discardFinishedKeys() {
        if (!pending().contains(KeyKind.SSH)) {
            StagedKeys.ssh(cluster).discard();
        }
        if (!pending().contains(KeyKind.OPERATOR_CA)) {
            StagedKeys.operatorCa(cluster).discard();
        }
    }

    private void save(Set<KeyKind> pending, Set<KeyKind> done) {
        if (pending.isEmpty()) {
            cluster.delete(FILE);
            cluster.delete(STARTED);
        } else {
            cluster.writePrivate(
                    FILE,
                    (lines(DONE, done) + lines(PENDING, pending)).getBytes(StandardCharsets.UTF_8));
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

package belt.operations.membership.tracking;

import belt.client.JsonObject;
import belt.core.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An operation of a cluster. One that an operator's belt makes, node by node, is kept as a label of the cluster,
/// which that belt rewrites while it works; others are the managers' own.
///
/// @param id a number, or what the managers change: `service/web`, `ca`
/// @param state what became of it
/// @param who made it: `ada@laptop`; empty for the managers' own
/// @param command continues it, on any operator's machine
/// @param began when it began; null if the managers do not say
/// @param seen when its belt last reported; null for the managers' own
/// @param progress how far it is: `3 of 50, w4: rebooting`
public record ClusterOperation(
        String id,
        State state,
        String who,
        String command,
        @Nullable Instant began,
        @Nullable Instant seen,
        String progress) {
    /// What became of an operation.
    public enum State {
        RUNNING,
        /// Somebody wants it to end after the current step.
        CANCELLING,
        PAUSED,
        /// Its belt was interrupted, or was not heard of for a minute.
        INTERRUPTED,
        FAILED,
        DONE;

        /// As shown and stored.
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /// Whether somebody works on it.
        public boolean active() {
            return this == RUNNING || this == CANCELLING;
        }

        private static State of(String word) {
            for (State state : values()) {
                if (state.word().equals(word)) {
                    return state;
                }
            }
            return INTERRUPTED;
        }
    }

    /// The labels' prefix. The cluster's history leaves them out.
    public static final String LABEL = "belt.op.";

    private static final Duration SILENCE = Duration.ofMinutes(1);

    /// The label's name.
    String label() {
        return LABEL + id;
    }

    /// The label's value.
    String text() {
        var members = new LinkedHashMap<String, Object>();
        members.put("state", state.word());
        members.put("who", who);
        members.put("command", command);
        members.put("began", String.valueOf(began));
        members.put("seen", String.valueOf(seen));
        members.put("progress", progress);
        return Json.compact(members);
    }

    /// Reads a label. One that is damaged, or of something else, is none.
    static Optional<ClusterOperation> read(String label, String text) {
        String id = label.startsWith(LABEL) ? label.substring(LABEL.length()) : "";
        if (!id.matches("[1-9]\\d{0,8}")) {
            return Optional.empty();
        }
        try {
            JsonObject members = JsonObject.parse(text.getBytes(StandardCharsets.UTF_8));
            return Optional.of(
                    new ClusterOperation(
                            id,
                            State.of(members.text("state")),
                            members.text("who"),
                            members.text("command"),
                            Instant.parse(members.text("began")),
                            Instant.parse(members.text("seen")),
                            members.text("progress")));
        } catch (IOException | DateTimeException _) {
            return Optional.empty();
        }
    }

    ClusterOperation with(State other, Instant now, String how) {
        return new ClusterOperation(id, other, who, command, began, now, how);
    }

    /// As it has to be understood now: a belt that is silent is gone.
    ClusterOperation at(Instant now) {
        boolean silent = seen != null && Duration.between(seen, now).compareTo(SILENCE) > 0;
        return silent && state.active()
                ? new ClusterOperation(id, State.INTERRUPTED, who, command, began, seen, progress)
                : this;
    }

    /// Whether nobody needs to see it any more.
    boolean isOver(Instant now) {
        return !state.active()
                && state != State.INTERRUPTED
                && seen != null
                && Duration.between(seen, now).compareTo(Duration.ofHours(1)) > 0;
    }
}

package belt.model.deploy;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The progress of a deployment or a wait.
///
/// @param applied whether a deployment has made all its changes
/// @param failure set if the stage is {@link Stage#FAILED} or {@link Stage#OVERDUE}
public record Report(Stage stage, boolean applied, List<Line> lines, @Nullable Failure failure) {
    public enum Stage {
        RUNNING,
        /// The deployment waits for its turn.
        QUEUED,
        /// A job is still running after the time limit. The deployment continues when it has completed.
        OVERDUE,
        SUCCEEDED,
        FAILED
    }

    /// @param service empty for notes and warnings
    public record Line(Kind kind, String service, String text) {
        public enum Kind {
            NOTE,
            WARNING,
            STATE,
            DONE,
            FAILED
        }

        public static Line note(String text) {
            return new Line(Kind.NOTE, "", text);
        }

        public static Line warning(String text) {
            return new Line(Kind.WARNING, "", text);
        }
    }

    public Report {
        lines = List.copyOf(lines);
    }

    /// When to look at services again. Writers wait during a look, which takes long for large services.
    public static Duration pauseAfter(Duration look) {
        return Duration.ofMillis(Math.clamp(10 * look.toMillis(), 25, 2_000));
    }

    public boolean hasEnded() {
        return stage == Stage.SUCCEEDED || stage == Stage.FAILED;
    }
}

package belt.control.health;

import belt.core.ShellWords;
import belt.model.health.ClusterProblem;
import belt.model.health.ProblemKind;
import belt.model.health.ServiceCause;
import belt.model.state.ProjectPreview;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

/// Something that is wrong now. It becomes a {@link ClusterProblem} if it lasts.
///
/// @param threshold how long it must last
/// @param progress a counter; the time starts again whenever it changes
record Condition(
        ProblemKind kind,
        String subject,
        String owner,
        String message,
        String command,
        Duration threshold,
        long progress) {
    /// Covers the gap between a change and the orchestrator's reaction.
    static final Duration BRIEF = Duration.ofSeconds(10);

    static final Duration NORMAL = Duration.ofMinutes(1);

    /// For work that is under way, such as an image pull.
    static final Duration SLOW = Duration.ofMinutes(10);

    private static final int MAX_MESSAGE = 400;
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}+");

    static Condition of(ProblemKind kind, String subject, String owner, String message) {
        return new Condition(
                kind, subject, owner, message, "belt why " + ShellWords.quote(owner), NORMAL, 0);
    }

    static Condition of(ProblemKind kind, String service, ServiceCause cause, String message) {
        return new Condition(kind, service, service, message, cause.remedy(service), NORMAL, 0);
    }

    Condition withCommand(String other) {
        return new Condition(kind, subject, owner, message, other, threshold, progress);
    }

    Condition after(Duration other) {
        return new Condition(kind, subject, owner, message, command, other, progress);
    }

    Condition withProgress(long other) {
        return new Condition(kind, subject, owner, message, command, threshold, other);
    }

    /// Nobody is to be called because a preview is broken.
    boolean concerns(ProjectPreview preview) {
        return owner.startsWith(preview.stack() + "_")
                || (kind == ProblemKind.DNS_FAILING
                        && preview.holdings().hosts().contains(subject));
    }

    ClusterProblem.Key key() {
        return new ClusterProblem.Key(kind, subject);
    }

    ClusterProblem toProblem(Instant since) {
        String text =
                message.length() > MAX_MESSAGE ? message.substring(0, MAX_MESSAGE) + "…" : message;
        return new ClusterProblem(
                kind,
                subject,
                owner,
                CONTROL.matcher(text).replaceAll(" "),
                command,
                since.truncatedTo(ChronoUnit.SECONDS));
    }
}

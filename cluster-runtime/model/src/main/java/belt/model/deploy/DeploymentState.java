package belt.model.deploy;

import belt.model.ResourceAccess;
import belt.model.ResourceType;
import belt.model.Revision;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How far a deployment is. It is stored under the deployment's ID, and changes in the same transaction as each step's object.
///
/// @param next the index of the next step; while it is undone, of the step that was undone last
/// @param failure set from {@link Phase#UNDOING} on
public record DeploymentState(
        Header header, Phase phase, int next, Traces traces, @Nullable Failure failure) {
    public static final ResourceType<DeploymentState> KIND =
            new ResourceType<>(
                    "deployment",
                    DeploymentState.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.LEADER));

    /// The first part of the IDs in `belt op`.
    public static final String OPERATION = "deployment";

    private static final int MAX_NOTICES = 50;
    private static final int SHORT_ID = 8;

    public enum Phase {
        QUEUED,
        APPLYING,
        VERIFYING,
        UNDOING,
        SUCCEEDED,
        FAILED
    }

    /// @param order the store's version at submission
    /// @param attributed whether the history shows its changes as one entry
    /// @param parts the number of its {@link DeploymentPart}s
    /// @param incarnation that of the cluster at submission; empty if it was never restored from a backup
    /// @param revision of the release that it deploys or restores
    public record Header(
            String stack,
            DeploymentKind kind,
            String who,
            String command,
            long order,
            boolean attributed,
            int steps,
            int parts,
            String incarnation,
            Revision revision) {}

    /// What the steps have done that cannot be derived from the store.
    ///
    /// @param stopped the services that were stopped to replace a network or data, and start again after a failure
    /// @param claimed the volumes that were claimed
    /// @param finishedRelease the deployment that was marked as finished; empty if none
    public record Traces(
            List<String> stopped,
            List<String> claimed,
            String finishedRelease,
            List<Report.Line> notices) {
        public static final Traces NONE = new Traces(List.of(), List.of(), "", List.of());
    }

    /// The ID that `belt op` shows.
    public static String operation(String id) {
        return OPERATION + "/" + id.substring(0, Math.min(SHORT_ID, id.length()));
    }

    public boolean hasEnded() {
        return phase == Phase.SUCCEEDED || phase == Phase.FAILED;
    }

    public DeploymentState in(Phase other) {
        return new DeploymentState(header, other, next, traces, failure);
    }

    public DeploymentState at(int step) {
        return new DeploymentState(header, phase, step, traces, failure);
    }

    public DeploymentState advanced() {
        return at(next + 1);
    }

    public DeploymentState failing(Failure cause) {
        return new DeploymentState(header, Phase.UNDOING, next, traces, cause);
    }

    public DeploymentState withStopped(String service) {
        return with(
                new Traces(
                        plus(traces.stopped, service),
                        traces.claimed,
                        traces.finishedRelease,
                        traces.notices));
    }

    public DeploymentState withoutStopped() {
        return with(new Traces(List.of(), traces.claimed, traces.finishedRelease, traces.notices));
    }

    public DeploymentState withClaimed(String volume) {
        return with(
                new Traces(
                        traces.stopped,
                        plus(traces.claimed, volume),
                        traces.finishedRelease,
                        traces.notices));
    }

    public DeploymentState withFinishedRelease(String deployment) {
        return with(new Traces(traces.stopped, traces.claimed, deployment, traces.notices));
    }

    public DeploymentState noting(Report.Line notice) {
        return traces.notices.size() >= MAX_NOTICES
                ? this
                : with(
                        new Traces(
                                traces.stopped,
                                traces.claimed,
                                traces.finishedRelease,
                                plus(traces.notices, notice)));
    }

    private DeploymentState with(Traces other) {
        return new DeploymentState(header, phase, next, other, failure);
    }

    private static <T> List<T> plus(List<T> list, T element) {
        return Stream.concat(list.stream(), Stream.of(element)).distinct().toList();
    }
}

package belt.model.upgrade;

import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeOperations;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The leader's work to give workers another beltd. It lists only the present wave and the failures: the nodes' descriptions say who is
/// still to be upgraded.
///
/// @param standing whether it is done and still applies to workers that return or join
/// @param progressAt when the wave last changed, or a wait began; timeouts count from here
/// @param successes the number of workers that were upgraded before the present wave
/// @param upgraded the same, including those of the present wave
/// @param remaining how many reachable workers were left when the present wave began, not counting that wave
/// @param note what it waits for, or why it has stopped; may be empty
public record WorkerUpgrade(
        Terms terms,
        State state,
        boolean standing,
        Instant progressAt,
        List<Member> wave,
        int successes,
        int upgraded,
        int remaining,
        List<Failure> failures,
        String note) {

    public static final ResourceType<WorkerUpgrade> KIND =
            new ResourceType<>(
                    "upgrade",
                    WorkerUpgrade.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.LEADER));

    /// What never changes.
    ///
    /// @param who the operator who asked for it
    /// @param command the command that asked for it; only displayed
    /// @param replaced the digests that workers ran at the start. A node with any other build was given it later, on purpose
    /// @param incarnation that of the cluster at the start; empty if it was never restored from a backup
    public record Terms(
            String who,
            String command,
            List<Bundle> bundles,
            List<String> replaced,
            WavePace pace,
            Duration timeout,
            String incarnation) {

        public Terms {
            bundles = List.copyOf(bundles);
            replaced = List.copyOf(replaced);
        }
    }

    public enum State {
        RUNNING,
        DONE,
        FAILED,
        CANCELLED
    }

    /// @param restarting whether the node has staged the bundle, and was told to switch to it
    public record Member(NodeId node, String hostname, boolean restarting) {}

    /// Workers that have failed for one reason.
    ///
    /// @param log the end of the first one's log; may be empty
    public record Failure(String reason, String log, List<Member> members) {
        public Failure {
            members = List.copyOf(members);
        }
    }

    public WorkerUpgrade {
        wave = List.copyOf(wave);
        failures = List.copyOf(failures);
    }

    public static WorkerUpgrade begun(Terms terms, Instant now) {
        return new WorkerUpgrade(
                terms, State.RUNNING, false, now, List.of(), 0, 0, 0, List.of(), "");
    }

    /// It has no bundles, and only reserves its name.
    public static WorkerUpgrade cancelledBeforeStart(
            String who, String command, String note, Instant now) {
        var terms =
                new Terms(
                        who,
                        command,
                        List.of(),
                        List.of(),
                        new WavePace(0, 1, 0),
                        Duration.ZERO,
                        "");
        return new WorkerUpgrade(
                terms, State.CANCELLED, false, now, List.of(), 0, 0, 0, List.of(), note);
    }

    /// The ID by which `belt op` knows the upgrade of this name. It also announces the restarts of its nodes.
    public static String operationId(String name) {
        return KIND.name() + "/" + name;
    }

    /// Whether the node's restart was announced by the leader, and not by a command.
    public static boolean restarts(NodeOperations node) {
        String restart = node.restart();
        return restart != null && restart.startsWith(operationId(""));
    }

    /// Whether nodes may install its bundles.
    public boolean isInForce() {
        return state == State.RUNNING || standing;
    }

    /// Whether another upgrade has to wait for it.
    public boolean isBusy() {
        return state == State.RUNNING || !wave.isEmpty();
    }

    public List<String> digests() {
        return terms.bundles().stream().map(Bundle::digest).toList();
    }

    /// The bundle that a node can install by itself.
    public Optional<Bundle> findBundle(Node node) {
        return terms.bundles().stream()
                .filter(each ->
                        each.architecture().equals(node.description().platform().architecture())
                                && each.setup().equals(node.description().installed().setup()))
                .findFirst();
    }

    public List<Member> failed() {
        return failures.stream().flatMap(each -> each.members().stream()).toList();
    }

    public WorkerUpgrade withoutStanding() {
        return new WorkerUpgrade(
                terms,
                state,
                false,
                progressAt,
                wave,
                successes,
                upgraded,
                remaining,
                failures,
                note);
    }
}

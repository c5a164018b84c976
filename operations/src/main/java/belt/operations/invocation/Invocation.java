package belt.operations.invocation;

import belt.core.StopRequest;
import belt.operations.state.Access;
import belt.operations.state.ClusterState;
import belt.operations.state.Workspace;
import java.util.List;
import java.util.Optional;

/// The session in which an operation runs: its environment, and how the operator wants it done.
///
/// @param environment the computer that it runs on
/// @param out where messages go
/// @param prompt answers questions
/// @param interrupts asks the operation to stop after the current step
/// @param access whether anything may be changed
/// @param limits how much is done at once, and for how long
/// @param selection what to work on
/// @param strictHostKeys whether the operator has to confirm unknown host keys
/// @param command the words that run it, with the command's own options, for messages and the cluster's history
/// @param connections what it keeps open until it ends
public record Invocation(
        Environment environment,
        Reporter out,
        Prompt prompt,
        StopRequest interrupts,
        Access access,
        Limits limits,
        Selection selection,
        boolean strictHostKeys,
        List<String> command,
        Connections connections) {
    public Invocation {
        command = List.copyOf(command);
    }

    /// What the operator wants to work on.
    ///
    /// @param cluster its name; empty = the one in use
    /// @param nodes selectors of the nodes to query; empty = any that answers
    public record Selection(Optional<String> cluster, List<String> nodes) {
        public Selection {
            nodes = List.copyOf(nodes);
        }
    }

    /// The same in another environment.
    public Invocation with(Environment changed) {
        return with(changed, out);
    }

    /// The same without messages, for work in the background of something that is shown.
    public Invocation silent() {
        return with(environment, Reporter.SILENT);
    }

    private Invocation with(Environment changed, Reporter reporter) {
        return new Invocation(
                changed,
                reporter,
                prompt,
                interrupts,
                access,
                limits,
                selection,
                strictHostKeys,
                command,
                connections);
    }

    /// Whether only the plan is asked for.
    public boolean planning() {
        return !access.writes();
    }

    /// The folder `.belt/` that belongs to the working directory.
    public Workspace workspace() {
        return Workspace.find(environment.directory(), access);
    }

    /// The cluster to work on.
    public ClusterState cluster() {
        return workspace().current(selection.cluster());
    }
}

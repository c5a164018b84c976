package belt.operations.workspace.invocation;

import belt.core.StopRequest;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import java.util.List;
import java.util.Optional;

/// The session in which an operation runs: its environment, and how the operator wants it done. A command begins with a
/// {@link CommandSession}, and narrows it to one cluster once it knows which.
public interface Invocation {
    /// What the operator wants to work on.
    ///
    /// @param cluster its name; empty = the one in use
    /// @param nodes selectors of the nodes to query; empty = any that answers
    record Selection(Optional<String> cluster, List<String> nodes) {
        public Selection {
            nodes = List.copyOf(nodes);
        }
    }

    /// The computer that it runs on.
    Environment environment();

    /// Where messages go.
    Reporter out();

    Prompt prompt();

    /// Asks the operation to stop after the current step.
    StopRequest interrupts();

    /// Whether anything may be changed.
    Access access();

    /// How much is done at once, and for how long.
    Limits limits();

    Selection selection();

    /// Whether the operator has to confirm unknown host keys.
    boolean strictHostKeys();

    /// The words that run it, with the command's own options, for messages and the cluster's history.
    List<String> command();

    /// What it keeps open until it ends.
    Connections connections();

    /// The same in another environment.
    default Invocation with(Environment changed) {
        return CommandSession.like(this, changed, out());
    }

    /// The same without messages, for work in the background of something that is shown.
    default Invocation silent() {
        return CommandSession.like(this, environment(), Reporter.SILENT);
    }

    /// Whether only the plan is asked for.
    default boolean planning() {
        return !access().writes();
    }

    /// The folder `.belt/` that belongs to the working directory.
    default Workspace workspace() {
        return environment().workspace(access());
    }

    /// The cluster to work on.
    default ClusterState cluster() {
        return environment().cluster(access(), selection().cluster());
    }
}

package belt.playbooks.connection;

import belt.core.StopRequest;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.step.Step;
import java.time.Duration;
import java.util.List;

/// What a playbook needs from a node. Thread-safe: tasks of other nodes may be delegated to it.
public interface NodeConnection {
    /// The address and the login account.
    SshTarget target();

    /// Logs in, unless that is done. A failure here is one of the node, not of a task.
    default void open() throws InterruptedException {}

    /// Ends the login; the next command gets a new one.
    default void close() {}

    AnsibleFacts facts() throws InterruptedException;

    /// Runs a command to its end. A non-zero exit code is a result, not an exception.
    ExecResult run(RemoteCommand command) throws InterruptedException;

    /// The same for a short script of belt itself, without input, that leaves nothing running.
    ExecResult look(RemoteCommand command) throws InterruptedException;

    /// Executes steps in order.
    ///
    /// @param stop checked before each step
    void carryOut(List<Step> steps, StopRequest stop) throws InterruptedException;

    /// Waits until the node runs commands, with a new login if the connection broke.
    ///
    /// @throws belt.core.BeltException.OperationFailed if it does not within the limit
    void await(Duration limit, StopRequest stop) throws InterruptedException;

    /// Restarts the node and waits until it runs commands again.
    ///
    /// @throws belt.core.BeltException.OperationFailed if it does not within the limit
    void reboot(Duration limit, StopRequest stop) throws InterruptedException;
}

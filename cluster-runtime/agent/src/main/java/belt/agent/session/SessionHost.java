package belt.agent.session;

import belt.api.Message;
import belt.api.SessionMessage;
import belt.api.SessionMessage.ManagerAddress;
import java.util.List;

/// The owner of a session. Called on the transport's threads, in the order of events on one stream, without any lock of
/// the session; it must not block.
public interface SessionHost {
    /// The greeting: the node's description and the current state of all its tasks.
    SessionMessage.Hello hello();

    /// The session is open.
    void connected(SessionMessage.Welcome welcome);

    /// A message that the session does not handle itself.
    void received(Message message);

    /// The list of managers changed.
    void managers(List<ManagerAddress> managers);

    /// The session is lost; it reconnects automatically.
    void disconnected(String why);
}

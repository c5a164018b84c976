package belt.control.dispatcher;

import belt.api.Message;
import belt.model.NodeId;
import java.util.function.Consumer;

/// A node's stream that passes on what is sent, and stays open.
record FakeLink(NodeId nodeId, Consumer<Message> receiver) implements NodeLink {
    @Override
    public String remoteAddress() {
        return "10.0.0.1";
    }

    @Override
    public void send(Message message) {
        receiver.accept(message);
    }

    @Override
    public void close() {}
}

package belt.agent.session;

import belt.api.Message;

/// An open stream to a manager.
public interface Link {
    /// Queues a message without waiting. Messages sent after the stream has closed are dropped.
    void send(Message message);

    /// Waits until the stream can take more data; for senders of large amounts. Returns at once when it is closed.
    void awaitWritable() throws InterruptedException;

    /// How many messages have arrived, including those that the listener has not received yet.
    long arrived();

    /// Closes the stream once all queued messages are sent.
    void close();
}

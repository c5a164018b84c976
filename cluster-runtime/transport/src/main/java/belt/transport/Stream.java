package belt.transport;

import belt.pki.Member;

/// One connection between two nodes that carries frames in both directions, each in its order. All methods may be called
/// by any thread, callbacks included, and none of them blocks.
public interface Stream {
    /// The first kind that is kept for the transport itself: frames of the layers above have smaller ones (as unsigned
    /// numbers, 0 to 239).
    int FIRST_RESERVED_KIND = 0xF0;

    /// The other end of the stream.
    Peer peer();

    /// Names a peer without a certificate, once the listener knows which member it is. From then on the peer may send as
    /// long frames as any other member.
    void identify(Member member);

    /// Queues a frame. Several frames that are sent close together leave in one TLS record. The array is not copied and
    /// must not be changed afterwards.
    ///
    /// @param kind what the payload is; below {@link #FIRST_RESERVED_KIND}
    /// @return false if the stream has ended or just ended because too much was waiting; the frame is dropped then
    /// @throws belt.core.BeltException.OperationFailed `transport.frame-too-large`
    boolean send(byte kind, byte[] payload);

    /// Whether few enough bytes are waiting to be sent. Senders of much data should stop at false and continue at
    /// {@link StreamListener#onWritable}; this is not enforced.
    boolean isWritable();

    /// Bytes sent here that have not reached the kernel yet.
    long unsentBytes();

    /// How many frames were read, including those that still wait for the listener.
    long framesRead();

    /// Whether frames can still be sent.
    boolean isOpen();

    /// Sends the queued frames, then ends the stream. The listener is notified.
    void close();
}

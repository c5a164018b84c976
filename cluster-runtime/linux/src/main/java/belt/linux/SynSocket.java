package belt.linux;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Sends the first packet of TCP connections over IPv4, once each, and collects the answers. The kernel resets what is
/// accepted, so no program at the other end sees a connection. No call blocks. For one thread at a time.
public final class SynSocket implements AutoCloseable {
    private static final byte TCP = 6;
    private static final int PSEUDO_HEADER_BYTES = 12;
    private static final int HEADER_BYTES = 20;
    private static final int TCP_AT = 20;
    private static final byte SYN = 0x02;
    private static final byte RESET = 0x04;
    private static final byte ACK = 0x10;

    private final RawSocket socket = new RawSocket(RawSocket.INET, RawSocket.RAW, TCP);

    /// Receives what comes to a range of ports.
    ///
    /// @throws BeltException.OperationFailed without the right to raw sockets
    public SynSocket(int firstPort, int lastPort) {
        socket.filter(
                new int[][] {
                    {0x28, 0, 0, TCP_AT + 2}, // load the destination port
                    {0x35, 0, 2, firstPort},
                    {0x25, 1, 0, lastPort},
                    {0x06, 0, 0, TCP_AT + HEADER_BYTES}, // accept
                    {0x06, 0, 0, 0}
                });
    }

    /// @param sequence that of the packet which is answered
    /// @param accepted false if nothing listens on the port
    public record Answer(int sequence, boolean accepted) {}

    /// @param from the address that the kernel chooses for this target, and any port of the range
    public void send(InetSocketAddress from, InetSocketAddress to, int sequence) {
        send(from, to, sequence, SYN);
    }

    /// Aborts an attempt that got no answer, so that connection tracking forgets it on every machine that it reached.
    ///
    /// @param sequence as given to {@link #send}
    public void abort(InetSocketAddress from, InetSocketAddress to, int sequence) {
        send(from, to, sequence + 1, RESET);
    }

    private void send(InetSocketAddress from, InetSocketAddress to, int sequence, byte flags) {
        byte[] target = to.getAddress().getAddress();
        ByteBuffer summed = ByteBuffer.allocate(PSEUDO_HEADER_BYTES + HEADER_BYTES);
        summed.put(from.getAddress().getAddress())
                .put(target)
                .putShort(TCP)
                .putShort((short) HEADER_BYTES);
        summed.putShort((short) from.getPort())
                .putShort((short) to.getPort())
                .putInt(sequence)
                .putInt(0);
        summed.put((byte) (HEADER_BYTES / 4 << 4)).put(flags).putShort(Short.MAX_VALUE);
        summed.putShort(RawSocket.checksum(summed, 0));
        socket.send(
                ByteBuffer.allocate(HEADER_BYTES).put(0, summed, PSEUDO_HEADER_BYTES, HEADER_BYTES),
                target);
    }

    /// The answers that have arrived since the last call.
    public List<Answer> receive() {
        var answers = new ArrayList<Answer>();
        for (ByteBuffer in = socket.receive(); in != null; in = socket.receive()) {
            byte flags = in.get(TCP_AT + 13);
            if ((flags & ACK) != 0 && (flags & (SYN | RESET)) != 0) {
                answers.add(new Answer(in.getInt(TCP_AT + 8) - 1, (flags & SYN) != 0));
            }
        }
        return answers;
    }

    @Override
    public void close() {
        socket.close();
    }
}

package belt.linux;

import belt.core.BeltException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// A socket of a kind that Java lacks, in the network namespace of the thread that opened it. No call blocks. For one
/// thread at a time.
final class RawSocket implements AutoCloseable {
    static final int RAW = 3;
    static final int DATAGRAMS = 2;
    static final short INET = 2;

    private static final int NONBLOCKING_CLOSE_ON_EXEC = 0x800 | 0x80000;
    private static final int LEVEL_SOCKET = 1;
    private static final int ATTACH_FILTER = 26;
    private static final int FORCE_SEND_BUFFER = 32;
    private static final int FORCE_RECEIVE_BUFFER = 33;

    /// Packets to dead machines count against the buffer while the kernel looks for their MAC addresses, and answers wait
    /// there for a process that is slow.
    private static final int BUFFER_BYTES = 4 << 20;

    private static final int MAX_PACKET_BYTES = 128;
    private static final int MAX_ADDRESS_BYTES = 20;

    private final Arena arena = Arena.ofAuto();
    private final MemorySegment packet = arena.allocate(MAX_PACKET_BYTES);
    private final MemorySegment address = arena.allocate(MAX_ADDRESS_BYTES, Integer.BYTES);
    private final MemorySegment addressLength = arena.allocate(ValueLayout.JAVA_INT);
    private final int descriptor;

    /// @throws BeltException.OperationFailed without the right to raw sockets
    RawSocket(int family, int type, int protocol) {
        descriptor = Sockets.open(family, type | NONBLOCKING_CLOSE_ON_EXEC, protocol);
        if (descriptor < 0) {
            throw refused(descriptor);
        }
        // refused in a user namespace, where the usual size has to do
        Sockets.set(descriptor, LEVEL_SOCKET, FORCE_SEND_BUFFER, number(BUFFER_BYTES));
        Sockets.set(descriptor, LEVEL_SOCKET, FORCE_RECEIVE_BUFFER, number(BUFFER_BYTES));
    }

    private MemorySegment number(int value) {
        return arena.allocateFrom(ValueLayout.JAVA_INT, value);
    }

    /// Closes the socket if the kernel refuses.
    void set(int level, int option, int value) {
        require(Sockets.set(descriptor, level, option, number(value)));
    }

    /// Receives only what a program of classic BPF accepts. Closes the socket if the kernel refuses.
    ///
    /// @param steps each an operation, a jump if true, a jump if false, and an operand
    void filter(int[][] steps) {
        MemorySegment code = arena.allocate(ValueLayout.JAVA_LONG, steps.length);
        ByteBuffer out = code.asByteBuffer().order(ByteOrder.nativeOrder());
        for (int[] step : steps) {
            out.putShort((short) step[0]).put((byte) step[1]).put((byte) step[2]).putInt(step[3]);
        }
        MemorySegment program = arena.allocate(ValueLayout.ADDRESS, 2);
        program.set(ValueLayout.JAVA_SHORT, 0, (short) steps.length);
        program.setAtIndex(ValueLayout.ADDRESS, 1, code);
        require(Sockets.set(descriptor, LEVEL_SOCKET, ATTACH_FILTER, program));
    }

    private void require(int result) {
        if (result < 0) {
            close();
            throw refused(result);
        }
    }

    private static BeltException refused(int result) {
        return new BeltException.OperationFailed(
                LinuxProblem.NATIVE, "a socket for probes cannot be opened: errno " + -result);
    }

    /// Sends to an IPv4 address. A packet that the kernel refuses is lost like any other.
    void send(ByteBuffer content, byte[] to) {
        sendTo(content, socketAddress(INET).put(4, to));
    }

    /// An empty socket address of a family, to be filled in for {@link #sendTo}.
    static ByteBuffer socketAddress(short family) {
        return ByteBuffer.allocate(MAX_ADDRESS_BYTES)
                .order(ByteOrder.nativeOrder())
                .putShort(0, family);
    }

    void sendTo(ByteBuffer content, ByteBuffer socketAddress) {
        packet.asByteBuffer().put(0, content, 0, content.capacity());
        address.asByteBuffer().put(0, socketAddress, 0, socketAddress.capacity());
        Sockets.send(descriptor, packet.asSlice(0, content.capacity()), address);
    }

    /// The beginning of the next packet that has arrived, valid until the next call; null if there is none.
    @Nullable ByteBuffer receive() {
        return Sockets.receive(descriptor, packet.fill((byte) 0)) > 0
                ? packet.asByteBuffer()
                : null;
    }

    /// As {@link #receive}, and fills in a {@link #socketAddress} with the packet's origin.
    @Nullable ByteBuffer receiveFrom(ByteBuffer origin) {
        addressLength.set(ValueLayout.JAVA_INT, 0, MAX_ADDRESS_BYTES);
        if (Sockets.receiveFrom(descriptor, packet.fill((byte) 0), address, addressLength) <= 0) {
            return null;
        }
        origin.put(0, address.asByteBuffer(), 0, MAX_ADDRESS_BYTES);
        return packet.asByteBuffer();
    }

    /// RFC 1071, of an even number of bytes from a position to the end.
    static short checksum(ByteBuffer bytes, int from) {
        int sum = 0;
        for (int at = from; at < bytes.capacity(); at += 2) {
            sum += bytes.getChar(at);
            sum = (sum & 0xffff) + (sum >>> 16);
        }
        return (short) ~sum;
    }

    @Override
    public void close() {
        Native.close(descriptor);
    }
}

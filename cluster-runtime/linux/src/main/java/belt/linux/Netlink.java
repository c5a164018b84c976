package belt.linux;

import belt.core.BeltException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// A netlink socket to the kernel's netfilter subsystem, in the network namespace of the thread that opened it.
final class Netlink implements AutoCloseable {
    static final int REQUEST = 1;
    static final int ACKNOWLEDGE = 4;
    static final int DUMP = 0x300;

    private static final int FAMILY = 16;
    private static final int RAW_CLOSE_ON_EXEC = 3 | 0x80000;
    private static final int NETFILTER = 12;
    private static final int HEADER = 16;
    private static final int FILTER_HEADER = 4;
    private static final int ERROR = 2;
    private static final int DONE = 3;
    private static final int ENOENT = 2;

    /// The kernel's replies to a dump are at most half as large.
    private static final int BUFFER = 1 << 16;

    private final Arena arena = Arena.ofShared();
    private final MemorySegment buffer = arena.allocate(BUFFER);
    private final int descriptor;

    Netlink() {
        descriptor = check(Sockets.open(FAMILY, RAW_CLOSE_ON_EXEC, NETFILTER), "socket");
    }

    private static int check(int result, String call) {
        if (result < 0) {
            throw new BeltException.OperationFailed(
                    LinuxProblem.NATIVE, "netlink: " + call + " failed with error " + -result);
        }
        return result;
    }

    /// Sends a request, and passes on the attributes of each reply.
    ///
    /// @param type subsystem and message
    /// @param family of addresses; 0 = all
    /// @param attributes in the kernel's format
    void ask(int type, int flags, int family, byte[] attributes, Consumer<ByteBuffer> answers) {
        int length = HEADER + FILTER_HEADER + attributes.length;
        ByteBuffer message = ByteBuffer.allocate(length).order(ByteOrder.nativeOrder());
        message.putInt(length).putShort((short) type).putShort((short) (REQUEST | flags));
        message.put(HEADER, (byte) family);
        message.position(HEADER + FILTER_HEADER).put(attributes);
        MemorySegment.copy(message.array(), 0, buffer, ValueLayout.JAVA_BYTE, 0, length);
        check(Sockets.send(descriptor, buffer.asSlice(0, length), MemorySegment.NULL), "send");
        boolean more = true;
        while (more) {
            int count = check(Sockets.receive(descriptor, buffer), "recv");
            var all = buffer.asSlice(0, count).asByteBuffer().order(ByteOrder.nativeOrder());
            while (more && all.remaining() >= HEADER) {
                more = read(all, answers);
            }
        }
    }

    /// @return whether more replies follow
    private static boolean read(ByteBuffer all, Consumer<ByteBuffer> answers) {
        int start = all.position();
        int length = all.getInt(start);
        int type = all.getShort(start + 4);
        all.position(Math.min(all.limit(), start + aligned(length)));
        if (type == DONE) {
            return false;
        }
        if (type == ERROR) {
            int error = -all.getInt(start + HEADER);
            if (error != 0 && error != ENOENT) { // an object that is gone is no error
                check(-error, "a request");
            }
            return false;
        }
        int skipped = HEADER + FILTER_HEADER;
        answers.accept(all.slice(start + skipped, length - skipped).order(ByteOrder.nativeOrder()));
        return true;
    }

    private static int aligned(int length) {
        return (length + 3) & ~3;
    }

    /// Attributes by their type.
    static Map<Integer, ByteBuffer> attributes(ByteBuffer all) {
        var found = new HashMap<Integer, ByteBuffer>();
        forEach(all, found::put);
        return found;
    }

    /// An attribute with a text, in the kernel's format.
    static byte[] attribute(int type, String text) {
        byte[] value = (text + '\0').getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(aligned(4 + value.length))
                .order(ByteOrder.nativeOrder())
                .putShort((short) (4 + value.length))
                .putShort((short) type)
                .put(value)
                .array();
    }

    /// Passes on the type and value of each attribute; in a list all have the same type.
    static void forEach(ByteBuffer all, BiConsumer<Integer, ByteBuffer> each) {
        int at = 0;
        while (at + 4 <= all.limit()) {
            int length = all.getShort(at) & 0xffff;
            int type = all.getShort(at + 2) & 0x3fff;
            each.accept(type, all.slice(at + 4, length - 4).order(ByteOrder.nativeOrder()));
            at += aligned(length);
        }
    }

    @Override
    public void close() {
        Native.close(descriptor);
        arena.close();
    }
}

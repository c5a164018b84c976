package belt.provision.ssh;

import com.jcraft.jsch.Compression;
import java.util.Arrays;
import java.util.zip.Deflater;

/// Compresses outgoing packets as `ssh -C` does. JSch's own class uses only Huffman coding, which saves half as much on scripts. Packet sizes
/// can reveal a secret to a third party who chooses other data in the stream, so do not use it for forwarded traffic.
public final class PacketDeflater implements Compression {
    /// The least room that JSch reserves for padding and the MAC. The array must not grow without need: JSch fills it with the next data, and
    /// sshd drops packets above its limit.
    private static final int TRAILER_BYTES = 52;

    private final Deflater deflater = new Deflater();

    @Override
    public void init(int type, int level) {}

    @Override
    public byte[] compress(byte[] packet, int start, int[] end) {
        // far above zlib's worst case, so that one call flushes everything
        byte[] packed = new byte[end[0] + end[0] / 4 + 64];
        deflater.setInput(packet, start, end[0] - start);
        int size = deflater.deflate(packed, 0, packed.length, Deflater.SYNC_FLUSH);
        end[0] = start + size;
        byte[] result =
                packet.length < end[0] + TRAILER_BYTES
                        ? Arrays.copyOf(packet, end[0] + 2 * TRAILER_BYTES)
                        : packet;
        System.arraycopy(packed, 0, result, start, size);
        return result;
    }

    @Override
    public byte[] uncompress(byte[] packet, int start, int[] length) {
        throw new UnsupportedOperationException("incoming packets are not compressed");
    }

    @Override
    public void end() {
        deflater.end();
    }
}

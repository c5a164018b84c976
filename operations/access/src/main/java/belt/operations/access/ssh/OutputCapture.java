package belt.operations.access.ssh;

import belt.core.BeltException;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// What a command printed to one of its streams: the checksum of all of it, and its text up to a limit. Of a longer one
/// the beginning and the end are kept. Thread-safe.
public final class OutputCapture extends OutputStream {
    private final int half;
    private final ByteArrayOutputStream head = new ByteArrayOutputStream(0);
    private final MessageDigest digest = sha256();
    private byte @Nullable [] ring;
    private long total;
    private @Nullable String checksum;

    /// @param limit how many bytes are kept, at least 2
    public OutputCapture(int limit) {
        this.half = limit / 2;
    }

    @Override
    public synchronized void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        digest.update(bytes, offset, length);
        int first = Math.min(length, half - head.size());
        head.write(bytes, offset, first);
        total += first;
        int from = offset + Math.max(first, length - half); // what the ring would overwrite at once
        total += from - offset - first;
        for (int i = from; i < offset + length; i++) {
            if (ring == null) {
                ring = new byte[half];
            }
            ring[(int) ((total - half) % half)] = bytes[i];
            total++;
        }
    }

    /// How many bytes it printed.
    public synchronized long total() {
        return total;
    }

    /// How many of them, in the middle, were not kept.
    public synchronized long dropped() {
        return Math.max(0, total - 2L * half);
    }

    /// The SHA-256 checksum of all of it. Nothing may be written afterwards.
    public synchronized String checksum() {
        if (checksum == null) {
            checksum = HexFormat.of().formatHex(digest.digest());
        }
        return checksum;
    }

    /// The beginning, up to the bytes that were dropped.
    public synchronized byte[] beginning() {
        if (dropped() > 0) {
            return head.toByteArray();
        }
        byte[] all = new byte[(int) total];
        System.arraycopy(head.toByteArray(), 0, all, 0, head.size());
        if (ring != null) {
            System.arraycopy(ring, 0, all, head.size(), all.length - head.size());
        }
        return all;
    }

    /// What follows the bytes that were dropped; empty if none were.
    public synchronized byte[] end() {
        if (dropped() == 0 || ring == null) {
            return new byte[0];
        }
        int start = (int) ((total - half) % half);
        byte[] end = new byte[half];
        System.arraycopy(ring, start, end, 0, half - start);
        System.arraycopy(ring, 0, end, half - start, start);
        return end;
    }

    /// Whether it is no text: it has a zero byte, or its beginning is not UTF-8.
    public boolean isBinary() {
        byte[] beginning = beginning();
        for (byte each : beginning) {
            if (each == 0) {
                return true;
            }
        }
        int cut = dropped() > 0 ? startOfLastCharacter(beginning) : beginning.length;
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(beginning, 0, cut));
            return false;
        } catch (CharacterCodingException _) {
            return true;
        }
    }

    /// The limit may have cut a character of several bytes.
    private static int startOfLastCharacter(byte[] bytes) {
        int at = bytes.length;
        while (at > 0 && (bytes[at - 1] & 0xC0) == 0x80) {
            at--;
        }
        return Math.max(0, at - 1);
    }

    /// As UTF-8, with a line in place of what was dropped.
    public String text() {
        String text = new String(beginning(), StandardCharsets.UTF_8);
        return dropped() == 0
                ? text
                : text
                        + "\n[… "
                        + dropped()
                        + " bytes omitted …]\n"
                        + new String(end(), StandardCharsets.UTF_8);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new BeltException.Bug("every Java has SHA-256", e);
        }
    }
}

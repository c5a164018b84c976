package belt.core.tar;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/// Writes a tar archive (POSIX pax) to a stream. Entries belong to root unless stated otherwise.
public final class TarOutput {
    static final int BLOCK = 512;
    private static final int NAME_BYTES = 100;
    private static final long MAX_OCTAL = 077_777_777_777L;

    private final OutputStream out;
    private final String ownerName;
    private int uid;
    private int gid;

    /// Writes numeric owners only, as Docker does for a build context.
    public TarOutput(OutputStream out) {
        this(out, "");
    }

    private TarOutput(OutputStream out, String ownerName) {
        this.out = out;
        this.ownerName = ownerName;
    }

    /// Also writes `root` as the user and group name of each entry, and ends checksums with two spaces. The digest of the `hello` image
    /// depends on these bytes.
    public static TarOutput withOwnerNames(OutputStream out) {
        return new TarOutput(out, "root");
    }

    /// Copies an entry of another archive.
    ///
    /// @throws IOException also if the entry is not a file, directory or symbolic link
    public void copy(TarEntry entry, InputStream content) throws IOException {
        switch (entry.type()) {
            case FILE ->
                    file(entry.name(), entry.mode(), entry.modified(), entry.sizeBytes(), content);
            case DIRECTORY -> folder(entry.name(), entry.mode(), entry.modified());
            case SYMBOLIC_LINK -> link(entry.name(), entry.linkTarget(), entry.modified());
            case OTHER ->
                    throw new IOException(
                            entry.name() + " is not a file, directory or symbolic link");
        }
    }

    /// Like {@link #copy}, but keeps the entry's numeric owner.
    public void copyWithOwner(TarEntry entry, InputStream content) throws IOException {
        uid = entry.uid();
        gid = entry.gid();
        try {
            copy(entry, content);
        } finally {
            uid = 0;
            gid = 0;
        }
    }

    public void folder(String name, int mode, Instant changed) throws IOException {
        entry(name + "/", '5', mode, 0, changed, "");
    }

    public void link(String name, String target, Instant changed) throws IOException {
        entry(name, '2', 0777, 0, changed, target);
    }

    /// A small file that was never on a disk.
    public void file(String name, byte[] content) throws IOException {
        file(name, 0644, Instant.EPOCH, content);
    }

    public void file(String name, int mode, Instant changed, byte[] content) throws IOException {
        file(name, mode, changed, content.length, new ByteArrayInputStream(content));
    }

    /// @throws IOException also if the content has another size
    public void file(String name, int mode, Instant changed, long sizeBytes, InputStream content)
            throws IOException {
        entry(name, '0', mode, sizeBytes, changed, "");
        if (content.transferTo(out) != sizeBytes) {
            throw new IOException(name + " changed while it was read");
        }
        pad(sizeBytes);
    }

    /// Generates the content of a file.
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /// @param content must write exactly `sizeBytes`
    public void file(String name, long sizeBytes, Content content) throws IOException {
        entry(name, '0', 0644, sizeBytes, Instant.EPOCH, "");
        content.writeTo(out);
        pad(sizeBytes);
    }

    /// Ends the archive, and leaves the stream open.
    public void finish() throws IOException {
        out.write(new byte[2 * BLOCK]);
        out.flush();
    }

    private void entry(String name, char type, int mode, long size, Instant changed, String target)
            throws IOException {
        String extended =
                (fits(name) ? "" : extension("path", name))
                        + (fits(target) ? "" : extension("linkpath", target))
                        + (size <= MAX_OCTAL ? "" : extension("size", Long.toString(size)));
        if (!extended.isEmpty()) {
            byte[] records = bytes(extended);
            header("extended", 'x', 0644, records.length, Instant.EPOCH, "");
            out.write(records);
            pad(records.length);
        }
        header(name, type, mode, size, changed, target);
    }

    private static boolean fits(String text) {
        return bytes(text).length <= NAME_BYTES;
    }

    /// The length at a record's beginning counts its own digits.
    private static String extension(String key, String value) {
        String rest = " " + key + "=" + value + "\n";
        int length = bytes(rest).length;
        int digits = Integer.toString(length).length();
        return (length + Integer.toString(length + digits).length()) + rest;
    }

    private void header(String name, char type, int mode, long size, Instant changed, String target)
            throws IOException {
        byte[] block = new byte[BLOCK];
        text(block, 0, name);
        octal(block, 100, 7, mode);
        id(block, 108, uid);
        id(block, 116, gid);
        octal(block, 124, 11, Math.min(size, MAX_OCTAL));
        octal(block, 136, 11, Math.clamp(changed.getEpochSecond(), 0, MAX_OCTAL));
        block[156] = (byte) type;
        text(block, 157, target);
        text(block, 257, "ustar");
        text(block, 263, "00");
        text(block, 265, ownerName);
        text(block, 297, ownerName);
        block[154] = (byte) (ownerName.isEmpty() ? 0 : ' ');
        block[155] = ' ';
        octal(block, 148, 6, checksum(block));
        out.write(block);
    }

    /// The field of the sum itself counts as blanks.
    private static int checksum(byte[] header) {
        int sum = 0;
        for (int i = 0; i < BLOCK; i++) {
            sum += i >= 148 && i < 156 ? ' ' : header[i] & 0xff;
        }
        return sum;
    }

    private static void text(byte[] block, int at, String text) {
        byte[] bytes = bytes(text);
        System.arraycopy(bytes, 0, block, at, Math.min(bytes.length, NAME_BYTES));
    }

    private static void octal(byte[] block, int at, int digits, long value) {
        String number = Long.toOctalString(value);
        text(block, at, "0".repeat(digits - number.length()) + number);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void pad(long size) throws IOException {
        out.write(new byte[Math.floorMod(-size, BLOCK)]);
    }

    /// Large ids are written in binary, as GNU tar does.
    private static void id(byte[] block, int at, int id) {
        if (id >= 0 && id <= 07_777_777) {
            octal(block, at, 7, id);
        } else {
            ByteBuffer.wrap(block).put(at, (byte) 0x80).putInt(at + 4, id);
        }
    }
}

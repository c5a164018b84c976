package belt.core.tar;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the regular files of a tar archive (ustar, pax or GNU) from a stream. As a stream it is the present file's content.
public final class TarInput extends InputStream {
    private static final int MAX_EXTENSION_BYTES = 64 << 10;
    private static final Pattern EXTENSION = Pattern.compile("(?m)^\\d+ (path|size)=(.*)$");

    private final InputStream in;
    private long left;
    private int padding;

    public TarInput(InputStream in) {
        this.in = in;
    }

    /// Goes to the next regular file.
    ///
    /// @return its name; empty at the archive's end
    /// @throws IOException also if it is no archive, or ends too early
    public Optional<String> nextFile() throws IOException {
        var extended = new HashMap<String, String>();
        while (true) {
            in.skipNBytes(left);
            in.skipNBytes(padding);
            byte[] header = in.readNBytes(TarOutput.BLOCK);
            if (Arrays.equals(header, new byte[TarOutput.BLOCK])) {
                return Optional.empty();
            }
            if (header.length < TarOutput.BLOCK
                    || number(text(header, 148, 8), 8) != TarOutput.checksum(header)) {
                throw malformed();
            }
            left = extended.containsKey("size") ? number(extended.get("size"), 10) : size(header);
            padding = Math.floorMod(-left, TarOutput.BLOCK);
            switch (header[156]) {
                case 'x' ->
                        EXTENSION
                                .matcher(extension())
                                .results()
                                .forEach(each -> extended.put(each.group(1), each.group(2)));
                case 'L' -> extended.put("path", extension().replace("\0", ""));
                case '0', 0 -> {
                    String prefix =
                            text(header, 257, 6).equals("ustar") ? text(header, 345, 155) : "";
                    return Optional.of(
                            extended.getOrDefault(
                                    "path",
                                    (prefix.isEmpty() ? "" : prefix + "/") + text(header, 0, 100)));
                }
                default -> extended.clear();
            }
        }
    }

    private String extension() throws IOException {
        if (left > MAX_EXTENSION_BYTES) {
            throw malformed();
        }
        return new String(readAllBytes(), StandardCharsets.UTF_8);
    }

    /// GNU writes large sizes in binary.
    private static long size(byte[] header) throws IOException {
        long size =
                header[124] < 0
                        ? ByteBuffer.wrap(header).getLong(128)
                        : number(text(header, 124, 12), 8);
        if (size < 0) {
            throw malformed();
        }
        return size;
    }

    private static long number(String digits, int radix) throws IOException {
        if (!digits.strip().matches(radix == 8 ? "[0-7]{1,12}" : "[0-9]{1,18}")) {
            throw malformed();
        }
        return Long.parseLong(digits.strip(), radix);
    }

    private static String text(byte[] block, int at, int room) {
        int end = at;
        while (end < at + room && block[end] != 0) {
            end++;
        }
        return new String(block, at, end - at, StandardCharsets.UTF_8);
    }

    private static IOException malformed() {
        return new IOException("it is no whole tar archive");
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (left == 0) {
            return length == 0 ? 0 : -1;
        }
        int count = in.read(bytes, offset, (int) Math.min(length, left));
        if (count < 0) {
            throw new EOFException("the archive ends in the middle of a file");
        }
        left -= count;
        return count;
    }
}

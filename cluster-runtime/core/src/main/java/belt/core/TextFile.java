package belt.core;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/// Reads text files written by people: UTF-8, or UTF-16 with a byte order mark, which is removed. Anything else is
/// rejected with the line of the first error, never guessed. Line ends are kept.
public final class TextFile {
    private static final String MARK = "\ufeff";

    private TextFile() {}

    /// Reads a whole file.
    ///
    /// @throws BeltException.InvalidInput if it is too large, or neither UTF-8 nor marked as UTF-16
    public static String read(Path file) throws IOException {
        return read(file, LimitedInput.TEXT_BYTES);
    }

    public static String read(Path file, int maxBytes) throws IOException {
        return decode(file.toString(), LimitedInput.read(file, maxBytes));
    }

    /// Reads bytes.
    ///
    /// @param name the name of the text in messages
    /// @throws BeltException.InvalidInput if they are neither UTF-8 nor marked as UTF-16
    public static String decode(String name, byte[] bytes) {
        // Java's UTF-16 takes the byte order from the mark, and removes it.
        int start = bytes.length < 2 ? 0 : Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort());
        Charset charset =
                start == 0xfeff || start == 0xfffe
                        ? StandardCharsets.UTF_16
                        : StandardCharsets.UTF_8;
        var in = ByteBuffer.wrap(bytes);
        try {
            String text = charset.newDecoder().decode(in).toString();
            return text.startsWith(MARK) ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            int at = in.position(); // the decoder stops before the invalid bytes
            long line =
                    1 + new String(bytes, 0, at, charset).chars().filter(c -> c == '\n').count();
            throw new BeltException.InvalidInput(
                            CoreProblem.NOT_UTF8,
                            "%s:%d: not %s (byte 0x%02x)"
                                    .formatted(name, line, charset, bytes[at] & 0xff),
                            e)
                    .withDetail(
                            "save the file as UTF-8; for a Windows file, this command usually works:")
                    .withRemedy("iconv -f WINDOWS-1252 -t UTF-8 " + name + " > utf8.txt");
        }
    }
}

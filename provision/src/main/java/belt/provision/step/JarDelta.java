package belt.provision.step;

import belt.core.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/// A jar as ranges of a former jar and of added bytes. The build is reproducible, so an entry whose class did not change
/// has the same bytes in both. `tail` and `head` suffice to put it together.
///
/// @param ranges in their order in the new jar
/// @param added the bytes that the former jar does not have
record JarDelta(List<Range> ranges, Bytes added) {
    /// The signatures of a zip file's local and central headers. One inside compressed data only makes a smaller piece.
    private static final int LOCAL = 0x504b0304;

    private static final int CENTRAL = 0x504b0102;

    /// A shorter range is sent: each one costs the machine two processes.
    private static final int MIN_LENGTH = 512;

    /// @param former whether it is in the former jar, and not in the added bytes
    record Range(boolean former, int offset, int length) {}

    static JarDelta between(byte[] former, byte[] wanted) {
        var known = new HashMap<ByteBuffer, Integer>();
        pieces(former).forEach(piece -> known.putIfAbsent(piece, piece.position()));
        var found = new ArrayList<Range>();
        for (ByteBuffer piece : pieces(wanted)) {
            Integer at = known.get(piece);
            append(
                    found,
                    new Range(at != null, at == null ? piece.position() : at, piece.remaining()));
        }

        var ranges = new ArrayList<Range>();
        var added = new ByteArrayOutputStream();
        int at = 0;
        for (Range range : found) {
            if (range.former() && range.length() >= MIN_LENGTH) {
                ranges.add(range);
            } else {
                append(ranges, new Range(false, added.size(), range.length()));
                added.write(wanted, at, range.length());
            }
            at += range.length();
        }
        return new JarDelta(List.copyOf(ranges), Bytes.of(added.toByteArray()));
    }

    private static void append(List<Range> ranges, Range next) {
        Range last = ranges.isEmpty() ? null : ranges.getLast();
        if (last != null
                && last.former() == next.former()
                && last.offset() + last.length() == next.offset()) {
            ranges.removeLast();
            ranges.add(new Range(last.former(), last.offset(), last.length() + next.length()));
        } else {
            ranges.add(next);
        }
    }

    private static List<ByteBuffer> pieces(byte[] jar) {
        var pieces = new ArrayList<ByteBuffer>();
        var all = ByteBuffer.wrap(jar);
        int start = 0;
        for (int at = 1; at + Integer.BYTES <= jar.length; at++) {
            int word = all.getInt(at);
            if (word == LOCAL || word == CENTRAL) {
                pieces.add(ByteBuffer.wrap(jar, start, at - start));
                start = at;
            }
        }
        pieces.add(ByteBuffer.wrap(jar, start, jar.length - start));
        return pieces;
    }
}

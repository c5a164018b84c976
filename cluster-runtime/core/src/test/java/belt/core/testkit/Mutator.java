package belt.core.testkit;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/// Makes inputs that are nearly valid: a sample with a few changes.
///
/// @param samples valid inputs
/// @param words pieces that mean something to the decoder
record Mutator(List<byte[]> samples, List<byte[]> words) {
    /// Bytes at the edges of what a length, a number or a character may be.
    private static final byte[] EDGES = {0, 1, 0x7F, (byte) 0x80, (byte) 0xFF, ' ', '\n', '"'};

    private static final int MAX_BYTES = 1 << 18;
    private static final int MAX_CHANGES = 4;
    private static final int LONG_PIECE = 32;
    private static final int MAX_DOUBLINGS = 16;

    static Mutator of(List<byte[]> samples, List<String> words) {
        return new Mutator(
                List.copyOf(samples),
                words.stream().map(word -> word.getBytes(StandardCharsets.UTF_8)).toList());
    }

    byte[] next(RandomGenerator random) {
        byte[] input = any(samples, random);
        for (int change = random.nextInt(1, MAX_CHANGES + 1); change > 0; change--) {
            int from = random.nextInt(input.length + 1);
            int to = Math.min(input.length, from + random.nextInt(LONG_PIECE));
            input =
                    switch (random.nextInt(8)) {
                        case 0 -> replaced(input, from, from + 1, random(1, random));
                        case 1 -> replaced(input, from, from + 1, edge(random));
                        case 2 -> replaced(input, from, to, new byte[0]);
                        case 3 -> replaced(input, from, input.length, new byte[0]);
                        case 4 -> replaced(input, from, from, random(to - from, random));
                        case 5 -> replaced(input, from, to, word(random));
                        case 6 -> replaced(input, from, to, piece(any(samples, random), random));
                        default -> repeated(input, from, to, random);
                    };
        }
        return input;
    }

    private static byte[] any(List<byte[]> of, RandomGenerator random) {
        return of.get(random.nextInt(of.size()));
    }

    private byte[] word(RandomGenerator random) {
        return words.isEmpty() ? random(2, random) : any(words, random);
    }

    private static byte[] edge(RandomGenerator random) {
        return new byte[] {EDGES[random.nextInt(EDGES.length)]};
    }

    private static byte[] random(int length, RandomGenerator random) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] piece(byte[] of, RandomGenerator random) {
        int from = random.nextInt(of.length + 1);
        return Arrays.copyOfRange(of, from, random.nextInt(from, of.length + 1));
    }

    private static byte[] replaced(byte[] input, int from, int to, byte[] with) {
        var out = new ByteArrayOutputStream(input.length + with.length);
        out.write(input, 0, from);
        out.writeBytes(with);
        if (to < input.length) {
            out.write(input, to, input.length - to);
        }
        return out.toByteArray();
    }

    /// Many copies of a part or a word: nesting, long lists, and whatever takes longer than its input grows.
    private byte[] repeated(byte[] input, int from, int to, RandomGenerator random) {
        byte[] part = random.nextBoolean() ? Arrays.copyOfRange(input, from, to) : word(random);
        int times = 1 << random.nextInt(MAX_DOUBLINGS);
        var copies = new ByteArrayOutputStream();
        for (int i = 0; i < times && copies.size() + input.length < MAX_BYTES; i++) {
            copies.writeBytes(part);
        }
        return replaced(input, from, from, copies.toByteArray());
    }
}

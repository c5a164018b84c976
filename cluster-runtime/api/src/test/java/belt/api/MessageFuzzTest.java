package belt.api;

import belt.core.codec.MalformedException;
import belt.core.testkit.Fuzz;
import belt.core.testkit.WireSamples;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageFuzzTest {
    @Test
    void messages() throws Exception {

        var samples = new ArrayList<byte[]>();
        for (var kind : MessageCodec.kinds().entrySet()) {
            byte first = kind.getKey().byteValue();
            WireSamples.of(kind.getValue())
                    .limit(3)
                    .map(payload -> joined(first, payload))
                    .forEach(samples::add);
        }
        Fuzz.bytes(List.copyOf(samples), MalformedException.class)
                .decode(frame ->
                        MessageCodec.decode(
                                frame.length == 0 ? 0 : frame[0],
                                java.util.Arrays.copyOfRange(
                                        frame, Math.min(1, frame.length), frame.length)));
    }

    private static byte[] joined(byte kind, byte[] payload) {
        byte[] frame = new byte[payload.length + 1];
        frame[0] = kind;
        System.arraycopy(payload, 0, frame, 1, payload.length);
        return frame;
    }
}

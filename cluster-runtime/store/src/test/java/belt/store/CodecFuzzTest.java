package belt.store;

import belt.core.BeltException;
import belt.core.testkit.Fuzz;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CodecFuzzTest {
    private static List<byte[]> golden(String folder, int formats) throws IOException {
        var samples = new ArrayList<byte[]>();
        for (int format = 1; format <= formats; format++) {
            samples.add(Golden.read(folder + "/format-" + format + ".txt"));
        }
        return samples;
    }

    @Test
    void entries() throws Exception {
        Fuzz.bytes(golden("EntryCodecTest", EntryCodec.FORMAT), BeltException.OperationFailed.class)
                .decode(EntryCodec::decode);
    }

    @Test
    void snapshots() throws Exception {
        Fuzz.bytes(
                        golden("SnapshotCodecTest", SnapshotCodec.FORMAT),
                        BeltException.OperationFailed.class)
                .decode(SnapshotCodec::decode);
    }
}

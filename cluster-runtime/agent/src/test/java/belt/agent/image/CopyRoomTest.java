package belt.agent.image;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyRoomTest {
    private static String twoLayers(Blobs blobs, long size) throws IOException {
        String json = "{\"layers\":[{\"size\":%s},{\"size\":%s}]}".formatted(size, size);
        return blobs.add(new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void refusesAnImageThatFitsOnlyWhileItIsCompressed(@TempDir Path folder) throws IOException {
        assumeTrue(ImageCollector.fullness(folder) < 0.94, "the disk is nearly full");
        var blobs = new Blobs(folder);
        var room = new CopyRoom(folder, blobs);
        String small = twoLayers(blobs, 1_000);
        String large = twoLayers(blobs, folder.toFile().getUsableSpace() / 6);

        assertThatCode(() -> room.require(small)).doesNotThrowAnyException();
        assertThatThrownBy(() -> room.require(large)).isInstanceOf(CopyRoom.Lacking.class);
    }
}

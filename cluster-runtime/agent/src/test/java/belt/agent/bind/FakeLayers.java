package belt.agent.bind;

import belt.core.tar.TarEntry;
import belt.core.tar.TarOutput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// Layers in memory.
final class FakeLayers implements Layers {
    private final Map<String, byte[]> layers = new HashMap<>();
    private final int uid;
    private final int gid;

    FakeLayers(int uid, int gid) {
        this.uid = uid;
        this.gid = gid;
    }

    /// @param entries relative to `content`: `/dir`, `/file=text` or `/link>target`
    /// @return the image's name
    String add(String... entries) throws IOException {
        var out = new ByteArrayOutputStream();
        var tar = new TarOutput(out);
        for (String entry : entries) {
            String[] parts = entry.split("[=>]", 2);
            TarEntry.Type type =
                    entry.contains("=")
                            ? TarEntry.Type.FILE
                            : entry.contains(">")
                                    ? TarEntry.Type.SYMBOLIC_LINK
                                    : TarEntry.Type.DIRECTORY;
            byte[] content =
                    (type == TarEntry.Type.FILE ? parts[1] : "").getBytes(StandardCharsets.UTF_8);
            tar.copyWithOwner(
                    new TarEntry(
                            "content" + parts[0],
                            type,
                            0750,
                            content.length,
                            Instant.EPOCH,
                            type == TarEntry.Type.SYMBOLIC_LINK ? parts[1] : "",
                            uid,
                            gid),
                    new ByteArrayInputStream(content));
        }
        tar.finish();
        String name = "image" + layers.size();
        layers.put(name, out.toByteArray());
        return name;
    }

    @Override
    public InputStream open(String image, int layer) {
        return new ByteArrayInputStream(Objects.requireNonNull(layers.get(image)));
    }
}

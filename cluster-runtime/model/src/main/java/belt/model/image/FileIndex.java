package belt.model.image;

import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.core.tar.TarEntry;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// The files in the image of a bind mount. In a packed image, this is the first layer, and each further layer is a pack with the contents of
/// some files. Versions share the packs that have not changed. The only layer of any other image is a tar archive, which can serve as a pack.
///
/// @param entries parents first
public record FileIndex(List<Entry> entries) {
    /// The feature of the nodes that read packed images.
    public static final String FEATURE = "container.packedFiles";

    /// Begins the repository of a packed image.
    public static final String PACKED = "packed/";

    /// @param digest the SHA-256 of a file that is not empty, in hexadecimal; otherwise empty
    /// @param pack the digest of the layer that has the content at `offset`; empty without content
    /// @param keptFrom the project directory that shipped an entry which the image's own checkout lacked; otherwise empty
    public record Entry(TarEntry header, String digest, String pack, long offset, String keptFrom) {
        public static Entry withoutContent(TarEntry header) {
            return new Entry(header, "", "", 0, "");
        }

        public String name() {
            return header.name();
        }

        public Entry withKeptFrom(String origin) {
            return new Entry(header, digest, pack, offset, origin);
        }
    }

    public FileIndex {
        entries = List.copyOf(entries);
    }

    public static boolean isPacked(String image) {
        return image.startsWith(ClusterImage.HOST + "/" + PACKED);
    }

    /// In the order of the layers.
    public List<String> packs() {
        return entries.stream()
                .map(Entry::pack)
                .filter(pack -> !pack.isEmpty())
                .distinct()
                .toList();
    }

    public byte[] encode() {
        return RecordCodec.of(FileIndex.class).encode(this);
    }

    public static FileIndex read(InputStream in) throws IOException {
        try {
            return RecordCodec.of(FileIndex.class).decode(in.readAllBytes());
        } catch (MalformedException e) {
            throw new IOException("invalid file index: " + e.getMessage(), e);
        }
    }
}

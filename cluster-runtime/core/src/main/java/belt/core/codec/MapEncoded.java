package belt.core.codec;

import java.util.Map;

/// A component that {@link RecordCodec} encodes exactly like a `Map<String, String>`, so that it can replace one without a migration. An
/// implementation has a public constructor that accepts any such map.
public interface MapEncoded {
    Map<String, String> toMap();
}

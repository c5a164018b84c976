package belt.model;

import belt.core.Bytes;
import java.util.Map;

/// A secret or a config: a small file that the cluster stores and passes to tasks ({@link FileReference}).
///
/// @param kind which of the two
/// @param id its id, unique among both
/// @param meta version and times
/// @param name unique within its kind, case-insensitively
/// @param labels labels
/// @param template expands the content for each task: `golang`; empty = no templating
/// @param sealed the content, encrypted with {@link Cluster#dataKey()}
public record StoredFile(
        FileKind kind,
        String id,
        Meta meta,
        String name,
        Map<String, String> labels,
        String template,
        Bytes sealed) {
    public StoredFile {
        labels = Map.copyOf(labels);
    }

    public StoredFile withMeta(Meta other) {
        return new StoredFile(kind, id, other, name, labels, template, sealed);
    }

    public StoredFile withLabels(Map<String, String> other) {
        return new StoredFile(kind, id, meta, name, other, template, sealed);
    }

    public StoredFile withSealed(Bytes other) {
        return new StoredFile(kind, id, meta, name, labels, template, other);
    }
}

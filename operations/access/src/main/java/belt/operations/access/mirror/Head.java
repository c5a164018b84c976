package belt.operations.access.mirror;

import belt.client.mirror.MirrorParts;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.CoreProblem;
import java.util.Map;
import java.util.Optional;

/// The part that is written with every change of the mirror; its version is the mirror's revision.
///
/// @param epoch a random text that stays until the mirror is begun anew
/// @param cluster the cluster's name
record Head(String epoch, String cluster) {
    static final String PART = Entries.OPEN + "-head";

    private static final String FORMAT = "1";

    /// @throws BeltException.OperationFailed if a newer belt wrote it
    static Head of(Bytes part) {
        Map<String, String> values = Entries.unpack(part);
        if (!FORMAT.equals(values.get("format"))) {
            throw new BeltException.OperationFailed(
                    CoreProblem.STATE_NEWER,
                    "the state mirror has format "
                            + values.get("format")
                            + ", but this version of belt supports format "
                            + FORMAT);
        }
        return new Head(values.getOrDefault("epoch", ""), values.getOrDefault("cluster", ""));
    }

    /// Empty if there is no mirror, or it has not changed.
    static Optional<Head> find(MirrorParts parts) {
        return Optional.ofNullable(parts.contents().get(PART)).map(Head::of);
    }

    /// 0 if there is no mirror.
    static long revision(MirrorParts parts) {
        return parts.versions().getOrDefault(PART, 0L);
    }

    Bytes pack() {
        return Entries.pack(Map.of("format", FORMAT, "epoch", epoch, "cluster", cluster));
    }
}

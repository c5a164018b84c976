package belt.model.kernel;

import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import java.util.Base64;
import java.util.List;

/// How a node's kernel compares with a {@link KernelOrder}.
///
/// @param revision of the last order that the node has applied; {@link #NO_ORDER} before the first
/// @param marked whether the machine has the mark of a revert
/// @param unsaved whether the node's files would change
/// @param error why the node could not follow the order; empty if it could
public record KernelStatus(
        long revision, List<KernelValue> values, boolean marked, boolean unsaved, String error) {
    public static final long NO_ORDER = -1;

    public KernelStatus {
        values = List.copyOf(values);
    }

    public static KernelStatus failed(long revision, String error) {
        return new KernelStatus(revision, List.of(), false, false, error);
    }

    /// Whether the node has something to change, to try again, or to acknowledge.
    public boolean isPending() {
        return unsaved
                || !troubles().isEmpty()
                || values.stream().anyMatch(each -> each.state() == KernelValue.State.DIFFERS);
    }

    public List<KernelValue> troubles() {
        return values.stream().filter(each -> each.isRejected() || each.hasDrifted()).toList();
    }

    /// The body of a relayed reply.
    public String encode() {
        return Base64.getEncoder().encodeToString(RecordCodec.of(KernelStatus.class).encode(this));
    }

    /// @throws MalformedException if the body is invalid
    public static KernelStatus decode(byte[] body) {
        try {
            return RecordCodec.of(KernelStatus.class).decode(Base64.getDecoder().decode(body));
        } catch (IllegalArgumentException e) {
            throw new MalformedException("the kernel's status is not valid Base64", e);
        }
    }
}

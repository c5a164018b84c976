package belt.api;

import belt.model.kernel.KernelOrder;
import belt.model.kernel.KernelValue;
import java.util.List;

/// The kernel settings of nodes.
public sealed interface KernelMessage extends Message {
    /// ↓ Sent at the start of a session, and whenever the settings or the automatic profile change.
    record Tune(KernelOrder order) implements KernelMessage {}

    /// ↑ Replaces the node's rejected and drifted values. A session starts without any.
    ///
    /// @param error why the node cannot store its settings; empty if it can
    record Troubles(List<KernelValue> values, String error) implements KernelMessage {
        public static final Troubles NONE = new Troubles(List.of(), "");

        public Troubles {
            values = List.copyOf(values);
        }
    }
}

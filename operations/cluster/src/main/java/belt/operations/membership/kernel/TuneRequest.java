package belt.operations.membership.kernel;

import belt.core.BeltException;
import belt.model.kernel.KernelOrder;
import belt.model.kernel.KernelPolicy;
import belt.operations.workspace.invocation.RequestProblem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What `belt tune` is asked to change.
///
/// @param automatic null to keep the setting
/// @param nodes the new floor; null to keep it
/// @param unset the keys whose minimums are removed
/// @param revert whether the selected nodes get their original values
/// @param named whether a selector names the nodes
public record TuneRequest(
        @Nullable Boolean automatic,
        @Nullable Integer nodes,
        Map<String, Long> minimums,
        List<String> unset,
        boolean revert,
        boolean named) {
    public TuneRequest {
        minimums = Map.copyOf(minimums);
        unset = List.copyOf(unset);
    }

    /// @throws BeltException.InvalidInput if the result is invalid
    KernelPolicy applyTo(KernelPolicy policy) {
        var all = new HashMap<>(policy.minimums());
        unset.forEach(all::remove);
        all.putAll(minimums);
        var next =
                new KernelPolicy(
                        Objects.requireNonNullElse(automatic, policy.automatic()),
                        Objects.requireNonNullElse(nodes, policy.nodes()),
                        all);
        next.findFault()
                .ifPresent(fault -> {
                    throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE, "invalid kernel settings: " + fault);
                });
        return next;
    }

    /// A change of the cluster's settings leaves reverted nodes alone, unless it names them.
    KernelOrder.Mode mode() {
        if (revert) {
            return KernelOrder.Mode.REVERTED;
        }
        boolean bare = automatic == null && nodes == null && minimums.isEmpty() && unset.isEmpty();
        return named || bare ? KernelOrder.Mode.TUNED : KernelOrder.Mode.AS_MARKED;
    }
}

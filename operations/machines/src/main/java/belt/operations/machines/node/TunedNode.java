package belt.operations.machines.node;

import belt.provision.KernelValue;
import java.util.List;
import java.util.Map;

/// A machine's kernel values.
///
/// @param node its name
/// @param values the profile's settings as the machine has them now
/// @param original the values from before belt's first change, by key
/// @param pending whether tuning would change something
public record TunedNode(
        String node, List<KernelValue> values, Map<String, String> original, boolean pending) {
    public TunedNode {
        values = List.copyOf(values);
        original = Map.copyOf(original);
    }

    /// Whether belt has tuned it, so that there is a way back.
    public boolean revertible() {
        return !original.isEmpty();
    }
}

package belt.provider;

import belt.core.Outcome;
import java.util.HashMap;
import java.util.Map;

/// Labels of existing machines.
public final class Labels {
    /// Set by a provider on a machine that was ordered in a retired size and got its successor. The value is the retired size.
    public static final String REPLACES_SIZE = "belt.replaces-size";

    private Labels() {}

    /// A machine's outcome with labels added; those of other keys stay.
    public static Outcome<Machine> added(Outcome<Machine> outcome, Map<String, String> labels) {
        if (!(outcome instanceof Outcome.Done<Machine>(var name, var machine))) {
            return outcome;
        }
        var all = new HashMap<>(machine.labels());
        all.putAll(labels);
        return new Outcome.Done<>(name, machine.change().labels(all).build());
    }
}

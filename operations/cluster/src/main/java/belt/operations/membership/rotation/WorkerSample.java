package belt.operations.membership.rotation;

import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;

/// Chooses the workers on which a login stands for all others.
final class WorkerSample {
    static final int SIZE = 8;

    private WorkerSample() {}

    /// One of each kind of machine, because images configure their SSH servers differently, and then others up to {@link #SIZE}.
    static List<Machine> of(Collection<Machine> workers) {
        var shuffled = new ArrayList<>(workers);
        Collections.shuffle(shuffled);
        var kinds = new HashSet<List<String>>();
        var sample = new LinkedHashSet<Machine>();
        for (Machine machine : shuffled) {
            if (kinds.add(List.of(machine.provider(), machine.image(), machine.ssh().user()))) {
                sample.add(machine);
            }
        }
        for (int i = 0; i < shuffled.size() && sample.size() < SIZE; i++) {
            sample.add(shuffled.get(i));
        }
        return List.copyOf(sample);
    }
}

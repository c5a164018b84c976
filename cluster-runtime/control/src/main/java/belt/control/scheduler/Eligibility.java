package belt.control.scheduler;

import belt.model.placement.Candidate;
import belt.model.placement.Filter;
import belt.model.placement.Requirements;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/// The nodes that are eligible for the tasks of a spec, regardless of the tasks already on them. Specs with equal
/// requirements share one set, which is updated only for nodes that changed.
final class Eligibility {
    /// The sets of all specs.
    static final class Sets {
        private final NodeTable table;
        private final Map<Requirements, Eligibility> sets = new HashMap<>();

        Sets(NodeTable table) {
            this.table = table;
        }

        Eligibility of(Requirements requirements) {
            Eligibility set = sets.computeIfAbsent(requirements, Eligibility::new);
            if (set.users++ == 0) {
                table.forEach(index -> set.look(index, table.candidate(index)));
            }
            return set;
        }

        void release(Eligibility set) {
            if (--set.users == 0) {
                sets.remove(set.requirements);
            }
        }

        void changed(int index) {
            Candidate node = table.candidate(index);
            sets.values().forEach(set -> set.look(index, node));
        }

        void removed(int index) {
            sets.values().forEach(set -> set.nodes.clear(index));
        }
    }

    final Requirements requirements;
    private final BitSet nodes = new BitSet();
    private int users;

    private Eligibility(Requirements requirements) {
        this.requirements = requirements;
    }

    boolean has(int index) {
        return nodes.get(index);
    }

    private void look(int index, Candidate node) {
        nodes.set(index, Filter.suits(requirements, node));
    }
}

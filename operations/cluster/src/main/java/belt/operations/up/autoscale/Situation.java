package belt.operations.up.autoscale;

import belt.operations.applications.relocation.Room;
import belt.operations.machines.machine.Cost;
import belt.operations.up.clusterfile.Group;
import belt.operations.up.clusterfile.GroupRules;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// What the controller decides on.
///
/// @param nodes how many the cluster has
/// @param down names of those that are down without a reason that belt knows
/// @param settled false while the leader has not heard of some node yet
/// @param replaced how many dead machines were removed in the last hour
record Situation(
        GroupRules rules,
        List<OfGroup> groups,
        int nodes,
        List<String> down,
        boolean settled,
        int replaced) {
    /// Whether the provider would sell a group another machine, as far as is known without buying one.
    enum Supply {
        AVAILABLE,
        /// The last order exceeded the account's quota, which a removal frees.
        AT_QUOTA,
        UNAVAILABLE
    }

    /// @param need what waiting tasks would use
    /// @param price of one machine; empty until its provider has answered
    record OfGroup(
            Group group,
            List<Member> members,
            Room.Need need,
            Optional<Cost> price,
            Supply supply) {
        List<Member> that(Predicate<Member> which) {
            return members.stream().filter(which).toList();
        }
    }

    /// Whether so many nodes are down that the fault is more likely the network's.
    boolean halts() {
        return halts(down.size(), nodes);
    }

    static boolean halts(int down, int nodes) {
        return down > 1 && down * 4 >= nodes;
    }
}

package belt.provision;

import belt.provision.step.Plan;
import belt.provision.step.Step;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A node's plan, and the stages that it passes.
///
/// @param plan the steps
/// @param reached stage → the number of steps after which it is reached
/// @param promises conditions that must hold before the node is ready
/// @param rollback the way back if another build of beltd does not start; empty if the build stays
/// @param addresses those that it writes into `beltd.yaml`
/// @param warnings what the operator has to do
record NodePlan(
        Plan plan,
        Map<NodeStage, Integer> reached,
        List<Promise> promises,
        Optional<Rollback> rollback,
        NodeAddresses addresses,
        List<String> warnings) {
    /// @param version the one that ran before
    /// @param steps start it again; the last one waits for it
    /// @param resumed whether an interrupted run recorded the version
    record Rollback(String version, List<Step> steps, boolean resumed) {}

    /// @param until waits for the condition
    /// @param cure a step to try once if it does not hold; empty for none
    record Promise(Step.WaitFor until, Optional<Step> cure) {}

    NodePlan {
        reached = new EnumMap<>(reached);
        promises = List.copyOf(promises);
        warnings = List.copyOf(warnings);
    }

    /// The stages reached after this many steps, in order.
    List<NodeStage> reachedAfter(int steps) {
        return reached.entrySet().stream()
                .filter(each -> each.getValue() == steps)
                .map(Map.Entry::getKey)
                .toList();
    }
}

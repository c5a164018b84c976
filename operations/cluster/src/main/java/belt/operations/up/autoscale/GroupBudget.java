package belt.operations.up.autoscale;

import belt.model.state.GroupAction;
import belt.operations.machines.machine.Cost;
import belt.operations.up.clusterfile.GroupRules;
import belt.provider.Price;
import java.util.List;

/// Applies the budget, which all groups share, to one group.
///
/// @param steps those planned so far
record GroupBudget(Situation now, Situation.OfGroup group, List<GroupStep> steps) {
    private static final Cost UNKNOWN = new Cost(null);

    /// Whether the group may buy machines. A replacement that costs no more than its predecessor is always allowed, so that a group
    /// keeps its size when prices rise or are unknown.
    ///
    /// @param dead the members that the first of the new machines replace
    boolean allows(int count, List<Member> dead) {
        List<Member> replaced = dead.stream().limit(count).toList();
        return isUnlimited()
                || (replaced.size() == count && replaced.stream().allMatch(this::isEvenSwap))
                || total(count, replaced).isWithin(now.rules().budget());
    }

    /// Whether the group could buy as many machines again after it has removed these.
    boolean allowsBuyingBack(List<Member> removed) {
        return isUnlimited() || total(removed.size(), removed).isWithin(now.rules().budget());
    }

    /// Whether an unknown price keeps the group from growing.
    boolean lacksPrice() {
        return !isUnlimited() && total(1, List.of()).price() == null;
    }

    private boolean isUnlimited() {
        return now.rules().budget().equals(GroupRules.NO_BUDGET);
    }

    private boolean isEvenSwap(Member dead) {
        Price before = dead.bill().cost().orElse(UNKNOWN).price();
        Price after = group.price().orElse(UNKNOWN).price();
        return dead.bill().sameSize()
                || (before != null
                        && after != null
                        && after.perHour().compareTo(before.perHour()) <= 0);
    }

    private Cost total(int more, List<Member> without) {
        Cost sum = Cost.NONE;
        for (Situation.OfGroup each : now.groups()) {
            String pattern = each.group().pattern();
            int asNew =
                    (pattern.equals(group.group().pattern()) ? more : 0)
                            + steps.stream()
                                    .filter(step ->
                                            step.kind() == GroupAction.ADD
                                                    && step.group().pattern().equals(pattern))
                                    .mapToInt(step -> step.names().size())
                                    .sum();
            for (Member member : each.members()) {
                if (without.contains(member)) {
                    continue;
                }
                if (member.bill().cost().isPresent()) {
                    sum = sum.plus(member.bill().cost().get());
                } else {
                    asNew++;
                }
            }
            Price price = each.price().orElse(UNKNOWN).price();
            if (asNew > 0) {
                sum = sum.plus(price == null ? UNKNOWN : new Cost(price.times(asNew)));
            }
        }
        return sum;
    }
}

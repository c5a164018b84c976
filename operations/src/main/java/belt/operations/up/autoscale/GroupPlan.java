package belt.operations.up.autoscale;

import belt.core.Durations;
import belt.core.NameRanges;
import belt.core.Words;
import belt.model.state.GroupAction;
import belt.operations.machines.machine.Cost;
import belt.operations.up.clusterfile.Group;
import belt.operations.up.clusterfile.GroupRules;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Price;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What the controller does about a situation, and what its guards keep it from. A pure function.
///
/// @param steps in their order; each holds for the situation, so after one the controller looks again
/// @param held by the pattern of a group, a sentence each
public record GroupPlan(List<GroupStep> steps, Map<String, List<String>> held) {
    /// The reasons are stored in a label of the cluster.
    private static final int MAX_REASONS = 20;

    static GroupPlan of(Situation now) {
        var steps = new ArrayList<GroupStep>();
        var held = new LinkedHashMap<String, List<String>>();
        for (Situation.OfGroup each : now.groups()) {
            var decision = new Decision(now, each, steps, new ArrayList<>());
            decision.make();
            held.put(each.group().pattern(), List.copyOf(decision.held()));
        }
        steps.sort(Comparator.comparing(GroupStep::kind));
        return new GroupPlan(List.copyOf(steps), held);
    }

    /// With a line for each guard that holds something back, and for each group that needs nothing.
    public List<PlannedChange> planned() {
        var lines = new ArrayList<>(steps.stream().map(GroupStep::planned).toList());
        held.forEach((group, reasons) -> {
            reasons.forEach(reason -> lines.add(PlannedChange.keep("group", group, reason)));
            if (reasons.isEmpty()
                    && steps.stream().noneMatch(step -> step.group().pattern().equals(group))) {
                lines.add(PlannedChange.keep("group", group, ""));
            }
        });
        return held.isEmpty()
                ? List.of(PlannedChange.keep("groups", "", "none has min or max"))
                : lines;
    }

    private record Decision(
            Situation now, Situation.OfGroup present, List<GroupStep> steps, List<String> held) {
        void make() {
            if (now.halts()) {
                held.add(
                        "halted: "
                                + now.down().size()
                                + " of "
                                + now.nodes()
                                + " nodes are down ("
                                + NameRanges.of(now.down())
                                + "); it continues when they are back, or removed with belt rm");
                return;
            }
            step(
                    GroupAction.LABEL,
                    names(present.that(each -> each.state() == Member.State.UNLABELLED)),
                    "");
            step(
                    GroupAction.FINISH_REMOVAL,
                    names(present.that(each -> each.state() == Member.State.RETIRING)),
                    "");
            if (now.settled()) {
                removeDead();
                present.price().ifPresent(this::add);
                removeIdle();
            }
        }

        private void removeDead() {
            present.that(each -> each.state() == Member.State.DEAD && !each.keptFor().isEmpty())
                    .forEach(each ->
                            held.add(
                                    each.name()
                                            + " is dead, and stays: "
                                            + each.keptFor()
                                            + "; belt rm removes it"));
            List<String> dead = names(present.that(each -> each.mayGo(Member.State.DEAD)));
            int allowed =
                    Math.clamp(
                            now.rules().replacements()
                                    - now.replaced()
                                    - planned(GroupAction.REMOVE_DEAD),
                            0,
                            dead.size());
            step(GroupAction.REMOVE_DEAD, dead.subList(0, allowed), "dead");
            if (allowed < dead.size()) {
                held.add(
                        "does not replace "
                                + NameRanges.of(dead.subList(allowed, dead.size()))
                                + " yet: the limit is "
                                + now.rules().replacements()
                                + " an hour");
            }
        }

        private int planned(GroupAction kind) {
            return steps.stream()
                    .filter(step -> step.kind() == kind)
                    .mapToInt(step -> step.names().size())
                    .sum();
        }

        private void add(Cost one) {
            Group group = present.group();
            int counted = present.that(Member::counts).size();
            boolean lacks = group.min() - counted >= present.need().machines();
            int wanted = Math.max(group.min() - counted, present.need().machines());
            int belowMax = group.max() - present.that(each -> !each.isDeadWithData()).size();
            int room =
                    Math.max(
                            0,
                            Math.min(
                                    belowMax,
                                    group.machines().names().size() - present.members().size()));
            if (room == 0 && (wanted > 0 || !present.need().services().isEmpty())) {
                held.add(
                        belowMax > 0
                                ? "adds no machine: all names of its pattern are taken"
                                : "adds no machine: it has its max of " + group.max());
            }
            int count = Math.min(wanted, room);
            int affordable = affordable(count);
            if (affordable < count) {
                held.add(
                        "adds no further machine: the budget is "
                                + now.rules().budget()
                                + (cost(present, 1).price() == null
                                        ? ", and a provider does not tell its price"
                                        : ", and one costs " + one.price()));
            }
            Set<String> taken = Set.copyOf(names(present.members()));
            step(
                    GroupAction.ADD,
                    group.machines().names().stream()
                            .filter(name -> !taken.contains(name))
                            .limit(affordable)
                            .toList(),
                    lacks
                            ? "it has " + counted + " of at least " + group.min()
                            : "no node has room for "
                                    + Words.count(present.need().tasks(), "task")
                                    + " of "
                                    + String.join(", ", present.need().services()));
        }

        private int affordable(int wanted) {
            String budget = now.rules().budget();
            int count = wanted;
            while (count > 0
                    && !budget.equals(GroupRules.NO_BUDGET)
                    && !cost(present, count).isWithin(budget)) {
                count--;
            }
            return count;
        }

        /// Of all groups, with the machines that are planned and more of one group.
        private Cost cost(Situation.OfGroup growing, int more) {
            Cost sum = Cost.NONE;
            for (Situation.OfGroup each : now.groups()) {
                String pattern = each.group().pattern();
                int count =
                        each.members().size()
                                + (pattern.equals(growing.group().pattern()) ? more : 0)
                                + steps.stream()
                                        .filter(step ->
                                                step.kind() == GroupAction.ADD
                                                        && step.group().pattern().equals(pattern))
                                        .mapToInt(step -> step.names().size())
                                        .sum();
                Price price = each.price().map(Cost::price).orElse(null);
                if (count > 0) {
                    sum = sum.plus(new Cost(price == null ? null : price.times(count)));
                }
            }
            return sum;
        }

        private void removeIdle() {
            int surplus =
                    present.that(each -> each.counts() && each.state() != Member.State.DEAD).size()
                            - present.group().min();
            if (surplus > 0 && present.need().services().isEmpty()) {
                present
                        .that(each ->
                                each.state() == Member.State.IDLE && !each.keptFor().isEmpty())
                        .stream()
                        .collect(
                                Collectors.groupingBy(
                                        Member::keptFor, TreeMap::new, Collectors.toList()))
                        .entrySet()
                        .stream()
                        .limit(MAX_REASONS)
                        .forEach(each ->
                                held.add(
                                        NameRanges.of(names(each.getValue()))
                                                + " is not needed, and stays: "
                                                + each.getKey()
                                                + "; move or delete the data, or remove the machine with belt rm"));
                step(
                        GroupAction.REMOVE_IDLE,
                        names(present.that(each -> each.mayGo(Member.State.IDLE))).stream()
                                .limit(surplus)
                                .toList(),
                        "not needed for " + Durations.text(now.rules().idle()));
            }
        }

        private void step(GroupAction kind, List<String> names, String reason) {
            if (!names.isEmpty()) {
                steps.add(new GroupStep(kind, present.group(), names, reason));
            }
        }

        private static List<String> names(List<Member> members) {
            return members.stream().map(Member::name).toList();
        }
    }
}

package belt.operations.up.autoscale;

import belt.core.Durations;
import belt.core.NameRanges;
import belt.core.Words;
import belt.model.state.GroupAction;
import belt.operations.machines.machine.Cost;
import belt.operations.up.clusterfile.Group;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        var lines =
                new ArrayList<>(
                        steps.stream()
                                .flatMap(GroupStep::withFollowUp)
                                .map(GroupStep::planned)
                                .toList());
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
                                + NameRanges.abbreviate(now.down())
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
                List<Member> dead = replaceable();
                present.price()
                        .ifPresentOrElse(price -> addAndReplace(price, dead), () -> keepDead(dead));
                removeIdle();
            }
        }

        /// The dead members that may be removed within the hourly limit.
        private List<Member> replaceable() {
            present.that(each -> each.state() == Member.State.DEAD && !each.keptFor().isEmpty())
                    .forEach(each ->
                            held.add(
                                    each.name()
                                            + " is dead but was kept: "
                                            + each.keptFor()
                                            + "; belt rm removes it"));
            List<Member> dead = present.that(each -> each.mayGo(Member.State.DEAD));
            int allowed =
                    Math.clamp(
                            now.rules().replacements()
                                    - now.replaced()
                                    - planned(GroupAction.REMOVE_DEAD),
                            0,
                            dead.size());

            if (allowed < dead.size()) {
                held.add(
                        "cannot replace "
                                + NameRanges.abbreviate(names(dead.subList(allowed, dead.size())))
                                + " yet: the limit is "
                                + now.rules().replacements()
                                + " per hour");
            }
            return dead.subList(0, allowed);
        }

        private int planned(GroupAction kind) {
            return steps.stream()
                    .flatMap(GroupStep::withFollowUp)
                    .filter(step -> step.kind() == kind)
                    .mapToInt(step -> step.names().size())
                    .sum();
        }

        /// A dead machine that the group needs is removed only after its replacement has joined.
        private void addAndReplace(Cost one, List<Member> dead) {
            Group group = present.group();
            boolean tasksWait = !present.need().services().isEmpty();
            int counted = present.that(Member::counts).size() - dead.size();
            int needed = Math.max(present.need().machines(), tasksWait && !dead.isEmpty() ? 1 : 0);
            int wanted = Math.max(group.min() - counted, needed);
            int belowMax =
                    Math.max(
                            0,
                            group.max()
                                    - present.that(each -> !each.isDeadWithData()).size()
                                    + dead.size());
            int count = Math.min(wanted, belowMax);
            List<Member> replaced = dead.stream().limit(count).toList();
            step(
                    GroupAction.REMOVE_DEAD,
                    names(dead.subList(replaced.size(), dead.size())),
                    "dead");
            if (belowMax == 0 && (wanted > 0 || tasksWait)) {
                held.add("cannot add a machine: the group is at its max of " + group.max());
            }

            int affordable = affordable(count, replaced, one);
            Set<String> taken = Set.copyOf(names(present.members()));
            List<String> free =
                    group.machines().names().stream()
                            .filter(name -> !taken.contains(name))
                            .limit(affordable)
                            .toList();
            if (affordable > 0
                    && !replaced.isEmpty()
                    && present.supply() != Situation.Supply.UNAVAILABLE
                    && (free.isEmpty() || present.supply() == Situation.Supply.AT_QUOTA)) {
                // The replacement needs the name or the quota of the dead machine, so one at a time
                // goes first.
                List<String> first = List.of(replaced.getFirst().name());
                steps.add(new GroupStep(GroupAction.REMOVE_DEAD, group, first, "dead", first));
                return;
            }
            if (!free.isEmpty()) {
                String reason =
                        group.min() - counted >= needed
                                ? "it has " + counted + " of at least " + group.min()
                                : "no node has room for "
                                        + Words.count(present.need().tasks(), "task")
                                        + " of "
                                        + String.join(", ", present.need().services());
                steps.add(
                        new GroupStep(GroupAction.ADD, group, free, reason, names(replaced))
                                .limit(free.size()));
            } else if (replaced.isEmpty()
                    && belowMax > 0
                    && (wanted > 0 || tasksWait)
                    && taken.size() == group.machines().names().size()) {
                held.add("cannot add a machine: all names of its pattern are taken");
            }
            if (free.isEmpty() || present.supply() == Situation.Supply.UNAVAILABLE) {
                keepDead(replaced);
            }
        }

        private void keepDead(List<Member> dead) {
            if (!dead.isEmpty()) {
                held.add(
                        NameRanges.abbreviate(names(dead))
                                + " is dead but is kept until a replacement can be bought; belt rm removes it");
            }
        }

        private int affordable(int wanted, List<Member> replaced, Cost one) {
            var budget = new GroupBudget(now, present, steps);
            int count = wanted;
            while (count > 0 && !budget.allows(count, replaced)) {
                count--;
            }
            if (count < wanted) {
                held.add(
                        "cannot add more machines: the budget is "
                                + now.rules().budget()
                                + (budget.lacksPrice()
                                        ? ", and a provider does not report its price; set the price, or set budget: none"
                                        : ", and one costs " + one.price()));
            }
            return count;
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
                                        NameRanges.abbreviate(names(each.getValue()))
                                                + " is not needed but was kept: "
                                                + each.getKey()
                                                + "; move or delete the data, or remove the machine with belt rm"));
                List<Member> idle =
                        present.that(each -> each.mayGo(Member.State.IDLE)).stream()
                                .limit(surplus)
                                .toList();
                Optional<String> obstacle = findPurchaseObstacle(idle);
                // Machines above max would not be bought again anyway.
                int aboveMax = surplus + present.group().min() - present.group().max();
                int going = obstacle.isEmpty() ? idle.size() : Math.clamp(aboveMax, 0, idle.size());
                if (going < idle.size()) {
                    held.add(
                            NameRanges.abbreviate(names(idle.subList(going, idle.size())))
                                    + " is not needed but was kept: "
                                    + obstacle.orElseThrow()
                                    + "; belt rm removes it");
                }
                step(
                        GroupAction.REMOVE_IDLE,
                        names(idle.subList(0, going)),
                        "not needed for " + Durations.text(now.rules().idle()));
            }
        }

        private Optional<String> findPurchaseObstacle(List<Member> idle) {
            String reason = "it could not be bought again";
            var budget = new GroupBudget(now, present, steps);
            if (present.supply() == Situation.Supply.UNAVAILABLE) {
                return Optional.of(reason);
            }
            if (budget.lacksPrice()) {
                return Optional.of(reason + " with a budget and an unknown price");
            }
            return budget.allowsBuyingBack(idle)
                    ? Optional.empty()
                    : Optional.of(
                            reason
                                    + " within the budget of "
                                    + now.rules().budget()
                                    + "; raise the budget or lower max");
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

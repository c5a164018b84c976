package belt.operations.up.autoscale;

import static belt.operations.up.autoscale.Member.State.DEAD;
import static belt.operations.up.autoscale.Member.State.IDLE;
import static belt.operations.up.autoscale.Member.State.SERVING;
import static belt.operations.up.autoscale.Member.State.SET_ASIDE;
import static org.assertj.core.api.Assertions.assertThat;

import belt.model.state.GroupAction;
import belt.operations.applications.relocation.Room;
import belt.operations.machines.machine.Cost;
import belt.operations.up.clusterfile.ClusterFileReader;
import belt.operations.up.clusterfile.Group;
import belt.operations.up.clusterfile.GroupRules;
import belt.provider.Price;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupPlanTest {
    private static final List<Member.State> STATES = List.of(Member.State.values());
    private static final Cost SIX_A_MONTH =
            new Cost(new Price(new BigDecimal("0.01"), new BigDecimal(6)));

    private static GroupRules rules(String groups, String settings) {
        return ClusterFileReader.parse(
                        "belt.yaml",
                        "{cluster: a, machines: [{name: m, role: manager}, %s], autoscale: {%s}}"
                                .formatted(groups, settings))
                .rules();
    }

    private static Member member(int number, Member.State state) {
        return new Member("w" + number, "id" + number, state, "");
    }

    private static GroupPlan plan(int min, int need, Member... members) {
        GroupRules rules =
                rules("{name: 'w[1:9]', min: %d, max: 4}".formatted(min), "replacements: 1");
        Room.Need wanted =
                need == 0 ? Room.Need.NONE : new Room.Need(need, need * 2, List.of("web"));
        return GroupPlan.of(
                new Situation(
                        rules,
                        List.of(
                                new Situation.OfGroup(
                                        rules.groups().getFirst(),
                                        List.of(members),
                                        wanted,
                                        Optional.of(Cost.NONE),
                                        Situation.Supply.AVAILABLE)),
                        20,
                        List.of(),
                        true,
                        0));
    }

    private static List<String> steps(GroupPlan plan) {
        return plan.steps().stream().flatMap(GroupStep::withFollowUp).map(GroupStep::text).toList();
    }

    @Test
    void fillsTheFirstFreeNamesUpToMax() {
        assertThat(steps(plan(2, 0, member(2, SERVING))))
                .containsExactly("adds w1: it has 1 of at least 2");
        assertThat(steps(plan(1, 9, member(1, SERVING))))
                .containsExactly("adds w[2:4]: no node has room for 18 tasks of web");
    }

    @Test
    void aDeadMachineKeepsItsPlaceUntilItIsRemoved() {
        GroupPlan plan = plan(2, 0, member(1, DEAD), member(2, DEAD));

        assertThat(steps(plan))
                .containsExactly("adds w3: it has 1 of at least 2", "removes w1: dead");
        assertThat(plan.held().get("w[1:9]"))
                .containsExactly("cannot replace w2 yet: the limit is 1 per hour");
    }

    @Test
    void aNodeThatIsDrainedOrDeadWithDataGetsASuccessorAndStays() {
        GroupPlan plan =
                plan(
                        2,
                        0,
                        member(1, SET_ASIDE),
                        new Member("w2", "id", DEAD, "it holds volume data"));

        assertThat(steps(plan)).containsExactly("adds w[3:4]: it has 0 of at least 2");
        assertThat(plan.held().get("w[1:9]"))
                .containsExactly(
                        "w2 is dead but was kept: it holds volume data; belt rm removes it");
    }

    @Test
    void idleMachinesGoDownToMinAndNotWhileTasksWait() {
        assertThat(steps(plan(2, 0, member(1, IDLE), member(2, IDLE), member(3, IDLE))))
                .containsExactly("drains and removes w1: not needed for 10m00s");
        assertThat(steps(plan(0, 1, member(1, IDLE))))
                .singleElement()
                .asString()
                .startsWith("adds");
    }

    @Test
    void noPlanPassesAGuard() {
        for (int seed = 0; seed < 2000; seed++) {
            Situation now = drawn(new Random(seed));
            List<GroupStep> steps = GroupPlan.of(now).steps();
            String what = "seed " + seed + ": " + steps.stream().map(GroupStep::text).toList();

            if (now.down().size() * 2 >= now.nodes() && now.down().size() > 1) {
                assertThat(steps).as(what).isEmpty();
            }
            assertThat(names(steps, GroupAction.REMOVE_DEAD).size())
                    .as(what)
                    .isLessThanOrEqualTo(Math.max(0, now.rules().replacements() - now.replaced()));
            int present = now.groups().stream().mapToInt(each -> each.members().size()).sum();
            int added =
                    names(steps, GroupAction.ADD).size()
                            - steps.stream().mapToInt(step -> step.counterparts().size()).sum();
            assertThat(added == 0 || (present + added) * 6 <= 60).as(what).isTrue();
            for (Situation.OfGroup each : now.groups()) {
                List<GroupStep> own =
                        steps.stream().filter(step -> step.group().equals(each.group())).toList();
                List<String> more = names(own, GroupAction.ADD);
                List<String> dead = names(own, GroupAction.REMOVE_DEAD);
                int counted = each.that(Member::counts).size();
                assertThat(counted + more.size() - dead.size())
                        .as(what)
                        .isGreaterThanOrEqualTo(
                                Math.min(
                                        counted,
                                        each.members().size() > each.group().max()
                                                ? 0
                                                : each.group().min()));
                List<String> idle = names(own, GroupAction.REMOVE_IDLE);
                assertThat(
                                more.isEmpty()
                                        || each.members().size() + more.size() - dead.size()
                                                <= each.group().max())
                        .as(what)
                        .isTrue();
                assertThat(
                                idle.isEmpty()
                                        || more.isEmpty()
                                                && each.that(Member::counts).size() - idle.size()
                                                        >= each.group().min())
                        .as(what)
                        .isTrue();
                for (Member member : each.members()) {
                    assertThat(more.contains(member.name()) && !dead.contains(member.name()))
                            .as(what)
                            .isFalse();
                    assertThat(idle.contains(member.name()) && !member.mayGo(IDLE))
                            .as(what)
                            .isFalse();
                    assertThat(
                                    names(own, GroupAction.REMOVE_DEAD).contains(member.name())
                                            && !member.mayGo(DEAD))
                            .as(what)
                            .isFalse();
                }
            }
        }
    }

    private static List<String> names(List<GroupStep> steps, GroupAction kind) {
        return steps.stream()
                .flatMap(GroupStep::withFollowUp)
                .filter(step -> step.kind() == kind)
                .flatMap(step -> step.names().stream())
                .toList();
    }

    private static Situation drawn(Random random) {
        GroupRules rules =
                rules(
                        Stream.of("a", "b")
                                .map(name ->
                                        "{name: '%s[1:9]', min: %d, max: %d}"
                                                .formatted(
                                                        name,
                                                        random.nextInt(4),
                                                        3 + random.nextInt(7)))
                                .collect(Collectors.joining(", ")),
                        "budget: 60/month, replacements: " + random.nextInt(4));
        var groups = new ArrayList<Situation.OfGroup>();
        for (Group group : rules.groups()) {
            List<Member> members =
                    group.machines().names().stream()
                            .filter(_ -> random.nextInt(3) == 0)
                            .map(name ->
                                    new Member(
                                            name,
                                            name,
                                            STATES.get(random.nextInt(STATES.size())),
                                            random.nextInt(4) == 0 ? "it is a manager" : ""))
                            .toList();
            int need = random.nextBoolean() ? 0 : random.nextInt(12);
            groups.add(
                    new Situation.OfGroup(
                            group,
                            members,
                            need == 0 ? Room.Need.NONE : new Room.Need(need, need, List.of("web")),
                            Optional.of(SIX_A_MONTH),
                            List.of(Situation.Supply.values()).get(random.nextInt(3))));
        }
        List<String> down =
                groups.stream()
                        .flatMap(each -> each.that(member -> member.state() == DEAD).stream())
                        .map(Member::name)
                        .toList();
        return new Situation(
                rules,
                groups,
                down.size() + 1 + random.nextInt(20),
                down,
                random.nextInt(10) > 0,
                random.nextInt(3));
    }

    @Test
    void aDeadMachineWithDataDoesNotCountForMax() {
        GroupPlan plan =
                plan(
                        4,
                        0,
                        member(1, SERVING),
                        member(2, SERVING),
                        member(3, SERVING),
                        new Member("w4", "id", DEAD, "it holds volume data"));
        assertThat(steps(plan)).containsExactly("adds w5: it has 3 of at least 4");
    }

    /// A group of three names that needs two machines, with a budget of 10 dollars a month.
    private static List<String> onBudget(Cost price, Situation.Supply supply, Member... members) {
        GroupRules rules = rules("{name: 'w[1:3]', min: 2}", "budget: 10/month");
        var group =
                new Situation.OfGroup(
                        rules.groups().getFirst(),
                        List.of(members),
                        Room.Need.NONE,
                        Optional.of(price),
                        supply);
        return steps(GroupPlan.of(new Situation(rules, List.of(group), 20, List.of(), true, 0)));
    }

    private static Member ofOtherSize(Member member, String hourly) {
        return member.withBill(
                new Member.Bill(
                        false, Optional.of(new Cost(Price.hourly(new BigDecimal(hourly))))));
    }

    @Test
    void aGroupOverItsBudgetOrWithoutAPriceKeepsItsSize() {
        for (Cost price : List.of(SIX_A_MONTH, new Cost(null))) {
            assertThat(
                            onBudget(
                                    price,
                                    Situation.Supply.AVAILABLE,
                                    member(1, DEAD),
                                    member(2, SERVING)))
                    .containsExactly("adds w3: it has 1 of at least 2", "removes w1: dead");
            assertThat(onBudget(price, Situation.Supply.AVAILABLE, member(2, SERVING))).isEmpty();
        }
    }

    @Test
    void aDeadMachineStaysIfItsSuccessorWouldExceedTheBudget() {
        assertThat(
                        onBudget(
                                SIX_A_MONTH,
                                Situation.Supply.AVAILABLE,
                                ofOtherSize(member(1, DEAD), "0.005"),
                                member(2, SERVING)))
                .isEmpty();
    }

    @Test
    void theBudgetCountsWhatEachMemberCosts() {
        assertThat(
                        onBudget(
                                SIX_A_MONTH,
                                Situation.Supply.AVAILABLE,
                                ofOtherSize(member(1, SERVING), "0.005")))
                .containsExactly("adds w2: it has 1 of at least 2");
    }

    @Test
    void withoutAFreeNameOrQuotaOneDeadMachineGoesFirstIfItsSizeIsOnSale() {
        Member[] full = {member(1, DEAD), member(2, DEAD), member(3, SET_ASIDE)};
        assertThat(onBudget(SIX_A_MONTH, Situation.Supply.AVAILABLE, full))
                .containsExactly("removes w1: dead", "adds w1: replaces w1");
        assertThat(onBudget(SIX_A_MONTH, Situation.Supply.AT_QUOTA, full[0], full[1]))
                .containsExactly("removes w1: dead", "adds w1: replaces w1");
        assertThat(onBudget(SIX_A_MONTH, Situation.Supply.UNAVAILABLE, full)).isEmpty();
    }

    @Test
    void anIdleMachineStaysIfItCouldNotBeBoughtAgain() {
        Member[] members = {member(1, SERVING), member(2, SERVING), member(3, IDLE)};
        assertThat(onBudget(SIX_A_MONTH, Situation.Supply.UNAVAILABLE, members)).isEmpty();
        assertThat(onBudget(new Cost(null), Situation.Supply.AVAILABLE, members)).isEmpty();
        assertThat(onBudget(SIX_A_MONTH, Situation.Supply.AVAILABLE, members)).isEmpty();
        var cheap = new Cost(Price.hourly(new BigDecimal("0.004")));
        assertThat(onBudget(cheap, Situation.Supply.UNAVAILABLE, members)).isEmpty();
        assertThat(onBudget(cheap, Situation.Supply.AVAILABLE, members)).hasSize(1);
    }

    @Test
    void aGroupOverItsBudgetShrinksOnlyToItsMax() {
        GroupRules rules = rules("{name: 'w[1:3]', max: 2}", "budget: 10/month");
        var group =
                new Situation.OfGroup(
                        rules.groups().getFirst(),
                        List.of(member(1, IDLE), member(2, IDLE), member(3, SERVING)),
                        Room.Need.NONE,
                        Optional.of(SIX_A_MONTH),
                        Situation.Supply.AVAILABLE);
        GroupPlan plan = GroupPlan.of(new Situation(rules, List.of(group), 20, List.of(), true, 0));
        assertThat(steps(plan)).containsExactly("drains and removes w1: not needed for 10m00s");
        assertThat(plan.held().get("w[1:3]"))
                .singleElement()
                .asString()
                .contains("w2 is not needed", "within the budget of 10/month");
    }
}

package belt.operations.up.autoscale;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.Sha256;
import belt.core.codec.RecordCodec;
import belt.model.Availability;
import belt.model.NodeState;
import belt.model.TaskSpec;
import belt.model.placement.HostFacts;
import belt.model.state.GroupStatus;
import belt.operations.access.api.MachineNodes;
import belt.operations.applications.relocation.Room;
import belt.operations.up.clusterfile.Group;
import belt.operations.up.clusterfile.GroupRules;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.cluster.MachineListing;
import belt.operations.workspace.cluster.VanishedMachines;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the {@link Situation}. It remembers since when nodes are down or not needed; a new controller counts from its start.
/// Not thread-safe.
public final class GroupSurvey {
    /// Nodes that fail together are not all noticed at once: the halt has this long to begin.
    private static final Duration SETTLING = Duration.ofSeconds(8);

    /// The end of a billing unit, in which an idle machine is drained and removed.
    private static final Duration REMOVAL_WINDOW = Duration.ofMinutes(10);

    private final ClusterState cluster;
    private final MachineListing listing;
    private final InstantSource clock;
    private final Offers offers;

    /// By node id, or by the id of a machine that is no node.
    private final Map<String, Instant> downSince = new HashMap<>();

    private final Map<String, Instant> spareSince = new HashMap<>();

    /// By node id: why a node without tasks of its own is not spare.
    private final Map<String, String> keptIdle = new HashMap<>();

    private Set<String> keptDead = Set.of();

    /// That of the current survey.
    private MachineNodes mapping = MachineNodes.withoutMachines(List.of());

    private Instant spareSought = Instant.EPOCH;

    private MachineListing.Look machines =
            new MachineListing.Look(List.of(), VanishedMachines.NONE, List.of());
    private Instant listed = Instant.EPOCH;
    private Set<String> listedFor = Set.of();
    private final Set<GroupStatus.Unplaceable> futile = new HashSet<>();

    /// By the pattern of a group: since when it has an empty machine while tasks wait, and whether it has in this look.
    private final Map<String, Instant> emptySince = new HashMap<>();

    private final Set<String> emptySeen = new HashSet<>();

    public GroupSurvey(
            ClusterState cluster, MachineListing listing, InstantSource clock, Offers offers) {
        this.cluster = cluster;
        this.listing = listing;
        this.clock = clock;
        this.offers = offers;
    }

    /// {@link GroupStatus#futile} after the last look.
    Set<GroupStatus.Unplaceable> futile() {
        return Set.copyOf(futile);
    }

    /// {@link GroupStatus#keptDead} after the last look.
    Set<String> keptDead() {
        return keptDead;
    }

    /// The machines that their providers did not have in the last look.
    VanishedMachines vanished() {
        return machines.vanished();
    }

    /// Makes the next look ask the providers.
    void forgetMachines() {
        listed = Instant.EPOCH;
    }

    /// Whether the group's machines are still on sale as the last look assumed.
    boolean confirmOffer(Group group) throws InterruptedException {
        return offers.confirm(group);
    }

    /// @param thorough whether to ask everything anew, before a change
    Situation look(ClusterClient manager, GroupRules rules, GroupStatus status, boolean thorough)
            throws InterruptedException {
        Instant now = clock.instant();
        List<NodeSummary> all = manager.nodes().list();
        mapping = MachineNodes.of(cluster, all);
        Map<String, NodeSummary> nodes = mapping.byName();
        keptDead = Set.copyOf(status.keptDead());
        List<NodeSummary> down =
                nodes.values().stream()
                        .filter(GroupSurvey::isLost)
                        .filter(node -> !keptDead.contains(mapping.nameOf(node)))
                        .toList();
        list(nodes, thorough, now);
        Map<String, Machine> byName =
                machines.machines().stream().collect(Collectors.toMap(Machine::name, each -> each));
        noteDown(down, nodes, now);
        boolean seeksSpare = thorough || !now.isBefore(spareSought.plus(rules.idle().dividedBy(4)));
        var room = new Room(manager, all);
        var guard = new DataGuard(manager, room);
        if (seeksSpare) {
            keptIdle.clear();
        }
        Set<GroupStatus.Unplaceable> waiting = new HashSet<>();
        Set<String> spare = new HashSet<>();
        futile.clear();
        futile.addAll(status.futile());
        var groups = new ArrayList<Situation.OfGroup>();
        for (Group group : rules.groups()) {
            List<String> names =
                    group.machines().names().stream()
                            .filter(name -> nodes.containsKey(name) || byName.containsKey(name))
                            .toList();
            List<NodeSummary> own =
                    names.stream().flatMap(name -> Stream.ofNullable(nodes.get(name))).toList();
            List<NodeSummary> serving = own.stream().filter(GroupSurvey::serves).toList();
            room.read(own.stream().filter(node -> !node.ready()).toList());
            room.waiting().forEach(service -> waiting.add(key(group, service)));
            Optional<Offers.Offer> offer = offers.find(group);
            Room.Need need =
                    offer.map(each -> need(room, group, each, Set.copyOf(names), serving))
                            .orElse(Room.Need.NONE);
            if (seeksSpare && serving.size() > group.min() && need.services().isEmpty()) {
                List<NodeSummary> candidates =
                        serving.stream()
                                .filter(node ->
                                        !node.manager() && byName.containsKey(mapping.nameOf(node)))
                                .toList();
                room.read(candidates);
                guard.ask(
                        candidates.stream()
                                .filter(node ->
                                        !guard.hasReport(node)
                                                || (thorough && spareSince.containsKey(node.id())))
                                .toList());
                // those that were spare before stay so, and of the others the last names go first
                room.spare(
                                withoutData(candidates, byName, guard, room).reversed().stream()
                                        .sorted(
                                                Comparator.comparing(
                                                        node -> !spareSince.containsKey(node.id())))
                                        .toList(),
                                serving.size() - group.min())
                        .forEach(node -> spare.add(node.id()));
            }
            var judge = new Judge(group, rules, guard, spare, now);
            groups.add(
                    new Situation.OfGroup(
                            group,
                            names.stream()
                                    .map(name ->
                                            judge.member(name, nodes.get(name), byName.get(name)))
                                    .map(member -> billed(group, member, byName.get(member.name())))
                                    .toList(),
                            need,
                            offer.map(Offers.Offer::price),
                            offers.supply(group)));
        }
        if (seeksSpare) {
            spareSought = now;
            spareSince.keySet().retainAll(spare);
            spare.forEach(id -> spareSince.putIfAbsent(id, now));
        }
        // Machines that wait for a replacement must not halt the controller that is to buy it.
        boolean replaces = status.at(now).replaced().size() < rules.replacements();
        keptDead =
                groups.stream()
                        .flatMap(each ->
                                each
                                        .that(member ->
                                                member.isDeadWithData()
                                                        || (replaces
                                                                && member.mayGo(Member.State.DEAD)))
                                        .stream())
                        .map(Member::name)
                        .collect(Collectors.toSet());
        futile.retainAll(waiting);
        emptySince.keySet().retainAll(emptySeen);
        emptySeen.clear();
        return new Situation(
                rules,
                groups,
                nodes.size(),
                down.stream().map(mapping::nameOf).toList(),
                nodes.values().stream().noneMatch(node -> node.state() == NodeState.UNKNOWN),
                status.at(now).replaced().size());
    }

    private Member billed(Group group, Member member, @Nullable Machine machine) {
        return member.withBill(
                offers.bill(
                        group,
                        member,
                        machine,
                        machine != null && machines.vanished().contains(machine)));
    }

    /// Also notes why the others stay.
    private List<NodeSummary> withoutData(
            List<NodeSummary> nodes, Map<String, Machine> byName, DataGuard guard, Room room) {
        var free = new ArrayList<NodeSummary>();
        for (NodeSummary node : nodes) {
            Optional<String> reason = guard.findReason(node, byName.get(mapping.nameOf(node)));
            if (reason.isEmpty()) {
                free.add(node);
            } else if (room.isEmpty(node)) {
                keptIdle.put(node.id(), reason.get());
            }
        }
        return free;
    }

    private static boolean isInOperation(NodeSummary node) {
        return node.isInterrupted();
    }

    static boolean serves(NodeSummary node) {
        return node.ready()
                && node.availability() == Availability.ACTIVE
                && !isInOperation(node)
                && node.operations().retirement() == null;
    }

    private static boolean isLost(NodeSummary node) {
        return DataGuard.isDown(node)
                && node.availability() == Availability.ACTIVE
                && !isInOperation(node)
                && node.operations().retirement() == null;
    }

    /// Providers limit requests, and a listing costs one for each page. So they are asked when nodes have come, gone or failed, and now
    /// and then while one is down.
    private void list(Map<String, NodeSummary> nodes, boolean thorough, Instant now) {
        Set<String> states =
                nodes.values().stream()
                        .map(node -> node.id() + DataGuard.isDown(node))
                        .collect(Collectors.toSet());
        Duration gap = Duration.ofSeconds(5).plusMillis(100L * machines.machines().size());
        Duration age = Duration.between(listed, now);
        boolean changed = !states.equals(listedFor);
        if (thorough
                || age.compareTo(
                                gap.multipliedBy(
                                        changed
                                                ? 1
                                                : nodes.values().stream()
                                                                .anyMatch(DataGuard::isDown)
                                                        ? 6
                                                        : 120))
                        >= 0) {
            machines = listing.look(thorough);
            listed = now;
            listedFor = states;
        }
    }

    /// The time of a halt does not count: nodes that were cut off come back one after the other.
    private void noteDown(List<NodeSummary> lost, Map<String, NodeSummary> nodes, Instant now) {
        Set<String> down =
                Stream.concat(
                                nodes.values().stream()
                                        .filter(DataGuard::isDown)
                                        .map(NodeSummary::id),
                                machines.machines().stream()
                                        .filter(machine -> !nodes.containsKey(machine.name()))
                                        .map(Machine::id))
                        .collect(Collectors.toSet());
        downSince.keySet().retainAll(Situation.halts(lost.size(), nodes.size()) ? Set.of() : down);
        down.forEach(id -> downSince.putIfAbsent(id, now));
    }

    private Room.Need need(
            Room room,
            Group group,
            Offers.Offer offer,
            Set<String> taken,
            List<NodeSummary> serving) {
        List<ServiceSummary> waiting = room.waiting();
        if (waiting.isEmpty()) {
            return Room.Need.NONE;
        }
        List<ServiceSummary> hopeful =
                waiting.stream().filter(service -> !futile.contains(key(group, service))).toList();
        if (!hopeful.isEmpty() && serving.stream().allMatch(node -> isLabelled(group, node))) {
            room.read(serving);
            if (serving.stream()
                    .anyMatch(room::isEmpty)) { // the scheduler knows an obstacle that is not
                // computed here
                Instant now = clock.instant();
                // one look may be older than the scheduler's answer to a node that has just come
                if (!now.isBefore(
                        emptySince.computeIfAbsent(group.pattern(), _ -> now).plus(SETTLING))) {
                    hopeful.forEach(service -> futile.add(key(group, service)));
                }
                emptySeen.add(group.pattern());
                return Room.Need.NONE;
            }
        }
        List<String> names = group.machines().names();
        var fresh =
                new Room.Fresh(
                        names.stream()
                                .filter(name -> !taken.contains(name))
                                .findFirst()
                                .orElse(names.getFirst()),
                        group.machines().labels(),
                        HostFacts.expected(
                                group.machines().engine(),
                                offer.architecture(),
                                offer.size().cpus(),
                                offer.size().memoryBytes(),
                                List.of()),
                        serving.stream().findFirst());
        // what a machine has left for tasks is known only from one that runs
        return room.fill(
                fresh,
                Math.min(
                        serving.isEmpty() ? 1 : Integer.MAX_VALUE,
                        Math.max(
                                0,
                                group.max()
                                        - (int)
                                                taken.stream()
                                                        .filter(name -> !keptDead.contains(name))
                                                        .count())),
                hopeful);
    }

    private static GroupStatus.Unplaceable key(Group group, ServiceSummary service) {
        byte[] task = RecordCodec.of(TaskSpec.class).encode(service.spec().task());
        return new GroupStatus.Unplaceable(
                group.pattern(), service.name(), Sha256.ofBytes(task).substring(0, 8));
    }

    private static boolean isLabelled(Group group, NodeSummary node) {
        return node.labels().keySet().containsAll(group.machines().labels().keySet());
    }

    /// Gives the members of a group their states.
    private final class Judge {
        private final Group group;
        private final GroupRules rules;
        private final DataGuard guard;
        private final Set<String> spare;
        private final Instant now;

        Judge(Group group, GroupRules rules, DataGuard guard, Set<String> spare, Instant now) {
            this.group = group;
            this.rules = rules;
            this.guard = guard;
            this.spare = spare;
            this.now = now;
        }

        Member member(String name, @Nullable NodeSummary node, @Nullable Machine machine) {
            boolean gone = machine != null && machines.vanished().contains(machine);
            if (node == null) {
                Machine only = Objects.requireNonNull(machine);
                boolean ours = gone || only.labels().containsKey(MachineLabels.AUTOSCALED);
                return new Member(
                        name,
                        "",
                        ours
                                        && ((!gone && keptDead.contains(name))
                                                || lasts(
                                                        downSince,
                                                        only.id(),
                                                        gone ? SETTLING : rules.down()))
                                ? Member.State.DEAD
                                : Member.State.SERVING,
                        gone ? "" : guard.reasonWithoutNode(name));
            }
            String kept =
                    guard.findReason(node, gone ? null : machine)
                            .orElse(node.ready() ? keptIdle.getOrDefault(node.id(), "") : "");
            Member.State state =
                    state(node, gone, machine != null && machine.state() == MachineState.STOPPED);
            boolean prepaid =
                    state == Member.State.IDLE
                            && kept.isEmpty()
                            && machine != null
                            && isPrepaid(machine);
            return new Member(name, node.id(), prepaid ? Member.State.SERVING : state, kept);
        }

        /// Removing a machine early in a billed hour and buying another would pay for that hour twice, which the budget does not count.
        private boolean isPrepaid(Machine machine) {
            Duration left = offers.prepaid(group, machine);
            // Spare nodes are sought four times per idle period, and the window must not fall
            // between two searches.
            return !rules.budget().equals(GroupRules.NO_BUDGET)
                    && left.compareTo(REMOVAL_WINDOW) > 0
                    && left.compareTo(rules.idle().dividedBy(2)) > 0;
        }

        private Member.State state(NodeSummary node, boolean gone, boolean stopped) {
            if (node.operations().retirement() != null) {
                return Member.State.RETIRING;
            }
            if (gone && lasts(downSince, node.id(), SETTLING)) {
                return Member.State.DEAD;
            }
            if (isInOperation(node)) {
                return Member.State.SERVING;
            }
            if (node.availability() != Availability.ACTIVE) {
                return Member.State.SET_ASIDE;
            }
            if (lasts(downSince, node.id(), rules.down())
                    || (!node.ready() && keptDead.contains(mapping.nameOf(node)))
                    || stopped && lasts(downSince, node.id(), SETTLING)) {
                return Member.State.DEAD;
            }
            if (!isLabelled(group, node)) {
                return Member.State.UNLABELLED;
            }
            return (node.ready() && keptIdle.containsKey(node.id()))
                            || (spare.contains(node.id())
                                    && lasts(spareSince, node.id(), rules.idle()))
                    ? Member.State.IDLE
                    : Member.State.SERVING;
        }

        private boolean lasts(Map<String, Instant> since, String id, Duration time) {
            Instant begun = since.get(id);
            return begun != null && !now.isBefore(begun.plus(time));
        }
    }
}

package belt.control.drain;

import belt.control.ops.DrainChange;
import belt.model.Availability;
import belt.model.ClaimChange;
import belt.model.ClusterRestore;
import belt.model.ContainerSpec;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.drain.Drain;
import belt.model.drain.Drain.Cause;
import belt.model.drain.Drain.Failure;
import belt.model.drain.Drain.Member;
import belt.model.drain.Drain.Purpose;
import belt.model.drain.Drain.Slots;
import belt.model.drain.Drain.Stage;
import belt.model.drain.Drain.State;
import belt.model.health.ServiceVerdict;
import belt.store.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Decides the next transaction of one drain. Valid only while the view may be read.
final class DrainStep {
    /// These bound the size of the stored drain: the nodes whose tasks are moving, and the services and slots that they list.
    private static final int MAX_EVICTED = 200;

    private static final int MAX_DISPLACED = 5_000;

    /// How long after their stop grace period the tasks of a node count as hanging. A replaced proxy keeps serving for half of this time.
    private static final Duration STOP_MARGIN = Duration.ofMinutes(1);

    private final View view;
    private final DrainChange change;
    private final Drain drain;
    private final TaskSurvey tasks;

    /// The services that each queued member has to wait for.
    private final Map<Member, List<SlotSurvey>> blocked = new LinkedHashMap<>();

    DrainStep(View view, DrainChange change, TaskSurvey tasks) {
        this.view = view;
        this.change = change;
        this.drain = change.drain();
        this.tasks = tasks;
    }

    void run() {
        if (drain.state() != State.REVERTING
                && !drain.incarnation()
                        .equals(view.restore().map(ClusterRestore::incarnation).orElse(""))) {
            // What the operator agreed to no longer holds, and the original cluster may have
            // continued it.
            change.abort(
                    new Failure(
                            Cause.INTERFERENCE,
                            "the cluster was restored from a backup that was taken during this drain",
                            ""));
            return;
        }
        switch (drain.state()) {
            case DRAINING -> drain();
            case HELD -> hold();
            case REVERTING -> change.revert();
            case DONE, FAILED -> {}
        }
    }

    private void drain() {
        noticeInterference();
        change.membersAt(Stage.EVICTED).forEach(this::judgeReplacements);
        if (change.state() != State.DRAINING) {
            return;
        }
        awaitReturns();
        var budget = new SharedBudget(change);
        change.membersAt(Stage.EVICTED).forEach(member -> settle(member, budget));
        change.membersAt(Stage.NEW).forEach(this::queue);
        if (!change.membersAt(Stage.NEW).isEmpty()) {
            return; // tasks must not move to a node that is drained later
        }
        evictWithin(budget);
        if (change.membersAt(Stage.QUEUED).isEmpty() && change.membersAt(Stage.EVICTED).isEmpty()) {
            complete();
        } else if (!change.hasProgressed()
                && tasks.hasLasted(drain.progressAt(), drain.timeout())) {
            timeOut(budget);
        }
    }

    private void hold() {
        for (Member member : change.membersAt(Stage.EMPTY)) {
            if (view.node(member.node()).filter(node -> !isOverridden(member, node)).isEmpty()) {
                change.put(member.at(Stage.RELEASED));
            }
        }
        awaitReturns();
        change.endIfIdle();
    }

    /// An operator who changes the availability of a node overrules the drain.
    private void noticeInterference() {
        for (Member member : change.members()) {
            if (change.state() == State.DRAINING
                    && member.stage().holdsNode()
                    && view.node(member.node())
                            .filter(node -> isOverridden(member, node))
                            .isPresent()) {
                change.fail(
                        member,
                        new Failure(
                                Cause.INTERFERENCE,
                                "the availability of "
                                        + (drain.purpose().revertsOnFailure()
                                                ? member.hostname()
                                                : "the node")
                                        + " was changed during the drain",
                                ""));
            }
        }
    }

    private static boolean isOverridden(Member member, Node node) {
        Availability availability = node.spec().availability();
        return member.stage() == Stage.QUEUED
                ? availability == Availability.ACTIVE
                : availability != Availability.DRAIN;
    }

    /// Forgets the slots that have their task again, and gives up on a service whose other slots all keep failing.
    private void judgeReplacements(Member member) {
        if (change.state() != State.DRAINING) {
            return;
        }
        var remaining = new ArrayList<Slots>();
        for (Slots slots : member.displaced()) {
            SlotSurvey service = tasks.find(slots.service()).orElse(null);
            if (service == null) {
                continue;
            }
            ServiceVerdict.Finding failure =
                    findFailure(service, awaited(service, slots), member).orElse(null);
            if (failure != null && drain.purpose().revertsOnFailure()) {
                change.fail(member, noRoom(service, failure));
                return;
            }
            List<Long> lacking = slots.numbers().stream().filter(service::lacksTask).toList();
            if (failure != null
                    && (drain.purpose() == Purpose.REPLACEMENT
                            || SharedBudget.ACCEPTED_BY_REMOVAL.contains(failure.cause()))) {
                change.warn(noRoom(service, failure).message());
            } else if (!lacking.isEmpty()) {
                remaining.add(new Slots(slots.service(), lacking));
            }
        }
        change.put(member.withDisplaced(remaining));
    }

    private static Optional<ServiceVerdict.Finding> findFailure(
            SlotSurvey service, List<Long> slots, Member member) {
        Optional<ServiceVerdict.Finding> failure = Optional.empty();
        for (long slot : slots) {
            failure = service.findLastingFailure(slot, member.since());
            if (failure.isEmpty()) {
                break;
            }
        }
        return failure;
    }

    private static Failure noRoom(SlotSurvey service, ServiceVerdict.Finding finding) {
        return new Failure(
                Cause.NO_ROOM,
                "tasks of " + service.name() + " cannot run elsewhere: " + finding.text("it"),
                service.name());
    }

    private static List<Long> awaited(SlotSurvey service, Slots slots) {
        return slots.numbers().stream()
                .filter(slot -> service.lacksTask(slot) && !service.waitsForVolume(slot))
                .toList();
    }

    /// The services whose tasks from this member have yet to run again.
    private List<SlotSurvey> awaitedServices(Member member) {
        return member.displaced().stream()
                .flatMap(slots ->
                        tasks
                                .find(slots.service())
                                .filter(each -> !awaited(each, slots).isEmpty())
                                .stream())
                .toList();
    }

    private void settle(Member member, SharedBudget budget) {
        List<Task> stopping = view.node(member.node()).map(tasks::runningOn).orElse(List.of());
        boolean removal = drain.purpose() == Purpose.REMOVAL;
        // A removal does not wait for every task of a large service, because some nodes always
        // hang.
        List<SlotSurvey> awaited =
                awaitedServices(member).stream()
                        .filter(service -> !removal || !budget.isBelowLimit(service))
                        .toList();
        if (stopping.isEmpty() && awaited.isEmpty()) {
            change.put(member.at(Stage.EMPTY));
        } else if (removal
                && !stopping.isEmpty()
                && tasks.hasLasted(member.since(), stopTimeout(stopping))) {
            change.warn(
                    "the tasks on "
                            + member.hostname()
                            + " did not stop in time; removing the node anyway");
            change.put(member.at(Stage.EMPTY));
        } else {
            failIfUseless(member, awaited, budget);
        }
    }

    private Duration stopTimeout(List<Task> stopping) {
        return stopping.stream()
                .flatMap(task -> view.spec(task.serviceId(), task.specVersion()).stream())
                .map(spec ->
                        Objects.requireNonNullElse(
                                spec.container().stopGracePeriod(),
                                ContainerSpec.DEFAULT_STOP_GRACE_PERIOD))
                .max(Comparator.naturalOrder())
                .orElse(ContainerSpec.DEFAULT_STOP_GRACE_PERIOD)
                .plus(Collections.min(List.of(STOP_MARGIN, drain.timeout().dividedBy(2))));
    }

    /// @return whether it has failed, because one of the services that it waits for will not recover
    private boolean failIfUseless(Member member, List<SlotSurvey> awaited, SharedBudget budget) {
        Optional<Failure> failure =
                awaited.stream()
                        .flatMap(service ->
                                budget
                                        .findFailure(service)
                                        .map(each -> noRoom(service, each))
                                        .stream())
                        .findFirst();
        failure.ifPresent(each -> change.fail(member, each));
        return failure.isPresent();
    }

    private void queue(Member member) {
        Optional<Node> node = view.node(member.node());
        if (node.isEmpty()) {
            change.put(member.at(Stage.EMPTY));
        } else if (change.hasRoomFor(member.node())) {
            change.queue(member, node.get());
        }
    }

    private void evictWithin(SharedBudget budget) {
        List<Member> evicted = change.membersAt(Stage.EVICTED);
        int count = evicted.size();
        long size = evicted.stream().mapToLong(member -> sizeOf(member.displaced())).sum();
        for (Member member : change.membersAt(Stage.QUEUED)) {
            Node node = view.node(member.node()).orElse(null);
            if (node == null) {
                change.put(member.at(Stage.EMPTY));
            } else if (count < MAX_EVICTED
                    && size < MAX_DISPLACED
                    && change.hasRoomFor(node.id())) {
                Optional<List<Slots>> displaced = tryEvict(member, node, budget);
                count += displaced.isPresent() ? 1 : 0;
                size += displaced.map(DrainStep::sizeOf).orElse(0L);
            }
        }
        change.setWaiting(
                count > 0
                        ? ""
                        : blocked.values().stream()
                                .flatMap(services -> findOtherDrain(services, budget).stream())
                                .findFirst()
                                .orElse(""));
    }

    /// A service takes the room of about ten slots.
    private static long sizeOf(List<Slots> displaced) {
        return displaced.stream().mapToLong(slots -> 1 + slots.numbers().size() / 10).sum();
    }

    /// @return the displaced slots; empty if a service cannot spare the node yet
    private Optional<List<Slots>> tryEvict(Member member, Node node, SharedBudget budget) {
        var slots = new LinkedHashMap<ServiceId, TreeSet<Long>>();
        var serving = new HashMap<SlotSurvey, Long>();
        for (Task task : tasks.runningOn(node)) {
            if (task.desired() != TaskState.REMOVE
                    && view.service(task.serviceId()).filter(this::protects).isPresent()) {
                slots.computeIfAbsent(task.serviceId(), _ -> new TreeSet<>()).add(task.slot());
                if (task.desired() == TaskState.RUNNING
                        && node.spec().availability() != Availability.DRAIN) {
                    serving.merge(tasks.find(task.serviceId()).orElseThrow(), 1L, Long::sum);
                }
            }
        }
        List<SlotSurvey> exhausted =
                serving.entrySet().stream()
                        .filter(each -> !budget.canSpare(each.getKey(), each.getValue()))
                        .map(Map.Entry::getKey)
                        .sorted(Comparator.comparing(SlotSurvey::name))
                        .toList();
        if (!exhausted.isEmpty()) {
            if (!failIfUseless(member, exhausted, budget)) {
                blocked.put(member, exhausted);
            }
            return Optional.empty();
        }
        serving.forEach(budget::spend);
        // The tasks that another drain has stopped here may not run elsewhere yet.
        change.holdersOf(node.id()).stream()
                .flatMap(other -> other.displaced().stream())
                .forEach(each ->
                        slots.computeIfAbsent(each.service(), _ -> new TreeSet<>())
                                .addAll(each.numbers()));
        List<Slots> displaced =
                slots.entrySet().stream()
                        .map(each -> new Slots(each.getKey(), List.copyOf(each.getValue())))
                        .toList();
        change.evict(member, node, displaced);
        return Optional.of(displaced);
    }

    private boolean protects(Service service) {
        return SlotSurvey.appliesTo(service.spec())
                && !(drain.purpose() == Purpose.REMOVAL
                        && service.spec().task().restart().isNever());
    }

    private static Optional<String> findOtherDrain(List<SlotSurvey> services, SharedBudget budget) {
        return services.stream()
                .flatMap(service ->
                        budget
                                .findOtherDrain(service)
                                .map(name ->
                                        "service "
                                                + service.name()
                                                + " cannot spare more tasks during "
                                                + Drain.operationId(name))
                                .stream())
                .findFirst();
    }

    private void timeOut(SharedBudget budget) {
        for (Member member : change.membersAt(Stage.EVICTED)) {
            if (change.state() == State.DRAINING) {
                change.fail(member, late(awaitedServices(member)));
            }
        }
        for (Member member : change.membersAt(Stage.QUEUED)) {
            List<SlotSurvey> services = blocked.getOrDefault(member, List.of());
            if (change.state() == State.DRAINING) {
                change.fail(
                        member,
                        findOtherDrain(services, budget)
                                .map(text ->
                                        new Failure(
                                                Cause.OTHER_DRAIN,
                                                "the drain timed out: " + text,
                                                ""))
                                .orElseGet(() -> late(services)));
            }
        }
    }

    private static Failure late(List<SlotSurvey> services) {
        return new Failure(
                Cause.TIMEOUT,
                services.isEmpty()
                        ? "the drained tasks did not stop in time"
                        : names(services) + " did not start elsewhere in time",
                "");
    }

    private static String names(Collection<SlotSurvey> services) {
        return services.stream().map(SlotSurvey::name).sorted().collect(Collectors.joining(", "));
    }

    /// Until the tasks are back on their volumes, no other drain may stop a second replica of a database.
    private void awaitReturns() {
        for (Member member : change.membersAt(Stage.RETURNING)) {
            List<SlotSurvey> awaited = awaitedServices(member);
            if (awaited.isEmpty()) {
                change.put(member.at(Stage.RELEASED));
            } else if (change.state() == State.HELD
                    && tasks.hasLasted(member.since(), drain.timeout())) {
                change.fail(
                        member,
                        new Failure(
                                Cause.TIMEOUT,
                                names(awaited)
                                        + " did not start again on "
                                        + member.hostname()
                                        + " in time",
                                ""));
            }
        }
    }

    private void complete() {
        var claims = new ArrayList<ClaimChange>();
        for (Drain.Reassignment each : drain.reassignments()) {
            // A volume that has moved since the plan keeps its data.
            for (VolumeClaim claim :
                    each.volumes().stream()
                            .flatMap(volume -> view.claim(volume).stream())
                            .filter(claim -> claim.node().equals(each.from()))
                            .toList()) {
                String reason = findObstacle(claim, each.to()).orElse(null);
                if (reason != null) {
                    change.abort(
                            new Failure(
                                    Cause.INTERFERENCE,
                                    "cannot reassign volume " + claim.volume() + ": " + reason,
                                    ""));
                    return;
                }
                claims.add(
                        new ClaimChange(
                                claim.volume(), claim.meta().version(), each.to(), null, true));
            }
        }
        claims.forEach(change::reassign);
        change.complete();
    }

    private Optional<String> findObstacle(VolumeClaim claim, NodeId to) {
        if (claim.moving()) {
            return Optional.of("another command is moving it");
        }
        Node target = view.node(to).orElse(null);
        if (target == null) {
            return Optional.of("its new node has left the cluster");
        }
        return target.status().state() == NodeState.DOWN
                ? Optional.of("its new node " + target.description().hostname() + " is down")
                : Optional.empty();
    }
}

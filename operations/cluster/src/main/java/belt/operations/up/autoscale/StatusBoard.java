package belt.operations.up.autoscale;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Words;
import belt.model.state.GroupAction;
import belt.model.state.GroupDecision;
import belt.model.state.GroupPolicy;
import belt.model.state.GroupStatus;
import belt.operations.access.api.Apis;
import belt.operations.machines.machine.StoredGroups;
import belt.operations.up.clusterfile.Group;
import belt.operations.up.clusterfile.GroupRules;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.Access;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The controller's reading and writing of the stored groups. What is new in the status is also a decision: a line of the log, and an
/// event. A session that only plans writes nothing. The monitor guards the fields; two threads write.
public final class StatusBoard {
    private final Apis apis;
    private final InstantSource clock;
    private final Reporter out;
    private final Access access;
    private GroupStatus status = GroupStatus.NONE;
    private GroupRules rules = GroupRules.NONE;
    private GroupPolicy policy = GroupPolicy.NONE;

    /// Changes that the cluster has not taken yet. A failure must not be forgotten because no manager answered.
    private final List<UnaryOperator<GroupStatus>> unwritten = new ArrayList<>();

    public StatusBoard(Apis apis, InstantSource clock, Reporter out, Access access) {
        this.apis = apis;
        this.clock = clock;
        this.out = out;
        this.access = access;
    }

    private Instant now() {
        return clock.instant();
    }

    /// Reads status and rules.
    synchronized GroupRules read() throws InterruptedException {
        if (!unwritten.isEmpty()) {
            write();
        }
        StoredGroups groups = groups();
        status = groups.status();
        GroupPolicy stored = groups.policy();
        if (!stored.equals(policy)) {
            rules = GroupRules.of(stored);
            policy = stored;
        }
        return rules;
    }

    synchronized GroupStatus status() {
        return status;
    }

    synchronized boolean blocks(Group group, GroupAction kind) {
        return findFailure(group, kind).filter(each -> each.blocks(now())).isPresent();
    }

    synchronized boolean hasPaid(Group group) {
        return findFailure(group, GroupAction.ADD).filter(each -> each.paid() > 0).isPresent();
    }

    private Optional<GroupStatus.Failure> findFailure(Group group, GroupAction kind) {
        return status.findFailure(group.pattern(), kind);
    }

    /// Forgets the failures of steps that are no longer needed, unless they have cost money.
    synchronized void forgetFailuresBut(List<GroupStep> needed) throws InterruptedException {
        for (GroupStatus.Failure each : status.failures()) {
            if (needed.stream()
                            .noneMatch(step -> each.concerns(step.group().pattern(), step.kind()))
                    && each.paid() == 0
                    && now().isAfter(each.retry().plus(GroupStatus.BEAT))) {
                change(present -> present.withoutFailure(each.group(), each.action()));
            }
        }
    }

    /// Reports what the guards hold back.
    synchronized void found(
            Map<String, List<String>> guards,
            Set<GroupStatus.Unplaceable> futile,
            Set<String> keptDead)
            throws InterruptedException {
        var held = new TreeMap<String, GroupStatus.Hold>();
        guards.forEach((group, lines) -> {
            Stream<String> unplaceable =
                    futile.stream()
                            .filter(each -> each.group().equals(group))
                            .map(each ->
                                    "not adding a machine for "
                                            + each.service()
                                            + ": its tasks were not scheduled on an empty one")
                            .sorted();
            held.put(
                    group,
                    new GroupStatus.Hold(Stream.concat(lines.stream(), unplaceable).toList()));
        });
        UnaryOperator<GroupStatus> found =
                present -> present.found(held, futile, keptDead).doing(Map.of());
        GroupStatus before = status;
        if (found.apply(before).equals(before)) {
            return;
        }
        change(found);
        for (Map.Entry<String, GroupStatus.Hold> group : held.entrySet()) {
            for (String line : group.getValue().reasons()) {
                if (!before.heldReasons(group.getKey()).contains(line)) {
                    decide(UnaryOperator.identity(), group.getKey(), line);
                }
            }
        }
    }

    /// Is written before the step is taken. Another attempt at a step that failed is no new decision.
    synchronized void begin(GroupStep step) throws InterruptedException {
        int dead = step.kind() == GroupAction.REMOVE_DEAD ? step.names().size() : 0;
        Instant now = now();
        UnaryOperator<GroupStatus> begun =
                present ->
                        present.replacing(dead, now)
                                .doing(Map.of(step.group().pattern(), step.text()));
        if (findFailure(step.group(), step.kind()).isPresent()) {
            change(begun);
        } else {
            decide(begun, step.group().pattern(), step.text());
        }
    }

    synchronized void begin(Group group, String what) throws InterruptedException {
        decide(present -> present.doing(Map.of(group.pattern(), what)), group.pattern(), what);
    }

    synchronized void succeeded(Group group, GroupAction kind) throws InterruptedException {
        UnaryOperator<GroupStatus> done =
                present -> present.doing(Map.of()).withoutFailure(group.pattern(), kind);
        Optional<GroupStatus.Failure> failure = findFailure(group, kind);
        if (failure.isPresent()) {
            decide(
                    done,
                    group.pattern(),
                    status.doing().getOrDefault(group.pattern(), "its step")
                            + "; done after "
                            + Words.count(failure.get().attempts(), "failure"));
        } else {
            change(done);
        }
    }

    /// A cause is told once.
    synchronized void failed(Group group, GroupAction kind, BeltException problem, boolean paid)
            throws InterruptedException {
        String cause =
                "failed: "
                        + problem.getMessage()
                        + (problem instanceof BeltException.PartlyFailed some
                                ? ": " + some.nodesByReason().keySet().iterator().next()
                                : "")
                        + problem.detail()
                                .map(line -> ": " + line.replaceAll("\\s+", " "))
                                .orElse("")
                        + " ("
                        + problem.code().id()
                        + ")";
        GroupStatus.Failure last =
                findFailure(group, kind)
                        .orElseGet(() -> GroupStatus.Failure.none(group.pattern(), kind));
        GroupStatus.Failure failure = last.next(cause, problem.code().id(), paid, now());
        UnaryOperator<GroupStatus> noted = present -> present.doing(Map.of()).withFailure(failure);
        boolean told = last.code().equals(failure.code());
        if (told && !failure.blocks(Instant.MAX)) {
            change(noted);
        } else {
            decide(noted, group.pattern(), failure.text());
        }
    }

    /// Shows that the controller runs, until the thread is interrupted.
    void beat() {
        try {
            while (true) {
                Instant due = now().plus(GroupStatus.BEAT);
                try {
                    write();
                } catch (BeltException e) {
                    out.detail("the status was not written: " + e.getMessage());
                }
                // Readers judge the heartbeat by the wall clock, which jumps when a laptop wakes
                // up.
                Deadline.in(GroupStatus.BEAT)
                        .await(Duration.ofMillis(200), () -> !now().isBefore(due));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void decide(UnaryOperator<GroupStatus> change, String group, String text)
            throws InterruptedException {
        out.say(now().truncatedTo(ChronoUnit.SECONDS) + "  group " + group + ": " + text);
        change(change);
        if (access.writes()) {
            groups().publish(new GroupDecision(now(), group, text));
        }
    }

    private void change(UnaryOperator<GroupStatus> change) throws InterruptedException {
        status = change.apply(status);
        if (access.writes()) {
            unwritten.add(change);
            write();
        }
    }

    private synchronized void write() throws InterruptedException {
        groups().changeStatus(stored -> {
            GroupStatus changed = stored;
            for (UnaryOperator<GroupStatus> change : unwritten) {
                changed = change.apply(changed);
            }
            return changed.at(now());
        });
        unwritten.clear();
    }

    private StoredGroups groups() throws InterruptedException {
        return StoredGroups.of(apis.manager().client());
    }
}

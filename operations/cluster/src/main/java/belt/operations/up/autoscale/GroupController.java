package belt.operations.up.autoscale;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.NameRanges;
import belt.core.StopRequest;
import belt.model.state.GroupAction;
import belt.model.state.GroupStatus;
import belt.operations.access.api.Apis;
import belt.operations.access.mirror.FolderRefresh;
import belt.operations.up.clusterfile.Group;
import belt.operations.up.clusterfile.GroupRules;
import belt.operations.workspace.cluster.VanishedMachines;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.plan.Exclusive;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Keeps the groups of a cluster whole and between their bounds: it looks, takes one step, and looks again. It holds the cluster's lock only
/// for a step, and decides anew once it has it, so operators and other controllers may work beside it. Not thread-safe.
public final class GroupController {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /// The pause is at least so many times as long as the look, which is long in a large cluster.
    private static final int REST = 4;

    private final Path folder;
    private final FolderRefresh refresh;
    private final Apis apis;
    private final Reporter out;
    private final StopRequest stop;
    private final Function<VanishedMachines, GroupChanges> changeFactory;

    private final StatusBoard board;
    private final GroupSurvey survey;
    private String lastTrouble = "";

    /// Whether the journal is known to have no open creation.
    private boolean resumed;

    /// @param changeFactory given the machines that their providers no longer have
    public GroupController(
            Path folder,
            FolderRefresh refresh,
            Apis apis,
            Reporter out,
            StopRequest stop,
            Function<VanishedMachines, GroupChanges> changeFactory,
            StatusBoard board,
            GroupSurvey survey) {
        this.folder = folder;
        this.refresh = refresh;
        this.apis = apis;
        this.out = out;
        this.stop = stop;
        this.changeFactory = changeFactory;
        this.board = board;
        this.survey = survey;
    }

    /// What it would do at once. It calls no node dead or idle, since that takes time.
    public GroupPlan plan() throws InterruptedException {
        return look(false);
    }

    /// Until it is interrupted, or the cluster's folder is gone.
    public void run(Exclusive lock) throws InterruptedException {
        Thread beat = Thread.ofVirtual().name("autoscale-status").start(board::beat);
        try {
            while (Files.isDirectory(folder)) {
                stop.check();
                long begun = System.nanoTime();
                refresh.run();
                if (!tryRound(lock)) {
                    Duration pause =
                            Duration.ofNanos(
                                    Math.clamp(
                                            (System.nanoTime() - begun) * REST,
                                            INTERVAL.toNanos(),
                                            GroupStatus.BEAT.toNanos()));
                    Deadline.in(pause).await(Duration.ofMillis(200), stop::requested);
                }
            }
        } finally {
            beat.interrupt();
        }
    }

    private boolean tryRound(Exclusive lock) throws InterruptedException {
        try {
            boolean changed = round(lock);
            lastTrouble = "";
            return changed;
        } catch (BeltException e) { // no manager answers, or somebody else has the lock
            if (!e.code().id().equals(lastTrouble)) {
                out.say("waiting: " + e.getMessage());
            }
            lastTrouble = e.code().id();
            return false;
        }
    }

    /// @return whether it took a step
    boolean round(Exclusive lock) throws InterruptedException {
        if (findNext(look(false)).isEmpty() && (resumed || findInterrupted().isEmpty())) {
            return false;
        }
        return lock.get(() -> {
            Optional<Group> interrupted = findInterrupted();
            if (interrupted.isPresent()) {
                var changes = changeFactory.apply(survey.vanished());
                board.begin(interrupted.get(), "continues to add machines");
                attempt(
                        interrupted.get(),
                        GroupAction.ADD,
                        changes,
                        () -> changes.resume(interrupted.get()));
                return true;
            }
            Optional<GroupStep> step = findConfirmed();
            if (step.isPresent()) {
                take(step.get());
            }
            return step.isPresent();
        });
    }

    /// The next step, decided with the provider's current offer: a size may have been retired or repriced in the last hour.
    private Optional<GroupStep> findConfirmed() throws InterruptedException {
        var confirmed = new HashSet<Group>();
        Optional<GroupStep> step = findNext(look(true));
        while (step.isPresent()
                && dependsOnOffer(step.get())
                && confirmed.add(step.get().group())
                && !survey.confirmOffer(step.get().group())) {
            step = findNext(look(true));
        }
        return step;
    }

    private static boolean dependsOnOffer(GroupStep step) {
        return step.withFollowUp()
                .anyMatch(each ->
                        each.kind() == GroupAction.ADD || each.kind() == GroupAction.REMOVE_IDLE);
    }

    /// A group with an open creation that may be continued now.
    private Optional<Group> findInterrupted() throws InterruptedException {
        List<Group> open =
                board.read().groups().stream()
                        .filter(changeFactory.apply(survey.vanished())::hasOpenCreations)
                        .toList();
        resumed = open.isEmpty();
        return open.stream().filter(group -> !board.blocks(group, GroupAction.ADD)).findFirst();
    }

    private GroupPlan look(boolean thorough) throws InterruptedException {
        GroupRules rules = board.read();
        GroupPlan plan =
                GroupPlan.of(survey.look(apis.manager().client(), rules, board.status(), thorough));
        board.found(plan.held(), survey.futile(), survey.keptDead());
        board.forgetFailuresBut(plan.steps().stream().flatMap(GroupStep::withFollowUp).toList());
        return plan;
    }

    private Optional<GroupStep> findNext(GroupPlan plan) {
        return plan.steps().stream()
                .filter(step ->
                        step.withFollowUp()
                                .noneMatch(each -> board.blocks(each.group(), each.kind())))
                .findFirst();
    }

    private void take(GroupStep planned) throws InterruptedException {
        // after machines that were of no use, one shows whether the next are
        GroupStep step =
                planned.kind() == GroupAction.ADD && board.hasPaid(planned.group())
                        ? planned.limit(1)
                        : planned;
        board.begin(step);
        var changes = changeFactory.apply(survey.vanished());
        attempt(step.group(), step.kind(), changes, () -> changes.run(step));
        if (step.counterparts().isEmpty()) {
            return;
        }
        GroupStep done = step.limit(changes.completed(step));
        Optional<GroupStep> followUp = done.findFollowUp();
        if (followUp.isEmpty()) {
            return;
        }
        if (done.kind() == GroupAction.ADD) {
            finishReplacement(done, changes);
        } else {
            take(followUp.get());
        }
    }

    /// Joining takes minutes. In that time a dead machine may have come back or been drained, or a halt may have begun.
    private void finishReplacement(GroupStep added, GroupChanges changes)
            throws InterruptedException {
        GroupRules rules = board.read();
        Situation now = survey.look(apis.manager().client(), rules, board.status(), true);
        if (now.halts()) {
            return;
        }
        List<String> dead =
                now.groups().stream()
                        .flatMap(
                                group -> group.that(each -> each.mayGo(Member.State.DEAD)).stream())
                        .map(Member::name)
                        .filter(added.counterparts()::contains)
                        .toList();
        if (!dead.isEmpty()) {
            take(new GroupStep(GroupAction.REMOVE_DEAD, added.group(), dead, "dead"));
        }
        // Keeping both machines could exceed max or the budget.
        List<String> back = changes.serving(added.counterparts());
        List<String> spare = changes.serving(added.names()).stream().limit(back.size()).toList();
        if (!spare.isEmpty()) {
            take(
                    new GroupStep(
                            GroupAction.REMOVE_IDLE,
                            added.group(),
                            spare,
                            NameRanges.of(back) + " came back"));
        }
    }

    private void attempt(Group group, GroupAction kind, GroupChanges changes, Exclusive.Action work)
            throws InterruptedException {
        try {
            work.run();
            board.succeeded(group, kind);
        } catch (BeltException e) {
            resumed = false;
            board.failed(group, kind, e, changes.paidInVain());
        } finally {
            survey.forgetMachines();
        }
    }
}

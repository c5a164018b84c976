package belt.control.scheduler;

import belt.control.slot.Replacements.Question;
import belt.control.slot.Replacements.Replacement;
import belt.model.Task;
import belt.model.TaskState;
import belt.store.View;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Chooses nodes for the replacements of tasks that still run. It changes the scheduler's tables to what they will be, and restores them
/// before it returns. An instance serves one spec for one round.
final class ReplacementForecast {
    private final View view;
    private final NodeTable table;
    private final Needs needs;
    private final Need need;
    private final Instant now;
    private final @Nullable TiedPlacement ties;

    ReplacementForecast(
            View view, NodeTable table, GroupPlaces groups, Needs needs, Need need, Instant now) {
        this.view = view;
        this.table = table;
        this.needs = needs;
        this.need = need;
        this.now = now;
        this.ties =
                need.tied == null
                        ? null
                        : new TiedPlacement(view, table, groups, need, need.tied, now);
    }

    /// @param all the service's replacements, whose nodes must not be promised twice
    void answer(List<Question> questions, Collection<Replacement> all) {
        Set<Replacement> assumed =
                all.stream()
                        .filter(this::isOutstanding)
                        .collect(Collectors.toCollection(HashSet::new));
        assumed.forEach(each -> assume(each, 1));
        for (Question question : questions) {
            Replacement replacement = question.replacement();
            if (!assumed.add(replacement)) {
                assume(replacement, -1);
            }
            int node = choose(replacement.old(), table.indexOf(question.preferred()));
            question.answer(node < 0 ? null : table.node(node).id());
            assume(replacement, 1);
        }
        assumed.forEach(each -> assume(each, -1));
    }

    private boolean isOutstanding(Replacement replacement) {
        return view.task(replacement.old().id())
                .filter(old -> old.desired() == TaskState.RUNNING && !old.state().terminal())
                .isPresent();
    }

    /// Counts a task on its future node (sign 1), or reverts that (sign −1). The old task keeps its resources, because it may stop last.
    private void assume(Replacement replacement, int sign) {
        int from = table.indexOf(replacement.old().nodeId());
        int to = table.indexOf(replacement.node());
        if (from < 0 || to < 0 || !isOutstanding(replacement)) {
            return;
        }
        table.reserve(to, need, sign);
        if (from == to) {
            reserve(replacement.old(), from, -sign);
        } else {
            count(to, sign);
            count(from, -sign);
        }
    }

    private void count(int node, int delta) {
        table.addTasks(node, delta);
        need.counts.add(node, delta);
    }

    private void reserve(Task old, int node, int sign) {
        Need held = needs.find(old);
        if (held != null) {
            table.reserve(node, held, sign);
        }
    }

    private int choose(Task old, int preferred) {
        int current = table.indexOf(old.nodeId());
        if (current < 0 || need.counts.of(current) == 0) {
            return -1;
        }
        count(current, -1);
        reserve(old, current, -1);
        VolumePlacement.Decision decision =
                ties == null
                        ? new VolumePlacement.Decision.Anywhere()
                        : ties.decide(
                                view, old.withDesired(TaskState.READY, old.meta()), preferred);
        int node =
                switch (decision) {
                    case VolumePlacement.Decision.Place place -> place.node();
                    case VolumePlacement.Decision.Wait _ -> -1;
                    case VolumePlacement.Decision.Anywhere _ ->
                            fits(preferred) ? preferred : best(current);
                };
        reserve(old, current, 1);
        count(current, 1);
        return node < 0 ? withoutRoom(current) : node;
    }

    private boolean fits(int node) {
        return node >= 0 && need.fits(table, node);
    }

    /// Among equally good nodes, the current one has most layers of the image already.
    private int best(int current) {
        var spread = new Spread(table, need, now);
        int best = spread.next();
        if (best < 0 || !fits(current) || need.failures.penalty(current, now) > 0) {
            return best;
        }
        int crowded = Arrays.compare(spread.crowd(current), spread.crowd(best));
        return crowded < 0 || (crowded == 0 && table.tasks(current) <= table.tasks(best))
                ? current
                : best;
    }

    /// Room may appear only after other tasks have stopped, or the autoscaler has seen a pending task. Whichever node then gets the
    /// task can fetch the image from this one.
    private int withoutRoom(int current) {
        return need.eligibility.requirements.permits(table.candidate(current))
                ? current
                : table.usable().stream().filter(need.eligibility::has).findFirst().orElse(-1);
    }
}

package belt.operations.up.autoscale;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Words;
import belt.model.group.GroupLabels;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.applications.group.GroupStatus;
import belt.operations.up.clusterfile.Group;
import belt.operations.up.clusterfile.GroupRules;
import belt.operations.workspace.cluster.ClusterContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The controller's reading and writing of the cluster's labels. What is new in the status is also a decision: a line of the log, and an
/// event. A session that only plans writes nothing. The monitor guards the fields; two threads write.
final class StatusBoard {
    private final ClusterContext context;
    private GroupStatus status = GroupStatus.NONE;
    private GroupRules rules = GroupRules.NONE;
    private String rulesText = "";

    /// Changes that the cluster has not taken yet. A failure must not be forgotten because no manager answered.
    private final List<UnaryOperator<GroupStatus>> unwritten = new ArrayList<>();

    StatusBoard(ClusterContext context) {
        this.context = context;
    }

    private Instant now() {
        return context.environment().clock().instant();
    }

    /// Reads status and rules.
    synchronized GroupRules read() throws InterruptedException {
        if (!unwritten.isEmpty()) {
            write(Map.of());
        }
        Map<String, String> labels =
                new AccessWiring(context).apis().manager().client().cluster().inspect().labels();
        status = GroupStatus.in(labels);
        String text = labels.getOrDefault(GroupLabels.RULES, "");
        if (!text.equals(rulesText)) {
            rules = GroupRules.in(labels);
            rulesText = text;
        }
        return rules;
    }

    synchronized GroupStatus status() {
        return status;
    }

    synchronized boolean blocks(Group group, GroupStep.Kind kind) {
        return findFailure(group, kind).filter(each -> each.blocks(now())).isPresent();
    }

    synchronized boolean hasPaid(Group group) {
        return findFailure(group, GroupStep.Kind.ADD).filter(each -> each.paid() > 0).isPresent();
    }

    private Optional<GroupStatus.Failure> findFailure(Group group, GroupStep.Kind kind) {
        return Optional.ofNullable(status.failures().get(key(group, kind)));
    }

    private static String key(Group group, GroupStep.Kind kind) {
        return group.pattern() + " " + kind;
    }

    /// Forgets the failures of steps that are no longer needed, unless they have cost money.
    synchronized void forgetFailuresBut(List<GroupStep> needed) throws InterruptedException {
        Set<String> keys =
                needed.stream()
                        .map(step -> key(step.group(), step.kind()))
                        .collect(Collectors.toSet());
        for (Map.Entry<String, GroupStatus.Failure> each : status.failures().entrySet()) {
            if (!keys.contains(each.getKey())
                    && each.getValue().paid() == 0
                    && now().isAfter(each.getValue().retry().plus(GroupStatus.BEAT))) {
                change(present -> present.with(each.getKey(), null), Map.of());
            }
        }
    }

    /// Reports what the guards hold back.
    synchronized void found(
            Map<String, List<String>> guards, Set<String> futile, Set<String> keptDead)
            throws InterruptedException {
        var held = new TreeMap<String, List<String>>();
        guards.forEach((group, lines) ->
                held.put(
                        group,
                        Stream.concat(
                                        lines.stream(),
                                        futile.stream()
                                                .filter(key -> key.startsWith(group + " "))
                                                .sorted()
                                                .map(key ->
                                                        "adds no machine for "
                                                                + key.substring(
                                                                        group.length() + 1,
                                                                        key.lastIndexOf(' '))
                                                                + ": an empty one did not take its tasks"))
                                .toList()));
        if (status.doing().isEmpty()
                && held.equals(status.held())
                && futile.equals(status.futile())
                && keptDead.equals(status.keptDead())) {
            return;
        }
        Map<String, List<String>> before = status.held();
        change(present -> present.found(held, futile, keptDead).doing(Map.of()), Map.of());
        for (Map.Entry<String, List<String>> group : held.entrySet()) {
            for (String line : group.getValue()) {
                if (!before.getOrDefault(group.getKey(), List.of()).contains(line)) {
                    decide(UnaryOperator.identity(), group.getKey(), line);
                }
            }
        }
    }

    /// Is written before the step is taken. Another attempt at a step that failed is no new decision.
    synchronized void begin(GroupStep step) throws InterruptedException {
        int dead = step.kind() == GroupStep.Kind.REMOVE_DEAD ? step.names().size() : 0;
        Instant now = now();
        UnaryOperator<GroupStatus> begun =
                present ->
                        present.replacing(dead, now)
                                .doing(Map.of(step.group().pattern(), step.text()));
        if (findFailure(step.group(), step.kind()).isPresent()) {
            change(begun, Map.of());
        } else {
            decide(begun, step.group().pattern(), step.text());
        }
    }

    synchronized void begin(Group group, String what) throws InterruptedException {
        decide(present -> present.doing(Map.of(group.pattern(), what)), group.pattern(), what);
    }

    synchronized void succeeded(Group group, GroupStep.Kind kind) throws InterruptedException {
        UnaryOperator<GroupStatus> done =
                present -> present.doing(Map.of()).with(key(group, kind), null);
        Optional<GroupStatus.Failure> failure = findFailure(group, kind);
        if (failure.isPresent()) {
            decide(
                    done,
                    group.pattern(),
                    status.doing().getOrDefault(group.pattern(), "its step")
                            + "; done after "
                            + Words.count(failure.get().attempts(), "failure"));
        } else {
            change(done, Map.of());
        }
    }

    /// A cause is told once.
    synchronized void failed(Group group, GroupStep.Kind kind, BeltException problem, boolean paid)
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
        Optional<GroupStatus.Failure> last = findFailure(group, kind);
        var failure = GroupStatus.Failure.after(last.orElse(null), cause, paid, now());
        UnaryOperator<GroupStatus> noted =
                present -> present.doing(Map.of()).with(key(group, kind), failure);
        boolean told =
                last.filter(each -> each.cause().endsWith("(" + problem.code().id() + ")"))
                        .isPresent();
        if (told && !failure.blocks(Instant.MAX)) {
            change(noted, Map.of());
        } else {
            decide(noted, group.pattern(), failure.text());
        }
    }

    /// Shows that the controller runs, until the thread is interrupted.
    void beat() {
        try {
            do {
                try {
                    write(Map.of());
                } catch (BeltException e) {
                    context.out().detail("the status was not written: " + e.getMessage());
                }
            } while (Deadline.in(GroupStatus.BEAT.plusSeconds(1)).pause(GroupStatus.BEAT));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void decide(UnaryOperator<GroupStatus> change, String group, String text)
            throws InterruptedException {
        context.out().say(now().truncatedTo(ChronoUnit.SECONDS) + "  group " + group + ": " + text);
        change(change, Map.of(GroupLabels.DECISION, now() + "\t" + group + "\t" + text));
    }

    private void change(UnaryOperator<GroupStatus> change, Map<String, String> labels)
            throws InterruptedException {
        status = change.apply(status);
        if (!context.planning()) {
            unwritten.add(change);
            write(labels);
        }
    }

    private synchronized void write(Map<String, String> labels) throws InterruptedException {
        Apis apis = new AccessWiring(context).apis();
        apis.manager()
                .client()
                .cluster()
                .change(spec -> {
                    GroupStatus stored = GroupStatus.in(spec.labels());
                    for (UnaryOperator<GroupStatus> change : unwritten) {
                        stored = change.apply(stored);
                    }
                    var all = new HashMap<>(spec.labels());
                    all.putAll(labels);
                    return spec.withLabels(all)
                            .withLabel(GroupLabels.STATUS, stored.at(now()).text());
                });
        unwritten.clear();
    }
}

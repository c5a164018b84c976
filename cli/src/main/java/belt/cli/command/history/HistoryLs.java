package belt.cli.command.history;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.client.HistoryEntry;
import belt.core.Durations;
import belt.core.Words;
import belt.model.Deployment;
import belt.operations.access.api.SpecDiff;
import belt.operations.diagnosis.history.ChangeGroup;
import belt.operations.workspace.plan.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// `belt history`.
final class HistoryLs implements Command {
    private static final int DEFAULT_COUNT = 20;

    private final Opt<Integer> count =
            Opt.number("-n, --last", "COUNT")
                    .orElse(DEFAULT_COUNT)
                    .help("number of recent changes to show");
    private final Opt<Boolean> expand =
            Opt.flag("--expand").help("list each change of a deployment, as -o json does");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.OBSERVE,
                        "history",
                        "Show the audit log of changes to the cluster")
                .options(count, expand)
                .example("belt history", "show the last 20 changes")
                .example("belt undo 12", "revert change 12")
                .example("belt history -o json", "include the specs before and after each change")
                .note(
                        "The managers keep the last 200 changes that any client"
                                + " made to services, nodes, networks, secrets, configs and cluster settings. The history also records backups, changes to operator certificates, and"
                                + " each time the cluster's keys are sent to a client.")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        List<HistoryEntry> history = call.apis().manager().client().system().history();
        boolean expanded = call.has(expand) || call.out().structured();
        List<ChangeGroup> all =
                expanded
                        ? history.stream().map(each -> new ChangeGroup(List.of(each))).toList()
                        : ChangeGroup.of(history);
        int first = Math.max(0, all.size() - Math.max(0, call.get(count)));
        call.out()
                .list(
                        view(history, call.io().clock().instant(), expanded),
                        all.subList(first, all.size()));
        if (all.isEmpty() && call.io().terminals().out()) {
            call.out().say("no changes recorded yet");
        }
        return Exit.DONE;
    }

    private static View<ChangeGroup> view(
            List<HistoryEntry> history, Instant now, boolean expanded) {
        return View.<ChangeGroup>of("change", each -> Long.toString(each.last().number()))
                .unsorted()
                .column("CHANGE", each -> Long.toString(each.last().number()))
                .column("AGE", each -> age(each.last().at(), now))
                .column("WHO", each -> each.last().author())
                .column("WHAT", each -> expanded ? what(each.last()) : summary(each, history))
                .droppable("COMMAND", 1, each -> each.last().command())
                .data(each -> data(each.last()));
    }

    /// `stack shop deployed: 1 secret, 3 services`.
    private static String summary(ChangeGroup group, List<HistoryEntry> history) {
        Deployment deployment = group.last().deployment().orElse(null);
        if (deployment == null) {
            return what(group.last());
        }
        var names = new TreeMap<String, Set<String>>();
        group.changes().stream()
                .filter(each -> !each.isFailure())
                .forEach(each ->
                        names.computeIfAbsent(each.kind(), _ -> new HashSet<>()).add(each.name()));
        boolean failed = group.hasFailed(history);
        return (!failed && group.last().isUnfinished()
                        ? "stack "
                                + deployment.stack()
                                + " partly "
                                + (deployment.rollback() ? "rolled back" : "deployed")
                        : outcome(deployment, failed))
                + commit(group)
                + (names.isEmpty() ? "" : ": ")
                + names.entrySet().stream()
                        .map(kind -> Words.count(kind.getValue().size(), kind.getKey()))
                        .collect(Collectors.joining(", "));
    }

    /// A failure that the client has reported names no commit.
    private static String commit(ChangeGroup group) {
        return group.changes().stream()
                .map(each -> each.revision().text())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .map(text -> " (" + text + ")")
                .orElse("");
    }

    private static String outcome(Deployment deployment, boolean failed) {
        String done = deployment.rollback() ? " rolled back" : " deployed";
        String attempted = deployment.rollback() ? " failed to roll back" : " failed to deploy";
        return "stack " + deployment.stack() + (failed ? attempted : done);
    }

    private static String age(Instant at, Instant now) {
        return Durations.text(Duration.between(at, now.isBefore(at) ? at : now));
    }

    /// `service web: deploy.replicas: 4`, or how many settings were changed.
    private static String what(HistoryEntry entry) {
        if (entry.accessEvent().isPresent()) {
            return entry.accessEvent().get().describe(entry.name());
        }
        if (entry.isFailure() && entry.deployment().isPresent()) {
            return outcome(entry.deployment().get(), true);
        }
        if (entry.isMaintenance()) {
            return "stack " + entry.name() + ": " + entry.kind().replace('-', ' ');
        }
        String object = entry.kind() + " " + entry.name();
        if (entry.isCreation() || entry.isRemoval()) {
            return object + (entry.isCreation() ? " created" : " removed");
        }
        List<String> lines = SpecDiff.lines(entry.edit()).stream().map(Phrase::text).toList();
        if (lines.isEmpty()) { // the order of a list is no line of a difference
            return object + (entry.isUnchanged() ? " unchanged" : " changed");
        }
        boolean one = lines.stream().filter(each -> each.startsWith("+ ")).count() <= 1;
        return one && lines.size() <= 2
                ? object + ": " + lines.getLast().replaceFirst("^\\+ ", "").strip()
                : object + ": " + Words.count(lines.size(), "difference");
    }

    private static Map<String, Object> data(HistoryEntry entry) {
        var data = new LinkedHashMap<String, Object>();
        data.put("number", entry.number());
        data.put("at", entry.at().toString());
        data.put("author", entry.author());
        data.put("command", entry.command());
        data.put("action", entry.action());
        data.put("object", Map.of("kind", entry.kind(), "name", entry.name(), "id", entry.id()));
        entry.deployment()
                .ifPresent(each ->
                        data.put(
                                "deployment",
                                new TreeMap<>(
                                        Map.of(
                                                "id",
                                                each.id(),
                                                "stack",
                                                each.stack(),
                                                "rollback",
                                                each.rollback(),
                                                "unfinished",
                                                entry.isUnfinished()))));
        if (!entry.revision().commit().isEmpty()) {
            data.put("commit", entry.revision().commit());
            data.put("tree", Words.lower(entry.revision().tree()));
        }
        data.putAll(entry.specsAsData());
        return data;
    }
}

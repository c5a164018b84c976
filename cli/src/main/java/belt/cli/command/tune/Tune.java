package belt.cli.command.tune;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.LockedRun;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.core.BeltException;
import belt.core.NameRanges;
import belt.core.Outcome;
import belt.core.Words;
import belt.operations.Progress;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.node.TunedNode;
import belt.operations.machines.node.Tuning;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Machine;
import belt.provision.KernelValue;
import belt.provision.SysctlProfile;
import belt.provision.system.NodePaths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// `belt tune`.
final class Tune implements Command {
    private final Opt<Integer> nodes =
            Opt.number("--nodes", "N")
                    .help("tune for this many nodes (default: the current number of machines)");
    private final Opt<Boolean> revert =
            Opt.flag("--revert").help("restore the original kernel parameters");

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.NODES, "tune", "Check and tune kernel parameters on nodes")
                .target(Spec.Target.MACHINES)
                .nodeArguments("[SELECTOR…]")
                .options(nodes, revert)
                .example("belt tune --plan", "show parameters that differ from the tuning profile")
                .example("belt tune --nodes 3000", "prepare for a larger cluster")
                .example("belt tune --revert node1", "restore the original parameters")
                .note(
                        "Tuning never lowers a value. belt applies the same settings when it provisions a node.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        List<Machine> machines = call.selection().orAllNodes(call.arguments());
        int size = clusterContext.cluster().inventory().machines().size();
        int planned = call.find(nodes).orElse(Math.max(1, size));
        if (planned < 1) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "invalid --nodes " + planned + ": must be at least 1");
        }
        var tuning = new MachinesWiring(clusterContext).tuning(SysctlProfile.ofCluster(planned));
        List<Outcome<TunedNode>> read = tuning.read(machines);
        boolean back = call.has(revert);
        return Execution.of(call, read, outcome -> planned(outcome, back))
                .noting(() -> OutcomeSummary.require(read, "could not be read"))
                .run(() -> {
                    Map<String, TunedNode> before =
                            OutcomeSummary.values(read).stream()
                                    .collect(Collectors.toMap(TunedNode::node, each -> each));
                    Predicate<TunedNode> due = back ? TunedNode::revertible : TunedNode::pending;
                    List<Machine> toDo =
                            machines.stream()
                                    .filter(each -> before.containsKey(each.name()))
                                    .filter(each ->
                                            due.test(
                                                    Objects.requireNonNull(
                                                            before.get(each.name()))))
                                    .toList();
                    var outcomes = new HashMap<String, Outcome<TunedNode>>();
                    read.forEach(each -> outcomes.put(each.node(), each));
                    if (!toDo.isEmpty()) {
                        change(call, clusterContext, tuning, toDo)
                                .forEach(each -> outcomes.put(each.node(), each));
                    }
                    List<Outcome<TunedNode>> all =
                            machines.stream()
                                    .map(each -> Objects.requireNonNull(outcomes.get(each.name())))
                                    .toList();
                    var settings = new ArrayList<TunedSetting>();
                    for (TunedNode now : OutcomeSummary.values(all)) {
                        TunedNode old = before.getOrDefault(now.node(), now);
                        settings.addAll(
                                back
                                        ? TunedSetting.reverted(old, now)
                                        : TunedSetting.tuned(old, now));
                    }
                    show(call, settings);
                    if (toDo.isEmpty() && before.size() == machines.size()) {
                        call.out().say("nothing to do");
                    }
                    OutcomeSummary.remember(clusterContext.cluster(), all);
                    OutcomeSummary.require(all, back ? "were not reverted" : "were not tuned");
                });
    }

    private List<Outcome<TunedNode>> change(
            Call call, ClusterContext clusterContext, Tuning tuning, List<Machine> machines)
            throws InterruptedException {
        boolean back = call.has(revert);
        String what =
                back
                        ? "Restore the original kernel parameters of "
                        : "Set the kernel parameters of ";
        call.prompt().confirm(what + Words.count(machines.size(), "node") + "?");
        String again =
                back
                        ? call.again("--revert")
                        : call.again(
                                call.find(nodes).map(n -> "--nodes " + n).stream()
                                        .toArray(String[]::new));
        return LockedRun.of(call, clusterContext, "tune")
                .continuedBy(again)
                .get(() -> {
                    try (Progress progress = call.progress("tune")) {
                        progress.expect(machines.size());
                        return back
                                ? tuning.revert(machines, progress)
                                : tuning.apply(machines, progress);
                    }
                });
    }

    private static PlannedChange planned(Outcome<TunedNode> outcome, boolean back) {
        return switch (outcome) {
            case Outcome.Failed<TunedNode>(var node, _) ->
                    PlannedChange.update(
                            "node", node, Phrase.of("tune.unknown", "unknown: it cannot be read"));
            case Outcome.Done<TunedNode>(_, var tuned) -> planned(tuned, back);
        };
    }

    /// What would be changed on a node.
    static PlannedChange planned(TunedNode tuned, boolean back) {
        String node = tuned.node();
        boolean due = back ? tuned.revertible() : tuned.pending();
        if (!due) {
            return PlannedChange.keep("node", node, back ? "was not tuned" : "is tuned");
        }
        var lines = new ArrayList<Phrase>();
        for (KernelValue value : tuned.values()) {
            String next =
                    back ? tuned.original().getOrDefault(value.key(), value.now()) : value.wanted();
            boolean settable =
                    value.state() == KernelValue.State.DIFFERS
                            || (back && value.state() == KernelValue.State.GOOD);
            if (settable && !next.equals(value.now())) {
                lines.add(Phrase.removed(value.key(), value.now()));
                lines.add(Phrase.added(value.key(), next));
            }
        }
        Phrase file =
                back
                        ? Phrase.of("tune.remove", "removes {0}", NodePaths.SYSCTL)
                        : Phrase.of("tune.write", "writes {0}", NodePaths.SYSCTL);
        return PlannedChange.update("node", node, file.when(lines.isEmpty())).with(lines);
    }

    /// People see what changed or is not as it should be; programs get every setting.
    private static void show(Call call, List<TunedSetting> all) {
        List<TunedSetting> news = all.stream().filter(TunedSetting::isNews).toList();
        if (call.out().structured()) {
            call.out().list(TunedSetting.view(), all);
        } else if (!news.isEmpty()) {
            call.out()
                    .list(
                            TunedSetting.view(),
                            call.has(Globals.QUIET) ? news : TunedSetting.summarize(news));
        }
        Map<String, List<String>> ofHosts =
                all.stream()
                        .filter(each -> each.state() == TunedSetting.State.OF_HOST)
                        .collect(
                                Collectors.groupingBy(
                                        TunedSetting::node,
                                        LinkedHashMap::new,
                                        Collectors.mapping(
                                                TunedSetting::key, Collectors.toList())));
        var nodesOf = new LinkedHashMap<List<String>, List<String>>();
        ofHosts.forEach(
                (node, keys) -> nodesOf.computeIfAbsent(keys, _ -> new ArrayList<>()).add(node));
        nodesOf.forEach((keys, names) ->
                call.out()
                        .say(
                                NameRanges.summarize(names)
                                        + ": these parameters can be set only on the host: "
                                        + String.join(", ", keys)));
    }
}

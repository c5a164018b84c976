package belt.cli.command.cluster;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.core.BeltException;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.ProviderSetting;
import belt.operations.workspace.cluster.Providers;
import belt.operations.workspace.cluster.SharedSettings;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.ClusterConfig;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateProblem;
import belt.provider.ProviderType;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// `belt cluster update`.
final class ClusterUpdate implements Command {
    private final Opt<String> driver =
            Opt.text("-d, --driver", "PROVIDER").help("change the provider for new machines");
    private final Opt<List<String>> define =
            Opt.list("--define", "KEY=VALUE").help("set an option (same as a KEY=VALUE argument)");

    private final Opt<Boolean> acceptShared =
            Opt.flag("--accept-shared")
                    .help("review and accept provider settings from other operators");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        "cluster update",
                        "Update the current cluster's configuration")
                .target(Spec.Target.CLUSTER)
                .arguments("[KEY=VALUE…]")
                .options(driver, define, acceptShared)
                .example("belt cluster update region=sgp1", "set an option")
                .example("belt cluster update region=", "unset an option")
                .note("Changes apply only to new machines. Existing machines are not modified.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterState cluster = call.cluster();
        if (call.has(acceptShared)) {
            return accept(call, new SharedSettings(cluster));
        }
        ClusterConfig old = cluster.config();
        ProviderType type =
                Providers.require(call.find(driver).orElse(old.driver()), call.io().environment());
        String provider = type.name();
        var words = new ArrayList<>(call.arguments());
        words.addAll(call.get(define));
        ClusterConfig changed = old.with(provider, Defines.checked(type, words));
        List<PlannedChange> diff = diff(old, changed);
        call.out().expectResults();
        if (diff.isEmpty()) {
            call.out().say("nothing to do");
            return Exit.DONE;
        }
        return Execution.of(call, diff)
                .showing(call.out()::plan)
                .locking(ClusterContext.of(call.invocation(), cluster), "cluster update")
                .run(() -> save(cluster, old, changed));
    }

    /// Taking the lock fetches the changes of other operators, which the plan does not include.
    private static void save(ClusterState cluster, ClusterConfig old, ClusterConfig changed) {
        if (!cluster.config().equals(old)) {
            throw new BeltException.Conflict(
                            StateProblem.OUTDATED,
                            "another command changed the configuration of " + cluster.name())
                    .withDetail("nothing was done");
        }
        cluster.save(changed);
    }

    private int accept(Call call, SharedSettings shared) throws InterruptedException {
        if (!call.get(define).isEmpty() || call.find(driver).isPresent()) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "--accept-shared cannot be combined with other changes");
        }
        List<ProviderSetting> pending = shared.pending(call.arguments());
        call.out().expectResults();
        if (pending.isEmpty()) {
            call.out().say("nothing to do");
            return Exit.DONE;
        }
        return Execution.of(
                        call,
                        pending.stream()
                                .map(each ->
                                        PlannedChange.update(
                                                "setting", each.text(), Phrase.note("accept")))
                                .toList())
                .showing(call.out()::plan)
                .asking("Use these settings with your credentials?")
                .run(() -> shared.accept(pending));
    }

    private static List<PlannedChange> diff(ClusterConfig old, ClusterConfig changed) {
        var changes = new ArrayList<PlannedChange>();
        if (!old.driver().equals(changed.driver())) {
            changes.add(PlannedChange.remove("driver:", old.driver(), ""));
            changes.add(PlannedChange.create("driver:", changed.driver(), ""));
        }
        var keys = new TreeSet<>(old.options().keySet());
        keys.addAll(changed.options().keySet());
        for (String key : keys) {
            String before = old.options().get(key);
            String after = changed.options().get(key);
            if (before != null && !before.equals(after)) {
                changes.add(PlannedChange.remove(key + ":", before, ""));
            }
            if (after != null && !after.equals(before)) {
                changes.add(PlannedChange.create(key + ":", after, ""));
            }
        }
        return changes;
    }
}

package belt.cli.command.cluster;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.TrialRestore;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `belt cluster resume`.
final class ClusterResume implements Command {
    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        "cluster resume",
                        "Resume jobs, backups and autoscaling in a trial cluster")
                .example("belt cluster resume --plan", "list the suspended activities")
                .example(
                        "belt cluster resume",
                        "resume them once this cluster has replaced the original")
                .note(
                        "The jobs, backups and autoscaler use the original cluster's secrets, repositories and"
                                + " cloud account. A job that missed its schedule runs once immediately.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterClient manager = call.apis().manager().client();
        String name = call.cluster().name();
        Optional<TrialRestore> trial = manager.cluster().findTrial();
        var changes = new ArrayList<PlannedChange>();
        changes.add(
                trial.isPresent()
                        ? PlannedChange.update("cluster", name, Phrase.note("end the trial"))
                        : PlannedChange.keep("cluster", name, "not a trial restore"));
        trial.map(TrialRestore::suspended)
                .orElse(List.of())
                .forEach(service ->
                        changes.add(
                                PlannedChange.update("service", service, Phrase.note("resumes"))));
        return Execution.of(call, changes)
                .unlessUnchanged(() ->
                        call.out()
                                .result(
                                        Result.of("cluster", name, "unchanged"),
                                        "nothing to do: " + name + " is not a trial restore"))
                .asking(
                        "Run the jobs, backups and autoscaler of "
                                + name
                                + " with the original cluster's credentials?")
                .run(() -> {
                    manager.cluster().endTrial();
                    call.out()
                            .result(Result.of("cluster", name, "resumed"), name + " has resumed.");
                });
    }
}

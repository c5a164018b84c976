package belt.cli.command.alert;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.model.health.ClusterProblem;
import java.util.LinkedHashMap;

/// `belt alert ls`.
final class AlertLs implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.OBSERVE, "alert ls", "List the cluster's current problems")
                .example("belt alert ls", "show each problem with a suggested command")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        call.out()
                .list(
                        View.<ClusterProblem>of("alert", ClusterProblem::subject)
                                .unsorted()
                                .column("CODE", each -> each.kind().id())
                                .wide("SINCE", each -> each.since().toString())
                                .column("PROBLEM", ClusterProblem::message)
                                .column("TRY", ClusterProblem::command)
                                .data(each -> new LinkedHashMap<>(each.fields())),
                        call.apis().manager().client().health().problems());
        return Exit.DONE;
    }
}

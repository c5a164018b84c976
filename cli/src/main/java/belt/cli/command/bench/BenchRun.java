package belt.cli.command.bench;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.json.Json;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.diagnosis.DiagnosisWiring;
import belt.operations.diagnosis.bench.BenchProblem;
import belt.operations.diagnosis.bench.BenchResult;
import belt.operations.diagnosis.bench.Measure;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// `belt bench run`.
final class BenchRun implements Command {
    private final Opt<String> save =
            Opt.text("--save", "FILE").help("save the results for belt bench compare");
    private final Opt<Boolean> failOver =
            Opt.flag("--fail-over")
                    .help("also measure failover by killing beltd on the leader (it restarts)");

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.OBSERVE, "bench run", "Measure the cluster's response times")
                .options(save, failOver)
                .example(
                        "belt bench run --save before.json",
                        "measure reads, writes and task startup")
                .example(
                        "belt bench run --fail-over",
                        "also measure how long a failover blocks writes")
                .note(
                        "You can benchmark a cluster that is in use. The benchmark starts ten idle processes per"
                                + " node, up to 200 in total, and then removes them. The result labeled connect is the time it takes to open"
                                + " a TCP connection between nodes.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        boolean kill = call.has(failOver);
        var changes =
                new ArrayList<>(
                        List.of(
                                PlannedChange.create(
                                        "service",
                                        "belt-bench",
                                        Phrase.note("idle processes, removed afterwards"))));
        if (kill) {
            changes.add(
                    PlannedChange.update(
                            "leader", "", Phrase.note("beltd is killed and starts again")));
        }
        return Execution.of(call, changes)
                .run(() -> {
                    if (kill) {
                        call.prompt()
                                .confirm(
                                        "Kill beltd on the leader of "
                                                + call.cluster().name()
                                                + "?");
                    }
                    BenchResult result;
                    Apis apis = call.apis();
                    try (var _ = call.interrupts().during(call.again());
                            Progress progress = call.progress("bench")) {
                        result =
                                new DiagnosisWiring(clusterContext).bench(apis, progress).run(kill);
                    }
                    if (call.find(save).isPresent()) {
                        write(call.io().path(call.find(save).get()), result);
                    }
                    call.out().list(view(), result.measures());
                });
    }

    private static void write(Path file, BenchResult result) {
        try {
            AtomicFile.of(file).write(Json.pretty(result.data()));
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                            BenchProblem.UNREADABLE,
                            "cannot write " + file + ": " + FileFailure.reason(e),
                            e)
                    .withRemedy("choose a file in a writable directory");
        }
    }

    private static View<Measure> view() {
        return View.<Measure>of("measure", Measure::name)
                .unsorted()
                .column("MEASURE", Measure::name)
                .column("MEDIAN", each -> text(each.median()) + " " + each.unit())
                .column("WORST", each -> text(each.worst()) + " " + each.unit())
                .column("COUNT", each -> Integer.toString(each.count()))
                .data(BenchResult::data);
    }

    /// Three digits that count.
    static String text(double value) {
        return String.format(
                Locale.ROOT, value >= 100 ? "%.0f" : value >= 10 ? "%.1f" : "%.2f", value);
    }
}

package belt.cli.command.bench;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.operations.diagnosis.bench.BenchResult;
import belt.operations.diagnosis.bench.Measure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// `belt bench compare`.
final class BenchCompare implements Command {
    /// @param before from the first file
    /// @param after from the second
    private record Pair(Measure before, Measure after) {
        String verdict() {
            return after.isWorseThan(before)
                    ? "worse"
                    : before.isWorseThan(after) ? "better" : "same";
        }

        Map<String, Object> data() {
            var data = new LinkedHashMap<String, Object>();
            data.put("unit", after.unit());
            data.put("before", before.median());
            data.put("after", after.median());
            data.put("verdict", verdict());
            return data;
        }
    }

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.OBSERVE, "bench compare", "Compare two saved benchmark results")
                .target(Spec.Target.NONE)
                .arguments("BEFORE AFTER")
                .example(
                        "belt bench compare before.json after.json",
                        "exit with code 3 if the second run was slower")
                .note("Medians that differ by less than 25% are treated as equal.")
                .unrecorded();
    }

    @Override
    public int run(Call call) {
        BenchResult before = BenchResult.read(call.io().path(call.argument(0)));
        BenchResult after = BenchResult.read(call.io().path(call.argument(1)));
        List<Pair> pairs =
                after.measures().stream()
                        .flatMap(measure ->
                                before.find(measure.name()).stream()
                                        .map(old -> new Pair(old, measure)))
                        .toList();
        if (before.nodes() != after.nodes()) {
            call.out()
                    .warn(
                            "the clusters differ: "
                                    + before.nodes()
                                    + " nodes before, "
                                    + after.nodes()
                                    + " after");
        }
        call.out().list(view(), pairs);
        boolean worse = pairs.stream().anyMatch(pair -> pair.after().isWorseThan(pair.before()));
        return worse ? Exit.CHANGES : Exit.DONE;
    }

    private static View<Pair> view() {
        return View.<Pair>of("measure", pair -> pair.after().name())
                .unsorted()
                .column("MEASURE", pair -> pair.after().name())
                .column("BEFORE", pair -> text(pair.before()))
                .column("AFTER", pair -> text(pair.after()))
                .column("VERDICT", Pair::verdict)
                .data(Pair::data);
    }

    private static String text(Measure measure) {
        return BenchRun.text(measure.median()) + " " + measure.unit();
    }
}

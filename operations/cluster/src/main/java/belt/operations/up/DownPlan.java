package belt.operations.up;

import belt.core.NaturalOrder;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.Plan;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.plan.Step;
import java.util.List;

/// The steps of `belt down`.
///
/// @param machines the names of all machines of the cluster
/// @param managesDns whether the cluster has DNS records, which go before the first step
public record DownPlan(String cluster, List<String> machines, boolean managesDns)
        implements Plan<Teardown> {
    @Override
    public List<Step<Teardown>> steps() {
        var forget = new ForgetCluster(cluster, managesDns);
        return machines.isEmpty()
                ? List.of(forget)
                : List.of(
                        new RemoveMachines(
                                machines.stream().sorted(NaturalOrder.INSTANCE).toList()),
                        forget);
    }

    private record RemoveMachines(List<String> names) implements Step<Teardown> {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove("machine", String.join(", ", names), "").aligned();
        }

        @Override
        public void execute(Teardown target) throws InterruptedException {
            target.remove(names);
        }
    }

    private record ForgetCluster(String cluster, boolean managesDns) implements Step<Teardown> {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove(
                            "cluster",
                            cluster,
                            managesDns
                                    ? Phrase.note("with its keys, certificates and DNS records")
                                    : Phrase.note("with its keys and certificates"))
                    .aligned();
        }

        @Override
        public void execute(Teardown target) throws InterruptedException {
            target.forgetCluster();
        }
    }
}

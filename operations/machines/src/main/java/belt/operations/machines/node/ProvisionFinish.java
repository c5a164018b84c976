package belt.operations.machines.node;

import belt.core.Outcome;
import belt.operations.machines.creation.Finish;
import belt.operations.machines.creation.Stage;
import belt.operations.machines.creation.StageLog;
import belt.provider.Machine;
import belt.provision.NodeProvisioner;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Makes nodes of machines over SSH: engine, certificates, bundle, kernel settings, beltd.
public final class ProvisionFinish implements Finish {
    /// Its word in the journal.
    public static final String WORD = "provision";

    public static final Stage GOAL = Stage.READY;

    private final NodeProvisioning provisioning;

    public ProvisionFinish(NodeProvisioning provisioning) {
        this.provisioning = provisioning;
    }

    @Override
    public Map<String, String> details() {
        return Map.of(KEY, WORD);
    }

    @Override
    public Stage goal() {
        return GOAL;
    }

    @Override
    public List<Outcome<Machine>> run(Collection<Machine> machines, StageLog log)
            throws InterruptedException {
        Map<String, Machine> byName =
                machines.stream().collect(Collectors.toMap(Machine::name, each -> each));
        var outcomes = new ArrayList<Outcome<Machine>>();
        for (var outcome : provisioning.withLog(log).provision(machines)) {
            outcomes.add(
                    switch (outcome) {
                        case Outcome.Done<NodeProvisioner.Provisioned>(var node, _) ->
                                new Outcome.Done<>(node, Objects.requireNonNull(byName.get(node)));
                        case Outcome.Failed<NodeProvisioner.Provisioned>(var node, var problem) ->
                                new Outcome.Failed<>(node, problem);
                    });
        }
        return outcomes;
    }
}

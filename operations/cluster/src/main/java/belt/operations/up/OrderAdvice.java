package belt.operations.up;

import belt.core.BeltException;
import belt.core.NameRanges;
import belt.core.Outcome;
import belt.core.ProblemCode;
import belt.operations.machines.creation.CreationProblem;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.MachineListing;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.state.StateProblem;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;

/// Adds to the failure of an order which machines of the file it affects, and how to continue. It never recommends `belt resume`,
/// which would repeat the recorded order even after the file was corrected.
///
/// @param again the command that applies the file
record OrderAdvice(ClusterFile.Machines group, String again) {
    private static final String RESUME = "belt resume";

    /// @throws BeltException if a machine was not created
    void require(List<Outcome<Machine>> outcomes) {
        var names = new ArrayList<String>();
        var causes = new LinkedHashMap<ProblemCode, BeltException>();
        for (Outcome<Machine> outcome : outcomes) {
            if (outcome instanceof Outcome.Failed<Machine>(var name, var problem)) {
                names.add(name);
                causes.putIfAbsent(problem.code(), problem);
            }
        }
        try {
            OutcomeSummary.require(outcomes, "were not created");
        } catch (BeltException e) {
            throw explain(e, causes.values(), names);
        }
    }

    /// Skips the workers that were not created.
    void skip(List<Outcome<Machine>> outcomes, SkippedWorkers skipped) {
        var names = new LinkedHashMap<BeltException, List<String>>();
        for (Outcome<Machine> outcome : outcomes) {
            if (outcome instanceof Outcome.Failed<Machine>(var name, var problem)) {
                names.computeIfAbsent(problem, _ -> new ArrayList<>()).add(name);
            }
        }
        names.forEach(this::explain);
        skipped.accept(outcomes, "were not created");
    }

    BeltException explain(BeltException failure, List<String> names) {
        return explain(failure, List.of(failure), names);
    }

    private BeltException explain(
            BeltException failure, Collection<BeltException> causes, List<String> names) {
        if (failure instanceof BeltException.Bug
                || failure instanceof BeltException.MissingCredentials
                || MachineListing.isInstant(group.provider())) {
            return failure;
        }
        var lines = new LinkedHashSet<String>();
        for (BeltException cause : causes) {
            cause.detail().ifPresent(lines::add);
            if (!isSolvedByRepeating(cause.code())) {
                String fix = cause.code().fix().replace(RESUME, again);
                lines.add(Character.toLowerCase(fix.charAt(0)) + fix.substring(1));
            }
        }
        lines.add("affected machines: " + NameRanges.abbreviate(names));
        if (names.size() < group.names().size()) {
            lines.add("to change their size or region, give them a separate entry in the file");
        }
        return failure.withDetail(String.join("\n", lines))
                .withRemedy(
                        failure.remedy()
                                .filter(command -> !command.startsWith(RESUME))
                                .orElse(again));
    }

    private static boolean isSolvedByRepeating(ProblemCode code) {
        return code == StateProblem.OUTDATED
                || code == CreationProblem.NOT_MADE
                || code == CreationProblem.PROVIDER_GAVE_UP;
    }
}

package belt.cli.command.plan;

import belt.cli.command.Call;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.Values;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The command line that `belt plan` or `belt apply` runs.
///
/// @param values its own options, without defaults from the environment
public record PlannedCommand(Spec spec, Values values) {
    /// Whether the command leaves the choice of the cluster to its caller.
    boolean usesCurrentCluster() {
        return spec.target().usesCurrentCluster()
                && !values.given(Globals.CONTEXT)
                && !values.given(Globals.ENVIRONMENT);
    }

    /// @throws BeltException.InvalidInput if the command's options would override those of `plan` or `apply`
    void requireConsistentWith(Call caller) {
        if (caller.given(Globals.CONTEXT)) {
            values.find(Globals.CONTEXT)
                    .ifPresent(name -> caller.requireSelected(name, "the command"));
        }
        Optional<String> own = values.find(Globals.ENVIRONMENT);
        Optional<String> selected = caller.find(Globals.ENVIRONMENT);
        if (own.isPresent() && selected.isPresent() && !own.equals(selected)) {
            throw new BeltException.InvalidInput(
                            CliProblem.OTHER_ENVIRONMENT,
                            "the plan is for environment "
                                    + own.get()
                                    + ", but "
                                    + selected.get()
                                    + " is selected")
                    .withDetail("nothing was changed");
        }
        if (values.given(Globals.PLAN) && !values.find(Globals.PLAN).orElseThrow()) {
            throw new BeltException.InvalidInput(
                    CliProblem.BAD_ARGUMENTS, "the command of a plan cannot include --plan=false");
        }
    }

    /// Adds options of the caller, so that the command honors or rejects them as its own.
    static List<String> withOptions(Call caller, List<String> words, Opt<?>... options) {
        var all = new ArrayList<String>();
        for (Opt<?> option : options) {
            all.addAll(caller.values().words(option));
        }
        all.addAll(words);
        return all;
    }
}

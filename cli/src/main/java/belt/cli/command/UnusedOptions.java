package belt.cli.command;

import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import java.util.List;

/// Handles the global options that a command cannot honor. An option that selects a target or limits changes is rejected,
/// unless the command's result is correct anyway. Other options get a notice.
public final class UnusedOptions {
    private UnusedOptions() {}

    /// Runs before the command, and after `--host` has replaced any missing arguments.
    public static void check(Call call) throws InterruptedException {
        Spec spec = call.spec();
        switch (spec.target()) {
            case API -> {}
            case CLUSTER, NAMED_CLUSTER ->
                    checkHost(call, "the command cannot be limited to a node");
            case MACHINES -> checkHost(call, "name the machines in the arguments");
            case NO_CLUSTER -> {
                reject(call, Globals.CONTEXT, "the command does not work on a selected cluster");
                reject(
                        call,
                        Globals.ENVIRONMENT,
                        "the command does not work on a selected cluster");
                reject(call, Globals.NODES, "the command does not work on a node");
            }
            case NONE -> {
                if (!ProjectSelection.concerns(spec) || call.io().project().isEmpty()) {
                    warn(call, Globals.CONTEXT);
                    warn(call, Globals.ENVIRONMENT);
                }
                warn(call, Globals.NODES);
            }
        }
        warnOfNodesVariable(call);
        if (!spec.noPlan().isEmpty()) {
            rejectLimits(call);
        }
        for (Opt<?> option : Globals.ACCEPTED) {
            if (!Globals.ALL.contains(option) && !spec.options().contains(option)) {
                warn(call, option);
            }
        }
    }

    /// Unlike `--host`, its variable does not replace arguments: it may be set for a whole session to select a manager.
    private static void warnOfNodesVariable(Call call) {
        Spec spec = call.spec();
        String variable = Globals.NODES.variable();
        if (spec.takesNodes()
                && call.io().variable(variable).isPresent()
                && call.arguments().size() < spec.arguments().split(" +", -1).length
                && spec.options().stream().noneMatch(own -> own.variable().equals(variable))) {
            call.out()
                    .warn(
                            variable
                                    + " only selects the manager to ask; to limit belt "
                                    + spec.name()
                                    + ", name the nodes");
        }
    }

    private static void checkHost(Call call, String reason) throws InterruptedException {
        if (!call.spec().asksManager()) {
            reject(call, Globals.NODES, reason);
        } else if (call.spec().target().usesCurrentCluster()) {
            requireKnownHost(call);
        }
    }

    /// Some commands ask their manager only after a change, or continue if it does not answer.
    ///
    /// @throws BeltException.NotFound if `--host` selects no machine
    public static void requireKnownHost(Call call) throws InterruptedException {
        if (call.given(Globals.NODES)) {
            call.selection().of(call.get(Globals.NODES));
        }
    }

    /// Runs before a command changes anything, because it would not stop where the user expects it to.
    public static void rejectLimits(Call call) {
        for (Opt<?> option : List.<Opt<?>>of(Globals.CANARY, Globals.MAX_FAIL)) {
            if (!call.spec().options().contains(option)) {
                reject(call, option, "the command would not stop after a failure on a node");
            }
        }
    }

    private static void warn(Call call, Opt<?> option) {
        if (call.given(option)) {
            call.out().warn(name(option) + " has no effect on belt " + call.spec().name());
        }
    }

    /// @throws BeltException.InvalidInput if the option is on the command line
    public static void reject(Call call, Opt<?> option, String reason) {
        if (call.given(option)) {
            throw unsupported(call, option, reason);
        }
    }

    private static BeltException unsupported(Call call, Opt<?> option, String reason) {
        String command = "belt " + call.spec().name();
        return new BeltException.InvalidInput(
                        CliProblem.UNSUPPORTED_OPTION,
                        command + " does not support " + name(option) + ": " + reason)
                .withDetail("nothing was changed")
                .withRemedy(command + " --help");
    }

    private static String name(Opt<?> option) {
        return option == Globals.NODES ? "--host" : option.longName();
    }
}

package belt.operations.workspace.invocation;

import java.util.List;

/// Questions about risks, and refusals that are known beforehand. A plan asks nothing: it says what its run will ask for, or
/// why it will be refused.
public final class Risks {
    private static final int NAMED = 10;

    private Risks() {}

    /// Asks about a risk; a plan names it.
    ///
    /// @throws belt.core.BeltException.Refused if it was not accepted
    public static void confirm(Invocation invocation, String question, Risk risk) {
        if (invocation.planning()) {
            invocation.out().warn(asked(question, risk));
        } else {
            invocation.prompt().confirm(question, risk);
        }
    }

    /// Asks whether to continue in spite of what will be lost.
    ///
    /// @param loss what, as a statement
    public static void accept(Invocation invocation, String loss, Risk risk) {
        confirm(invocation, invocation.planning() ? loss : loss + "; continue?", risk);
    }

    /// Asks about a change so large that a name has to be typed; a plan names it.
    public static void confirmTyped(
            Invocation invocation, String question, Risk risk, String name) {
        if (invocation.planning()) {
            invocation.out().warn(asked(question, risk));
        } else {
            invocation.prompt().confirmTyped(question, risk, name);
        }
    }

    private static String asked(String question, Risk risk) {
        return "this asks for the risk " + risk.word() + ": " + question;
    }

    /// Says in a plan that the cluster will refuse it.
    ///
    /// @param why with the command that helps at its end
    public static void refused(Invocation invocation, String why) {
        if (invocation.planning()) {
            invocation.out().warn("this will be refused: " + why);
        }
    }

    /// `node1, node2 and 40 more`: the first ten.
    public static String named(List<String> names) {
        return names.size() <= NAMED
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMED))
                        + " and "
                        + (names.size() - NAMED)
                        + " more";
    }
}

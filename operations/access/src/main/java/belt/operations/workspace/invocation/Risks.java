package belt.operations.workspace.invocation;

import belt.model.preview.Finding;
import belt.operations.workspace.state.Access;
import java.util.List;

/// Questions about risks, and refusals that are known beforehand. A plan asks nothing: it says what its run will ask for, or
/// why it will be refused.
public final class Risks {

    private final Access access;
    private final Reporter out;
    private final Prompt prompt;

    public Risks(Access access, Reporter out, Prompt prompt) {
        this.access = access;
        this.out = out;
        this.prompt = prompt;
    }

    /// Asks about a risk; a plan names it.
    ///
    /// @throws belt.core.BeltException.Refused if it was not accepted
    public void confirm(String question, Risk risk) {
        if (!access.writes()) {
            out.warn(asked(question, risk));
        } else {
            prompt.confirm(question, risk);
        }
    }

    /// Asks whether to continue in spite of what will be lost.
    ///
    /// @param loss what, as a statement
    public void accept(String loss, Risk risk) {
        confirm(!access.writes() ? loss : loss + "; continue?", risk);
    }

    /// Like {@link #accept}, for a command without other questions: `--accept-risk` is enough without `-y`.
    public void acceptByName(String loss, Risk risk) {
        if (access.writes() && prompt.accepts(risk)) {
            out.warn(loss);
        } else {
            accept(loss, risk);
        }
    }

    /// Asks about a change so large that a name has to be typed; a plan names it.
    public void confirmTyped(String question, Risk risk, String name) {
        if (!access.writes()) {
            out.warn(asked(question, risk));
        } else {
            prompt.confirmTyped(question, risk, name);
        }
    }

    private static String asked(String question, Risk risk) {
        return "this requires accepting the risk " + risk.word() + ": " + question;
    }

    /// Says in a plan that the cluster will refuse it.
    ///
    /// @param why with the command that helps at its end
    public void refused(String why) {
        if (!access.writes()) {
            out.warn("this will be refused: " + why);
        }
    }

    /// `node1, node2 and 40 more`: the first ten.
    public static String named(List<String> names) {
        return Finding.named(names);
    }
}

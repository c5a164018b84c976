package belt.operations.workspace.invocation;

import belt.core.BeltException;
import belt.core.Secret;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Asks the operator, or knows the answer from the options. A yes to ordinary questions accepts no named risk.
public interface Prompt {
    /// Whether ordinary questions are answered with yes beforehand.
    boolean yes();

    /// Whether a risk was accepted beforehand.
    boolean accepts(Risk risk);

    /// Asks an ordinary question and returns only if the answer is yes.
    ///
    /// @param question names the cluster and the count: `Make 5 machines in demo?`
    /// @throws BeltException.Refused if the answer is no, or nobody can be asked
    void confirm(String question);

    /// Asks an ordinary question during an operation: what was typed before it appeared is discarded.
    ///
    /// @throws BeltException.Refused if the answer is no, or nobody can be asked
    void confirmMidway(String question);

    /// Asks about something dangerous. Passes without a question where the risk was accepted beforehand.
    ///
    /// @param question names what is lost, the cluster and the count
    /// @throws BeltException.Refused if it was not accepted
    void confirm(String question, Risk risk);

    /// The same, but a name has to be typed: for changes too large for a habitual `y`.
    ///
    /// @param name what has to be typed
    void confirmTyped(String question, Risk risk, String name);

    /// Asks about an irreversible change, whatever was answered beforehand. Only where there is a terminal.
    boolean ask(String question);

    /// Asks which of some answers is meant, whatever was answered beforehand.
    ///
    /// @param answers one may be shortened; none means the first
    /// @throws BeltException.Refused if there is no terminal
    String choose(String question, List<String> answers);

    /// Asks for a secret without echo.
    ///
    /// @param question ends with a colon
    /// @param right whether an answer fits; takes a moment
    /// @return empty if the right answer was not given
    /// @throws BeltException.Refused if there is no terminal
    Optional<Secret> secret(String question, Predicate<Secret> right) throws InterruptedException;
}

package belt.cli.term;

import belt.core.BeltException;
import belt.core.Secret;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.invocation.Risk;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Asks the operator. Only on a terminal; Enter means No. `-y` answers ordinary questions, never a named risk.
///
/// @param io the terminal
/// @param yes whether `-y` was given
/// @param accepted the risks of `--accept-risk`
/// @param cluster the cluster that the questions are about; it is added to those that do not name it
public record TerminalPrompt(
        Io io, boolean yes, List<Risk> accepted, Supplier<Optional<String>> cluster)
        implements Prompt {
    public TerminalPrompt {
        accepted = List.copyOf(accepted);
    }

    /// For questions that are not about a cluster.
    public TerminalPrompt(Io io, boolean yes, List<Risk> accepted) {
        this(io, yes, accepted, Optional::empty);
    }

    /// Asks an ordinary question and returns only if the answer is yes.
    ///
    /// @param question names the cluster and the count: `Make 5 machines in demo?`
    /// @throws BeltException.Refused if the answer is no, or nobody can be asked
    @Override
    public void confirm(String question) {
        confirm(question, false);
    }

    /// Asks an ordinary question during an operation: what was typed before it appeared is discarded.
    ///
    /// @throws BeltException.Refused if the answer is no, or nobody can be asked
    @Override
    public void confirmMidway(String question) {
        confirm(question, true);
    }

    @Override
    public boolean accepts(Risk risk) {
        return accepted.contains(risk);
    }

    private void confirm(String question, boolean dropTyped) {
        if (yes) {
            return;
        }
        if (!io.terminals().interactive()) {
            throw new BeltException.Refused(
                            RequestProblem.CONFIRM,
                            "cannot prompt without a terminal: " + withCluster(question))
                    .withDetail("use -y to confirm");
        }
        if (!ask(question, dropTyped)) {
            throw declined();
        }
    }

    /// Asks about something dangerous. Passes without a question where the risk was accepted and `-y` was given.
    ///
    /// @param question names what is lost, the cluster and the count
    /// @throws BeltException.Refused if it was not accepted
    @Override
    public void confirm(String question, Risk risk) {
        boolean named = accepted.contains(risk);
        if (named && yes) {
            return;
        }
        if (!io.terminals().interactive() || yes) {
            String flags = yes ? "--accept-risk " + risk.word() : "-y --accept-risk " + risk.word();
            throw new BeltException.Refused(
                            RequestProblem.RISK,
                            "the risk "
                                    + risk.word()
                                    + " was not accepted: "
                                    + withCluster(question).replace("; continue?", ""))
                    .withDetail(
                            named
                                    ? "without a terminal, --accept-risk also requires -y"
                                    : "use " + flags + " to accept it; -y alone is not enough");
        }
        if (!ask(question)) {
            throw declined();
        }
    }

    /// The same, but a name has to be typed: for changes too large for a habitual `y`.
    ///
    /// @param name what has to be typed
    @Override
    public void confirmTyped(String question, Risk risk, String name) {
        boolean asks = io.terminals().interactive() && !yes;
        if (asks) {
            confirmByName(question, name);
        } else {
            confirm(question, risk);
        }
    }

    /// Requires a name to be typed before an irreversible change.
    ///
    /// @throws BeltException.Refused if another text was typed, or nobody can be asked
    public void confirmByName(String question, String name) {
        if (!io.terminals().interactive()) {
            throw new BeltException.Refused(
                    RequestProblem.CONFIRM,
                    "confirming by name requires a terminal: " + withCluster(question));
        }
        String answer =
                io.screen()
                        .ask(
                                io.in(),
                                VisibleText.of(withCluster(question))
                                        + " Type "
                                        + name
                                        + " to continue: ",
                                true);
        if (!answer.equals(name)) {
            throw declined();
        }
    }

    /// Asks about an irreversible change, whatever `-y` says; Enter means No, and what was typed before the question
    /// appeared is discarded. Only where there is a terminal.
    @Override
    public boolean ask(String question) {
        return ask(question, true);
    }

    /// Asks which of some answers is meant, whatever `-y` says. One may be shortened, and Enter means the first; what was
    /// typed before the question appeared is discarded.
    ///
    /// @throws BeltException.Refused if there is no terminal
    @Override
    public String choose(String question, List<String> answers) {
        String whole = withCluster(question) + " [" + String.join(", ", answers) + "] ";
        if (!io.terminals().interactive()) {
            throw new BeltException.Refused(
                    RequestProblem.CONFIRM,
                    "cannot prompt without a terminal: " + withCluster(question));
        }
        String typed = io.screen().ask(io.in(), whole, true).toLowerCase(Locale.ROOT);
        return answers.stream()
                .filter(answer -> !typed.isEmpty() && answer.startsWith(typed))
                .findFirst()
                .orElse(answers.getFirst());
    }

    /// Asks for a line of text, whatever `-y` says. Only where there is a terminal.
    ///
    /// @return empty for Enter alone, and at the end of the input
    public String text(String question) {
        return io.screen().ask(io.in(), VisibleText.of(withCluster(question)) + " ", true);
    }

    /// Asks for a secret without echo, three times at most; `-y` is no answer. Asked once a run: the same question has
    /// the same answer.
    ///
    /// @param question ends with a colon
    /// @param right whether an answer fits; takes a moment
    /// @return empty if the right answer was not given
    /// @throws BeltException.Refused if there is no terminal
    @Override
    public Optional<Secret> secret(String question, Predicate<Secret> right)
            throws InterruptedException {
        return io.screen().secrets().ask(io, question, right);
    }

    private boolean ask(String question, boolean dropTyped) {
        String answer =
                io.screen()
                        .ask(io.in(), VisibleText.of(withCluster(question)) + " [y/N] ", dropTyped);
        return answer.equalsIgnoreCase("y") || answer.equalsIgnoreCase("yes");
    }

    private String withCluster(String question) {
        return cluster.get()
                .filter(name -> !namesCluster(question, name))
                .map(name -> question + " (cluster " + name + ")")
                .orElse(question);
    }

    /// A stack or a machine often has the name of its cluster, so the name alone is not enough.
    private static boolean namesCluster(String question, String name) {
        return Pattern.compile("\\b(cluster|in|of|to|for) " + Pattern.quote(name) + "(?![\\w-])")
                .matcher(question)
                .find();
    }

    private static BeltException declined() {
        return new BeltException.Refused(
                RequestProblem.CONFIRM, "not confirmed, nothing was changed", new Declined());
    }

    /// Whether a command ended because the operator answered no.
    public static boolean isDeclined(BeltException problem) {
        return problem.getCause() instanceof Declined;
    }

    private static final class Declined extends Exception {}
}

package belt.cli.term;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Secret;
import belt.operations.Progress;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.invocation.Risk;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/// Asks every kind of question during a live display, for {@link QuestionsIT}. Each question waits until a line was
/// typed, so that there is earlier input.
final class AskingProgram {
    private AskingProgram() {}

    /// The ways to ask.
    enum Way {
        CONFIRM("confirm(String)", "y", false, "[y/N] ") {
            @Override
            void ask(TerminalPrompt prompt) {
                prompt.confirm("Sure?");
            }
        },
        CONFIRM_MIDWAY("confirmMidway(String)", "y", true, "[y/N] ") {
            @Override
            void ask(TerminalPrompt prompt) {
                prompt.confirmMidway("Sure?");
            }
        },
        CONFIRM_RISK("confirm(String,Risk)", "y", true, "[y/N] ") {
            @Override
            void ask(TerminalPrompt prompt) {
                prompt.confirm("Sure?", Risk.DATA_LOSS);
            }
        },
        CONFIRM_TYPED("confirmTyped(String,Risk,String)", "prod", true, "to continue: ") {
            @Override
            void ask(TerminalPrompt prompt) {
                prompt.confirmTyped("Sure?", Risk.DATA_LOSS, "prod");
            }
        },
        CONFIRM_BY_NAME("confirmByName(String,String)", "prod", true, "to continue: ") {
            @Override
            void ask(TerminalPrompt prompt) {
                prompt.confirmByName("Sure?", "prod");
            }
        },
        ASK("ask(String)", "y", true, "[y/N] ") {
            @Override
            void ask(TerminalPrompt prompt) {
                if (!prompt.ask("Sure?")) {
                    throw new BeltException.Refused(RequestProblem.CONFIRM, "the answer is no");
                }
            }
        },
        CHOOSE("choose(String,List)", "y", true, "[no, yes, continue] ") {
            @Override
            void ask(TerminalPrompt prompt) {
                if (!prompt.choose("Sure?", List.of("no", "yes", "continue")).equals("yes")) {
                    throw new BeltException.Refused(RequestProblem.CONFIRM, "the answer is no");
                }
            }
        },
        TEXT("text(String)", "y", true, " ") {
            @Override
            void ask(TerminalPrompt prompt) {
                if (!prompt.text("Sure?").equals("y")) {
                    throw new BeltException.Refused(RequestProblem.CONFIRM, "the answer is no");
                }
            }
        },
        SECRET("secret(String,Predicate)", "sesame", true, " ") {
            @Override
            void ask(TerminalPrompt prompt) throws InterruptedException {
                if (prompt.secret("Sure?", Secret.of("sesame")::equals).isEmpty()) {
                    throw new BeltException.Refused(RequestProblem.CONFIRM, "nothing was typed");
                }
            }
        };

        final String method;
        final String yes;
        final boolean dropsTyped;

        /// The end of the question.
        final String ending;

        Way(String method, String yes, boolean dropsTyped, String ending) {
            this.method = method;
            this.yes = yes;
            this.dropsTyped = dropsTyped;
            this.ending = ending;
        }

        abstract void ask(TerminalPrompt prompt) throws InterruptedException;

        String attempt(TerminalPrompt prompt) throws InterruptedException {
            try {
                ask(prompt);
                return "agreed";
            } catch (BeltException.Refused _) {
                return "refused";
            }
        }
    }

    public static void main(String[] args) throws InterruptedException {
        Io io = io();
        var prompt = new TerminalPrompt(io, false, List.of());
        try (Progress progress = ProgressDisplay.of(io, "tty", 0, false, "test")) {
            progress.state("web1", "waiting for SSH");
            switch (args[0]) {
                case "ways" -> ways(io, prompt);
                case "together" -> together(io, prompt, progress);
                case "secret" -> secret(io, prompt);
                case "open secret" -> openSecret(io, prompt);
                default -> interrupted(io, prompt);
            }
        }
    }

    private static void ways(Io io, TerminalPrompt prompt) throws InterruptedException {
        for (Way way : Way.values()) {
            io.out().println("next " + way);
            boolean typed =
                    Deadline.in(Duration.ofMinutes(1))
                            .await(Duration.ofMillis(5), () -> waiting(io) > 0);
            if (!typed) {
                throw new AssertionError("nothing was typed");
            }
            io.out().println(way + " " + way.attempt(prompt) + ".");
        }
    }

    private static int waiting(Io io) {
        try {
            return io.in().available();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void together(Io io, TerminalPrompt prompt, Progress progress)
            throws InterruptedException {
        var done = new CountDownLatch(3);
        for (int i = 1; i <= 3; i++) {
            String name = "db" + i;
            Thread.ofVirtual()
                    .start(() -> {
                        boolean yes = prompt.ask("Is it " + name + "?");
                        progress.done(name, yes ? "agreed" : "refused");
                        done.countDown();
                    });
        }
        done.await();
        io.err().println("all asked");
    }

    /// Two threads ask for the same secret, and one for another.
    private static void secret(Io io, TerminalPrompt prompt) throws InterruptedException {
        for (String what : List.of("work", "work", "home")) {
            boolean right =
                    prompt.secret("Passphrase for " + what + ":", Secret.of("grün " + what)::equals)
                            .isPresent();
            io.out().println(what + (right ? " opens." : " stays closed."));
        }
    }

    /// As a command that only reads: Ctrl-C ends the process at once.
    private static void openSecret(Io io, TerminalPrompt prompt) throws InterruptedException {
        io.out().println(prompt.secret("Passphrase:", _ -> true).isPresent());
    }

    private static void interrupted(Io io, TerminalPrompt prompt) throws InterruptedException {
        var interrupts = new Interrupts(io);
        try (var _ = interrupts.during("belt resume")) {
            io.out().println(Way.ASK.attempt(prompt) + " after " + interrupts.exitCode() + ".");
        }
    }

    private static Io io() {
        return new Io(
                System.in,
                new PrintStream(
                        new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8),
                new PrintStream(
                        new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8),
                new Terminals(true, true, true),
                Map.of(),
                Path.of("/"),
                Path.of("/"),
                InstantSource.system(),
                () -> 80);
    }
}

package belt.cli.command.resource;

import belt.cli.command.Call;
import belt.cli.command.Opt;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.LimitedInput;
import belt.operations.workspace.credential.SecretCommand;
import belt.operations.workspace.file.FileProblem;
import java.io.IOException;
import java.util.Optional;

/// Reads secret text from a command, a file or standard input. No message repeats a file's name, which may be a secret typed in its place.
final class SecretInput {
    final Opt<String> command =
            Opt.text("--from-command", "COMMAND")
                    .help("use the output of a shell command, such as a password manager");

    /// @param file `-` for standard input; empty to run the command
    byte[] read(Call call, Optional<String> file) throws InterruptedException {
        if (file.isPresent() == call.given(command)) {
            throw new BeltException.InvalidInput(
                            CliProblem.BAD_ARGUMENTS, "specify either a file or --from-command")
                    .withRemedy("belt " + call.spec().name() + " --help");
        }
        if (file.isEmpty()) {
            return SecretCommand.output(call.io().environment(), call.get(command));
        }
        try {
            return file.get().equals("-")
                    ? LimitedInput.read(
                            "standard input", call.io().in(), LimitedInput.DEFINITION_BYTES)
                    : LimitedInput.read(call.io().path(file.get()), LimitedInput.DEFINITION_BYTES);
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    FileProblem.UNREADABLE, "the file cannot be read: " + FileFailure.reason(e));
        }
    }
}

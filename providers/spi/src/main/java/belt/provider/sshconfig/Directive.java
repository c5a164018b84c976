package belt.provider.sshconfig;

import belt.core.BeltException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One line of ssh_config.
///
/// @param file its file
/// @param line its number, from 1
/// @param keyword in lower case
/// @param rest what follows the keyword, as written
/// @param arguments the words of the rest, without quotes
/// @param included the content of the files that an `Include` names, one list per file
record Directive(
        Path file,
        int line,
        String keyword,
        String rest,
        List<String> arguments,
        List<List<Directive>> included) {
    Directive {
        arguments = List.copyOf(arguments);
        included = List.copyOf(included);
    }

    /// The value of a keyword with one argument.
    ///
    /// @throws BeltException.InvalidInput if there is none
    String value() {
        if (arguments.isEmpty() || arguments.getFirst().isEmpty()) {
            throw wrong("has no value");
        }
        return arguments.getFirst();
    }

    /// The value as `yes` or `no`; empty if it is neither.
    Optional<Boolean> flag() {
        return switch (HostName.lower(value())) {
            case "yes", "true" -> Optional.of(true);
            case "no", "false" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /// This line and all that it includes.
    Stream<Directive> withIncluded() {
        return Stream.concat(
                Stream.of(this),
                included.stream().flatMap(List::stream).flatMap(Directive::withIncluded));
    }

    /// `FILE:LINE`.
    String place() {
        return file + ":" + line;
    }

    BeltException wrong(String what) {
        return new BeltException.InvalidInput(
                SshConfigProblem.UNREADABLE, place() + ": " + keyword + " " + what);
    }
}

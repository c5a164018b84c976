package belt.operations.workspace.credential;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.Secret;
import belt.core.ShellWords;
import belt.core.TextFile;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/// Where a secret comes from. What is written down is the place, never the secret.
public sealed interface SecretSource {
    /// An environment variable.
    record Variable(String name) implements SecretSource {}

    /// A file, its first line.
    record InFile(String path) implements SecretSource {}

    /// What a command prints, its first line. Run by `sh -c`; it may ask on the terminal.
    record Output(String command) implements SecretSource {}

    /// An entry of the desktop's keyring; see {@link SystemKeyring}.
    record Keyring(String name) implements SecretSource {}

    /// Reads `env:NAME`, `file:PATH`, `command:WORDS` or `keyring:NAME`.
    ///
    /// @throws BeltException.InvalidInput for anything else, without repeating it: it may be the secret itself
    static SecretSource parse(String key, String text) {
        int colon = text.indexOf(':');
        String rest = colon < 0 ? "" : text.substring(colon + 1).strip();
        if (!rest.isEmpty()) {
            switch (text.substring(0, colon)) {
                case "env" -> {
                    return new Variable(rest);
                }
                case "file" -> {
                    return new InFile(rest);
                }
                case "command" -> {
                    return new Output(rest);
                }
                case "keyring" -> {
                    return new Keyring(rest);
                }
                default -> {}
            }
        }
        throw new BeltException.InvalidInput(
                        AccountProblem.IN_CLEAR, "the value of " + key + " is not a secret source")
                .withDetail("only the source of a secret is stored, never its value");
    }

    /// As it is written down.
    default String text() {
        return switch (this) {
            case Variable(var name) -> "env:" + name;
            case InFile(var path) -> "file:" + path;
            case Output(var command) -> "command:" + command;
            case Keyring(var name) -> "keyring:" + name;
        };
    }

    /// The same place, independent of the working directory.
    default SecretSource settled(Environment environment) {
        return this instanceof InFile(var path) && !path.startsWith("~")
                ? new InFile(environment.path(path).toAbsolutePath().normalize().toString())
                : this;
    }

    /// Fetches the secret.
    ///
    /// @param whose whose secret it is, for messages: `account work: access-token`
    /// @throws BeltException.MissingCredentials if there is none, or others may read the file that it is in
    default Secret fetch(Environment environment, String whose) throws InterruptedException {
        var command = new SecretCommand(environment, SecretCommand.DEFAULT_TIMEOUT);
        return switch (this) {
            case Variable(var name) ->
                    Secret.of(
                            environment
                                    .variable(name)
                                    .filter(value -> !value.isBlank())
                                    .orElseThrow(() ->
                                            SecretCommand.none(
                                                            whose
                                                                    + ": variable "
                                                                    + name
                                                                    + " is not set")
                                                    .withRemedy("export " + name + "=…")));
            case InFile(var path) -> read(environment.path(path), whose);
            case Output(var text) ->
                    command.run(List.of("sh", "-c", text), whose + ": command '" + text + "'");
            case Keyring(var name) -> new SystemKeyring(environment).fetch(name, whose);
        };
    }

    private static Secret read(Path file, String whose) {
        try {
            requirePrivate(file, whose);
            String line = TextFile.read(file).lines().findFirst().orElse("").strip();
            if (line.isEmpty()) {
                throw SecretCommand.none(whose + ": file " + file + " is empty");
            }
            return Secret.of(line);
        } catch (NoSuchFileException e) {
            throw SecretCommand.none(whose + ": file " + file + " does not exist");
        } catch (IOException e) {
            throw SecretCommand.none(
                    whose + ": file " + file + " cannot be read: " + FileFailure.reason(e));
        }
    }

    /// As ssh does with keys.
    private static void requirePrivate(Path file, String whose) throws IOException {
        if (!Files.getFileStore(file).supportsFileAttributeView("posix")) {
            return;
        }
        var rights = Files.getPosixFilePermissions(file);
        boolean others =
                rights.contains(PosixFilePermission.OTHERS_READ)
                        || rights.contains(PosixFilePermission.GROUP_READ);
        if (others) {
            throw new BeltException.MissingCredentials(
                            AccountProblem.OPEN_FILE,
                            whose
                                    + ": other users can read file "
                                    + file
                                    + " ("
                                    + PosixFilePermissions.toString(rights)
                                    + ")")
                    .withRemedy("chmod 600 " + ShellWords.quote(file.toString()));
        }
    }
}

package belt.playbooks.connection;

import static belt.core.ShellWords.quote;

import belt.core.shell.ShellScript;
import belt.provision.step.Step;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;

/// Steps that are quickly done by a script in a shell that is open anyway.
final class ShellSteps {
    private static final int MAX_BYTES = 64 * 1024;
    private static final Duration SHORT = Duration.ofMinutes(2);

    private ShellSteps() {}

    /// Empty for steps that take long, send much, or need more than a script.
    static Optional<String> script(Step step) {
        return switch (step) {
            case Step.Exec exec when exec.limit().compareTo(SHORT) <= 0 ->
                    Optional.of(exec.script());
            case Step.WriteFile(var path, var content, var mode)
                    when content.length() <= MAX_BYTES ->
                    Optional.of(write(path, content.getBytes(StandardCharsets.UTF_8), mode));
            case Step.SendFile(var source, var path, var mode, _) -> send(source, path, mode);
            case Step.Directory(var path, var mode) ->
                    Optional.of(
                            "mkdir -p %1$s && chown 0:0 %1$s && chmod %2$04o %1$s"
                                    .formatted(quote(path), mode));
            default -> Optional.empty();
        };
    }

    private static Optional<String> send(Path source, String path, int mode) {
        try {
            return Files.size(source) <= MAX_BYTES
                    ? Optional.of(write(path, Files.readAllBytes(source), mode))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty(); // the step itself reports it
        }
    }

    /// The file appears under its name only when it is complete, and is never readable for more than its mode says.
    private static String write(String path, byte[] content, int mode) {
        boolean encoded = needsEncoding(content);
        return ShellScript.load(ShellSteps.class, "write-content.sh")
                .with("path", path)
                .with("mode", "%04o".formatted(mode))
                .with("encoded", encoded)
                .with(
                        "content",
                        encoded
                                ? Base64.getEncoder().encodeToString(content)
                                : new String(content, StandardCharsets.US_ASCII))
                .text();
    }

    private static boolean needsEncoding(byte[] content) {
        for (byte b : content) {
            if (b <= 0) { // shells alter NUL, and some alter non-ASCII bytes
                return true;
            }
        }
        return false;
    }
}

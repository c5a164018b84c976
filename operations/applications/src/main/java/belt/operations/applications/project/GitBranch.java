package belt.operations.applications.project;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.nio.file.Path;
import java.nio.charset.StandardCharsets;

/// The branch of a checkout.
public final class GitBranch {
    private GitBranch() {}

    /// Empty outside a repository, with a detached head, and if Git is not installed.
    public static Optional<String> find(Path directory) {
        var git = new ProcessBuilder("git", "symbolic-ref", "--short", "--quiet", "HEAD").directory(directory.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
        try (InputStream out = git.start().getInputStream()) {
            return new String(out.readAllBytes(), StandardCharsets.UTF_8).lines().findFirst();
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}

package belt.operations.applications.stack;

import belt.model.Revision;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the commit and branch of a project's directory, and whether it has uncommitted changes. The commit does not need Git, which looks
/// for changes in the background. For one thread.
public final class GitCheckout {
    /// How long a deployment waits for Git.
    private static final Duration GIT_TIMEOUT = Duration.ofSeconds(1);

    private static final String COMMIT_LINE = "# branch.oid ";
    private static final String REFERENCE = "ref: ";
    private static final String LINK = "gitdir: ";

    private final @Nullable Path directory;
    private final Path home;
    private final String program;
    private boolean started;
    private @Nullable Thread reader;
    private volatile @Nullable Process process;
    private volatile Revision found = Revision.NONE;

    /// @param directory null if the stack comes from no files
    /// @param home a repository there or above it holds the operator's settings rather than the project
    public GitCheckout(@Nullable Path directory, Path home) {
        this(directory, home, "git");
    }

    GitCheckout(@Nullable Path directory, Path home, String program) {
        this.directory = directory;
        this.home = home;
        this.program = program;
    }

    /// Begins to read. Has no effect the second time.
    public void start() {
        if (directory != null && !started) {
            started = true;
            findRoot()
                    .ifPresent(root -> {
                        found = new Revision(findCommit(root).orElse(""), Revision.Tree.UNCHECKED);
                        reader =
                                Thread.ofPlatform()
                                        .daemon()
                                        .name("git-status")
                                        .start(() -> askGit(root));
                    });
        }
    }

    public Revision read() throws InterruptedException {
        start();
        if (reader != null && !reader.join(GIT_TIMEOUT)) {
            Optional.ofNullable(process).ifPresent(Process::destroy);
        }
        return found;
    }

    private Optional<Path> findRoot() {
        for (Path each = directory == null ? null : real(directory);
                each != null && !real(home).startsWith(each);
                each = each.getParent()) {
            if (Files.exists(each.resolve(".git"))) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException _) {
            return path.toAbsolutePath();
        }
    }

    /// In a worktree or submodule, `.git` is a file that names the directory. A worktree shares its branches with the main one.
    private static Optional<String> findCommit(Path root) {
        try {
            Path own = root.resolve(".git");
            if (Files.isRegularFile(own)) {
                own = root.resolve(Files.readString(own).strip().replace(LINK, ""));
            }
            Path link = own.resolve("commondir");
            Path common = Files.exists(link) ? own.resolve(Files.readString(link).strip()) : own;
            String head = Files.readString(own.resolve("HEAD")).strip();
            return (head.startsWith(REFERENCE)
                            ? resolve(common, head.substring(REFERENCE.length()))
                            : Optional.of(head))
                    .filter(Revision::isHash);
        } catch (IOException | UncheckedIOException | InvalidPathException _) {
            return Optional.empty();
        }
    }

    private static Optional<String> resolve(Path repository, String name) throws IOException {
        Path loose = repository.resolve(name);
        if (Files.isRegularFile(loose)) {
            return Optional.of(Files.readString(loose).strip());
        }
        try (Stream<String> packed = Files.lines(repository.resolve("packed-refs"))) {
            return packed.filter(line -> line.endsWith(" " + name))
                    .map(line -> line.substring(0, line.indexOf(' ')))
                    .findFirst();
        }
    }

    /// Empty outside a repository, with a detached head, and if Git is not installed.
    public static Optional<String> findBranch(Path directory) {
        try (BufferedReader out =
                git(directory, "git", "symbolic-ref", "--short", "--quiet", "HEAD")
                        .start()
                        .inputReader(StandardCharsets.UTF_8)) {
            return Optional.ofNullable(out.readLine());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static ProcessBuilder git(Path directory, String... command) {
        var git =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD);
        // Git sets these for hooks, relative to another directory.
        git.environment().keySet().removeAll(Set.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"));
        return git;
    }

    /// Git also knows the commit in a repository whose references are not stored as text.
    private void askGit(Path root) {
        ProcessBuilder git =
                git(
                        root,
                        program,
                        "--no-optional-locks",
                        "-c",
                        "core.fsmonitor=",
                        "status",
                        "--porcelain=v2",
                        "--branch",
                        "--no-ahead-behind",
                        "--no-renames",
                        "--untracked-files=normal");
        try {
            Process running = git.start();
            process = running;
            String commit = "";
            boolean dirty = false;
            try (BufferedReader lines = running.inputReader()) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    if (line.startsWith(COMMIT_LINE)) {
                        commit = line.substring(COMMIT_LINE.length());
                    }
                    dirty |= !line.startsWith("#");
                }
            }
            if (running.waitFor() == 0 && Revision.isHash(commit)) {
                found = new Revision(commit, dirty ? Revision.Tree.DIRTY : Revision.Tree.CLEAN);
            }
        } catch (IOException | InterruptedException _) {
            // Without Git, the files have told the commit.
        }
    }
}

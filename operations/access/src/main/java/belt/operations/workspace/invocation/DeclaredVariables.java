package belt.operations.workspace.invocation;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The variables that a cluster file gives to its project. Their files are read on first use.
public interface DeclaredVariables {
    /// The value from the cluster file, its variable files or the shell, whichever wins.
    Optional<String> find(String name);

    /// The same lookup for a project with stored secrets.
    ///
    /// @param replaced wins over all sources where one value refers to another
    DeclaredVariables replacing(Function<String, Optional<String>> replaced);

    /// Whether no `.env` file is read implicitly.
    boolean replacesDotEnv();

    /// The files that define the variables, in the order of their precedence.
    List<Path> sources();

    /// Its files under `env_file`. They must not get into images.
    List<Path> files();

    /// The variables that the shell has supplied so far.
    Set<String> takenFromShell();

    /// The variables whose value in the shell the environment has replaced so far.
    List<String> overriddenInShell();

    /// The real paths of the files that only other environments read, each with the name of one.
    Map<Path, String> foreignFiles();
}

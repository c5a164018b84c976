package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.model.Dialect;
import belt.model.Dialect.Rule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// What files that are read together have in common. An included file is a project of its own.
///
/// @param folder what paths in them are relative to
record Project(Dialect dialect, Path folder, Variables variables, Findings findings) {
    /// A project in a folder, whose variables are these and those of some files.
    ///
    /// @param files the last of them wins; none stands for the folder's `.env`, if there is one
    Project within(Path other, List<Path> files) {
        Path usual = other.resolve(".env");
        List<Path> read =
                files.isEmpty()
                                && Files.isRegularFile(usual)
                                && ComposeFiles.readsDotEnv(variables::find)
                        ? List.of(usual)
                        : files;
        return new Project(dialect, other, variables.withFiles(read), findings);
    }

    Project at(Path other) {
        return new Project(dialect, other, variables, findings);
    }

    /// A path of a file as an absolute one.
    ///
    /// @throws IllegalArgumentException if it can be none
    Path resolve(String path) {
        if (!path.startsWith("~")) {
            return folder.resolve(path).normalize();
        }
        String home =
                variables
                        .find("HOME")
                        .orElseThrow(() ->
                                new BeltException.InvalidInput(
                                        ComposeProblem.VARIABLE,
                                        "the path " + path + " needs the variable HOME"));
        return Path.of(
                        dialect.has(Rule.TILDE_PREFIX)
                                ? home + path.substring(1)
                                : home + "/" + path.substring(1))
                .normalize();
    }
}

package belt.operations.applications.image;

import belt.model.image.Dockerfile;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tells whether a Dockerfile needs a file on purpose.
final class NamedFiles {
    /// Uses of a name that work without the file: `rm -f FILE`, and the destination of `cp`, `mv` or `>`.
    private static final Pattern NOT_READ =
            Pattern.compile(
                    "\\brm\\s+-\\w*f[^;&|]*|(?<!>)>(?!>)\\s*[^\\s;&|]+|\\b(?:cp|mv)\\s+((?:[^\\s;&|]+\\s+)+)[^\\s;&|]+");

    private static final Pattern SEPARATORS = Pattern.compile("[\\s\"'=,;&|()<>]+");

    private NamedFiles() {}

    /// Whether an instruction has the file's name, or a pattern for it such as `.env*`. A pattern for any file, such as `*.*`, is none.
    static boolean names(Dockerfile dockerfile, Path file) {
        String name = String.valueOf(file.getFileName());
        return dockerfile.commands().stream()
                .map(command -> NOT_READ.matcher(command).replaceAll(" $1 "))
                .flatMap(command -> Stream.of(SEPARATORS.split(command)))
                .map(word -> word.substring(word.lastIndexOf('/') + 1))
                .filter(word -> word.replaceAll("\\[.*]", "").matches(".*\\w.*"))
                .anyMatch(word -> word.equals(name) || DockerIgnore.matcher(word).test(name));
    }
}
